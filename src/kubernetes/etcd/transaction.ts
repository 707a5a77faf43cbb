import { unreachable } from "../../core/base/assert.ts"
import { equalJson, type Json } from "../../core/base/json.ts"
import { leaseNotFoundError } from "./errors.ts"
import { endOf, type KeyRange, type KeyValue, type LeaseId, noLease } from "./key-value.ts"
import { beginWrite, commit, deleteRange, type MvccState, put, type Write } from "./mvcc.ts"
import { range, type RangeError, type RangeRequest, type RangeResult, whyUnreadable } from "./range.ts"

/**
 * A condition on a key, or on every key in a range. A missing key has version, revisions and lease 0, so "does not
 * exist" is `mod = 0`. A value comparison fails for a missing key. Values support only equality, because they are JSON
 * here, not bytes.
 */
export type Compare = KeyRange &
  (
    | {
        readonly target: "version" | "create" | "mod" | "lease"
        readonly result: "=" | "!=" | ">" | "<"
        readonly operand: number
      }
    | { readonly target: "value"; readonly result: "=" | "!="; readonly operand: Json }
  )

/** Writes a key, optionally attached to `lease`. `prevKv` requests the previous version. */
export interface PutRequest {
  readonly key: string
  readonly value: Json
  readonly lease?: LeaseId
  readonly prevKv?: boolean
}

/** Deletes a range. `prevKv` asks for the deleted versions. */
export interface DeleteRequest extends KeyRange {
  readonly prevKv?: boolean
}

/** One operation in a transaction. etcd also allows nested transactions, but Kubernetes does not use them. */
export type Operation =
  | ({ readonly type: "range" } & RangeRequest)
  | ({ readonly type: "put" } & PutRequest)
  | ({ readonly type: "delete" } & DeleteRequest)

export type OperationResult =
  | ({ readonly type: "range" } & RangeResult)
  | { readonly type: "put"; readonly previous: KeyValue | null }
  | { readonly type: "delete"; readonly deleted: number; readonly previous: readonly KeyValue[] }

/**
 * Runs `success` if every condition holds, and otherwise `failure`. All writes share one revision. Each operation sees
 * the earlier ones, except for a read at an explicit revision.
 */
export interface TransactionRequest {
  readonly compare: readonly Compare[]
  readonly success: readonly Operation[]
  readonly failure: readonly Operation[]
}

export interface TransactionResult {
  readonly succeeded: boolean
  readonly responses: readonly OperationResult[]
}

export type TransactionError = RangeError | typeof leaseNotFoundError

/** Whether a transaction only reads. If so, it does not need to go through the Raft log. */
export const isReadOnly = ({ success, failure }: TransactionRequest): boolean =>
  success.every(isRead) && failure.every(isRead)
const isRead = ({ type }: Operation): boolean => type === "range"

/**
 * Executes a transaction that has passed {@link whyInvalid}. Fails without changes if the chosen branch reads an
 * unavailable revision or uses a missing lease.
 */
export function transact(state: MvccState, request: TransactionRequest): TransactionResult | TransactionError {
  const succeeded = request.compare.every((compare) => holds(state, compare))
  const operations = succeeded ? request.success : request.failure
  for (const operation of operations) {
    const refused = whyRefused(state, operation)
    if (refused) return refused
  }
  // A read at an explicit revision must not see this transaction's own writes, so it is done before them.
  const snapshots = operations.map((operation) =>
    operation.type === "range" && operation.revision ? read(state, operation) : undefined,
  )
  const write = beginWrite(state)
  const responses = operations.map((operation, i) => snapshots[i] ?? execute(state, write, operation))
  commit(state, write)
  return { succeeded, responses }
}

function whyRefused(state: MvccState, operation: Operation): TransactionError | undefined {
  if (operation.type === "range") return whyUnreadable(state, operation.revision)
  if (operation.type === "put" && operation.lease && !state.leases.has(operation.lease)) return leaseNotFoundError
  return undefined
}

/** Performs a read. It cannot fail, because {@link whyRefused} has checked its revision. */
const read = (state: MvccState, request: RangeRequest): OperationResult => ({
  type: "range",
  ...(range(state, request) as RangeResult),
})

function execute(state: MvccState, write: Write, operation: Operation): OperationResult {
  switch (operation.type) {
    case "range":
      return read(state, operation)
    case "put": {
      const previous = put(state, write, operation.key, operation.value, operation.lease ?? noLease)
      return { type: "put", previous: operation.prevKv ? previous : null }
    }
    case "delete": {
      const previous = deleteRange(state, write, operation)
      return { type: "delete", deleted: previous.length, previous: operation.prevKv ? previous : [] }
    }
    default:
      return unreachable(operation)
  }
}

function holds(state: MvccState, compare: Compare): boolean {
  if (compare.rangeEnd === undefined) return holdsFor(compare, state.live.get(compare.key))
  const found = state.live.values(compare.key, endOf(compare))
  return found.length === 0 ? holdsFor(compare, undefined) : found.every((kv) => holdsFor(compare, kv))
}

function holdsFor(compare: Compare, kv: KeyValue | undefined): boolean {
  switch (compare.target) {
    case "value":
      return kv !== undefined && equalJson(kv.value, compare.operand) === (compare.result === "=")
    case "version":
      return agrees(kv?.version ?? 0, compare)
    case "create":
      return agrees(kv?.createRevision ?? 0, compare)
    case "mod":
      return agrees(kv?.modRevision ?? 0, compare)
    case "lease":
      return agrees(kv?.lease ?? noLease, compare)
    default:
      return unreachable(compare)
  }
}

function agrees(
  actual: number,
  { result, operand }: { readonly result: "=" | "!=" | ">" | "<"; readonly operand: number },
): boolean {
  switch (result) {
    case "=":
      return actual === operand
    case "!=":
      return actual !== operand
    case ">":
      return actual > operand
    case "<":
      return actual < operand
    default:
      return unreachable(result)
  }
}

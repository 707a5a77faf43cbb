// etcdctl get, put, del, watch and compaction.
import { base64, base64OfBytes } from "../../core/base/base64.ts"
import { prefixEnd } from "../../core/base/table.ts"
import { flagTable } from "../../machine/config/flags.ts"
import { compactedError } from "../../kubernetes/etcd/errors.ts"
import {
  contains,
  everyKeyAfter,
  type KeyRange,
  type KeyValue,
  type Revision,
} from "../../kubernetes/etcd/key-value.ts"
import type { Header, WatchMessage } from "../../kubernetes/etcd/protocol.ts"
import type { Operation } from "../../kubernetes/etcd/transaction.ts"
import { sizeOfText } from "../../machine/shell/large-files.ts"
import { printError, nextOf, print, week } from "../../machine/terminal/effects.ts"
import type { NetworkRun } from "../../machine/terminal/network/effects.ts"
import { badArguments, type Command, CommandError, integerOf, notSimulated } from "./command.ts"
import { attempt, type Connection, isFailure, logFailure, request } from "./connection.ts"
import { decimalId, type Invocation, jsonHeader, render } from "./output.ts"
import { registry, shownKey, storedRange } from "./registry-keys.ts"
import { fileBytesOf, fileTextOf } from "../../core/base/binary-text.ts"
import { isEncrypted } from "../../kubernetes/etcd/encrypted-value.ts"

/** One run of etcdctl. */
export interface Call extends Invocation {
  readonly connection: Connection
  readonly stdin: string | undefined
}

/** etcd's `--max-request-bytes` and `--max-txn-ops`. */
const requestBytesMax = 1.5 * 1024 * 1024
const operationsMax = 128
const interruptedCode = 5

function rangeOf({ args, flags }: Call, command: string): KeyRange {
  const [key, rangeEnd] = args
  const [prefix, fromKey] = [flags.bool("prefix"), flags.bool("from-key")]
  if (key === undefined)
    throw badArguments(`${command} command needs one argument as key and an optional argument as range_end`)
  if (prefix && fromKey) throw badArguments("`--prefix` and `--from-key` cannot be set at the same time, choose one")
  if (!prefix && !fromKey) return rangeEnd === undefined ? { key } : { key, rangeEnd }
  if (rangeEnd !== undefined)
    throw badArguments("too many arguments, only accept one argument when `--prefix` or `--from-key` is set")
  return { key: key || "\0", rangeEnd: fromKey || key === "" ? everyKeyAfter : prefixEnd(key) }
}

const shown = (kv: KeyValue): KeyValue => ({ ...kv, key: shownKey(kv.key) })

function valueText({ value }: KeyValue): string {
  if (isEncrypted(value)) return value.prefix + fileTextOf(value.data)
  return value === null ? "" : typeof value === "string" ? value : JSON.stringify(value)
}

const kvText = (kv: KeyValue): string => `${kv.key}\n${valueText(kv)}\n`

const kvJson = (kv: KeyValue): object => ({
  key: base64(kv.key),
  create_revision: kv.createRevision || undefined,
  mod_revision: kv.modRevision,
  version: kv.version || undefined,
  value: base64OfBytes(fileBytesOf(valueText(kv))) || undefined,
  lease: kv.lease || undefined,
})

/** Only custom resources, whose keys begin with their API group, are JSON in a real cluster. */
function* noteEncoding(kvs: readonly KeyValue[]): NetworkRun<void> {
  if (kvs.some(({ key, value }) => value !== null && !isEncrypted(value) && /^\/registry\/[^./]+\//.test(key)))
    yield* printError("note: a real cluster stores these values as protobuf, which is not simulated: showing JSON\n")
}

const sortKeys: Readonly<Record<string, (kv: KeyValue) => string | number>> = {
  KEY: ({ key }) => key,
  CREATE: ({ createRevision }) => createRevision,
  MODIFY: ({ modRevision }) => modRevision,
  VERSION: ({ version }) => version,
  VALUE: valueText,
}

function sorted({ flags }: Call, kvs: readonly KeyValue[]): readonly KeyValue[] {
  const [target = "KEY", order = "ASCEND"] = [flags.text("sort-by"), flags.text("order")].map((s) => s?.toUpperCase())
  const keyOf = sortKeys[target]
  if (!keyOf) throw badArguments(`bad sort target ${flags.text("sort-by")}`)
  if (order !== "ASCEND" && order !== "DESCEND") throw badArguments(`bad sort order ${flags.text("order")}`)
  const ascending = kvs.toSorted((a, b) => Number(keyOf(a) > keyOf(b)) - Number(keyOf(a) < keyOf(b)))
  return order === "ASCEND" ? ascending : ascending.toReversed()
}

export function isSerializable({ flags }: Call): boolean {
  const consistency = flags.text("consistency") ?? "l"
  if (consistency !== "l" && consistency !== "s") throw badArguments(`unknown consistency flag "${consistency}"`)
  return consistency === "s"
}

function* get(call: Call): NetworkRun<void> {
  const { flags, format, connection } = call
  const range = rangeOf(call, "get")
  const [keysOnly = false, countOnly, valueOnly] = ["keys-only", "count-only", "print-value-only"].map((name) =>
    flags.bool(name),
  )
  if (keysOnly && countOnly)
    throw badArguments("`--keys-only` and `--count-only` cannot be set at the same time, choose one")
  if (countOnly && format !== "fields") throw badArguments("--count-only is only for `--write-out=fields`")
  if (valueOnly && format !== "simple") throw badArguments("print-value-only is only for `--write-out=simple`")
  const revision = Math.max(0, flags.number("rev") ?? 0) as Revision
  const serializable = isSerializable(call)
  const answer = yield* request(connection, { type: "range", ...storedRange(range), revision, keysOnly, serializable })
  const all = sorted(
    call,
    answer.kvs.map(shown).filter(({ key }) => contains(range, key)),
  )
  const kvs = countOnly ? [] : all.slice(0, Math.max(0, flags.number("limit") ?? 0) || all.length)
  const more = !countOnly && kvs.length < all.length
  yield* noteEncoding(kvs)
  if (format === "fields") return yield* print(fieldsText(answer.header, kvs, more, all.length))
  const simple = kvs.map((kv) => (valueOnly ? `${valueText(kv)}\n` : kvText(kv))).join("")
  const listed = format === "json" && kvs.length > 0 ? kvs.map(kvJson) : undefined
  const json = {
    header: jsonHeader(answer.header),
    kvs: listed,
    more: more || undefined,
    count: all.length || undefined,
  }
  yield* print(render(format, { simple, json }))
}

function fieldsText(header: Header, kvs: readonly KeyValue[], more: boolean, count: number): string {
  const fields = [
    ["ClusterID", decimalId(header.cluster)],
    ["MemberID", decimalId(header.member)],
    ["Revision", header.revision],
    ["RaftTerm", header.term],
    ...kvs.flatMap((kv) => [
      ["Key", JSON.stringify(kv.key)],
      ["CreateRevision", kv.createRevision],
      ["ModRevision", kv.modRevision],
      ["Version", kv.version],
      ["Value", JSON.stringify(valueText(kv))],
      ["Lease", kv.lease],
    ]),
    ["More", more],
    ["Count", count],
  ]
  return fields.map(([name, value]) => `"${name}" : ${value}\n`).join("")
}

const transaction = (success: readonly Operation[]) => ({ type: "txn", compare: [], success, failure: [] }) as const

function* put({ args, stdin, flags, format, connection }: Call): NetworkRun<void> {
  const [key, value = stdin] = args
  if (key === undefined || value === undefined)
    throw badArguments("put command needs 1 argument and input from stdin or 2 arguments")
  if (key.startsWith(registry)) throw notSimulated(`writing under ${registry}, where the API server expects protobuf,`)
  if (sizeOfText(value) > requestBytesMax) throw new CommandError("etcdserver: request is too large")
  const prevKv = flags.bool("prev-kv") ?? false
  const { header, responses } = yield* request(connection, transaction([{ type: "put", key, value, prevKv }]))
  const previous = (prevKv && responses[0]?.type === "put" && responses[0].previous) || undefined
  const json = { header: jsonHeader(header), prev_kv: previous && kvJson(previous) }
  yield* print(render(format, { simple: `OK\n${previous ? kvText(previous) : ""}`, json }))
}

function* del(call: Call): NetworkRun<void> {
  const { connection, flags, format } = call
  const range = rangeOf(call, "del")
  const stored = storedRange(range)
  const ranges =
    stored === range
      ? [range]
      : (yield* request(connection, { type: "range", ...stored, keysOnly: true })).kvs
          .filter(({ key }) => contains(range, shownKey(key)))
          .map(({ key }) => ({ key }))
  const deleted: KeyValue[] = []
  let header: Header
  do {
    const deletions = ranges
      .splice(0, operationsMax)
      .map((each) => ({ type: "delete", ...each, prevKv: true }) as const)
    const answer = yield* request(connection, transaction(deletions))
    header = answer.header
    for (const response of answer.responses)
      if (response.type === "delete") for (const kv of response.previous) deleted.push(shown(kv))
  } while (ranges.length > 0)
  const previous = flags.bool("prev-kv") ? deleted : undefined
  const json = { header: jsonHeader(header), deleted: deleted.length || undefined, prev_kvs: previous?.map(kvJson) }
  yield* print(render(format, { simple: `${deleted.length}\n${previous?.map(kvText).join("") ?? ""}`, json }))
}

function* watch(call: Call): NetworkRun<number> {
  const { connection, flags, format } = call
  if (call.args.length > 2) throw notSimulated("running a command for each event")
  const range = rangeOf(call, "watch")
  const prevKv = flags.bool("prev-kv") ?? false
  let startRevision = Math.max(0, flags.number("rev") ?? 0) as Revision
  let hasNoted = false
  // The client resumes a watch whose connection broke.
  for (;;) {
    const head = yield* attempt(connection, { type: "watch", ...storedRange(range), startRevision, prevKv })
    if (isFailure(head)) {
      yield* logFailure(connection, head)
      if (head.error !== compactedError) throw new CommandError(head.error)
      yield* printError(`watch was canceled (${head.error})\n`)
      throw new CommandError("watch is canceled by the server", interruptedCode)
    }
    startRevision ||= (head.header.revision + 1) as Revision
    for (let printed = yield* nextOf(week); printed !== "over"; printed = yield* nextOf(week))
      for (const { header, events } of printed as readonly WatchMessage[]) {
        startRevision = (header.revision + 1) as Revision
        const changes = events
          .map(({ type, kv, previous }) => ({
            type,
            kv: shown(kv),
            before: prevKv && previous ? shown(previous) : null,
          }))
          .filter(({ kv }) => contains(range, kv.key))
        if (changes.length === 0) continue
        if (!hasNoted) yield* noteEncoding(changes.map(({ kv }) => kv))
        hasNoted = true
        const simple = changes
          .map(({ type, kv, before }) => `${type.toUpperCase()}\n${before ? kvText(before) : ""}${kvText(kv)}`)
          .join("")
        const Events = changes.map(({ type, kv, before }) => ({
          type: type === "delete" ? 1 : undefined,
          kv: kvJson(kv),
          prev_kv: before ? kvJson(before) : undefined,
        }))
        yield* print(render(format, { simple, json: { Header: jsonHeader(header), Events } }))
      }
  }
}

const compaction: Command<Call> = {
  usage: "<revision>",
  summary: "Discards the history before a revision",
  flags: flagTable({ bool: "physical" }),
  *run({ args, connection }) {
    if (args.length !== 1) throw badArguments("compaction command needs 1 argument")
    const revision = integerOf(args[0] ?? "") as Revision
    yield* request(connection, { type: "compact", revision })
    yield* print(`compacted revision ${revision}\n`)
  },
}

export const keyCommands: Readonly<Record<string, Command<Call>>> = {
  get: {
    usage: "<key> [range_end]",
    summary: "Reads a key or a range of keys",
    flags: flagTable({
      bool: "prefix from-key keys-only count-only print-value-only",
      int: "limit rev",
      string: "consistency order sort-by",
    }),
    unsimulated: "min-create-rev max-create-rev min-mod-rev max-mod-rev",
    run: get,
  },
  put: {
    usage: "<key> <value>",
    summary: "Writes a key",
    flags: flagTable({ bool: "prev-kv" }),
    unsimulated: "lease ignore-value ignore-lease",
    run: put,
  },
  del: {
    usage: "<key> [range_end]",
    summary: "Deletes a key or a range of keys",
    flags: flagTable({ bool: "prefix from-key prev-kv range" }),
    run: del,
  },
  watch: {
    usage: "<key> [range_end]",
    summary: "Prints changes as they happen",
    flags: flagTable({ bool: "prefix prev-kv", int: "rev" }),
    unsimulated: "interactive progress-notify",
    run: watch,
  },
  compaction,
  // etcdctl accepts any unambiguous prefix of a command, and etcd's manual uses this one.
  compact: { ...compaction, summary: "Short for compaction" },
}

// Small journals, traffic counts and lanes, for testing the rules of a history without a cluster. Times are in seconds.
import { Table } from "../../core/base/table.ts"
import { seconds } from "../../core/base/time.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import {
  addEntry,
  emptyJournal,
  type JournalEntry,
  type MarkEntry,
  type MarkType,
  type PodFacts,
  type Status,
  type StatusEntry,
} from "../../world/cluster/journal/journal.ts"
import type { MachineFailure } from "../../world/cluster/journal/statuses.ts"
import type { ClusterHistory, Lane, RequestCount, StateSpan } from "../../world/history/contract.ts"
import { openBucket, type Bucket, type Failure } from "../../world/traffic/buckets.ts"
import type { FailedRequest } from "../../world/traffic/types.ts"

const looks = {
  Pending: "starting",
  Ready: "ready",
  "Not ready": "notReady",
  Error: "failed",
  CrashLoopBackOff: "failed",
  Unknown: "unknown",
  Terminating: "terminating",
  Completed: "completed",
} as const

type State = keyof typeof looks

const podIp = "10.0.0.1"
export const webGroup = "deployments/default/web"

/** The object is deleted or, for "hosts/NAME", the machine works again. */
export const endAt = (at: number, key: string): StatusEntry => ({
  type: "status",
  key,
  at: seconds(at),
  event: 0,
  status: undefined,
})

export const statusAt = (at: number, key: string, state: State, more: Partial<Status> = {}): StatusEntry => ({
  ...endAt(at, key),
  status: { state, look: looks[state], ...more },
})

/** By default, a Pod of the Deployment web on node-1. */
export const podAt = (at: number, name: string, state: State, facts: Partial<PodFacts> = {}): StatusEntry =>
  statusAt(at, `pods/default/${name}`, state, {
    pod: { uid: name, group: webGroup, node: "node-1", ip: podIp, image: "web:1", template: "1", ...facts },
  })

export const machineAt = (at: number, name: string, failure: MachineFailure): StatusEntry =>
  statusAt(at, `hosts/${name}`, "Error", { state: failure })

export const markAt = (at: number, key: string, mark: MarkType, more: Partial<MarkEntry> = {}): MarkEntry => ({
  type: "mark",
  key,
  at: seconds(at),
  event: 0,
  mark,
  detail: "",
  ...more,
})

/** One second of requests to an address. Those that failed were refused. */
export const bucketAt = (at: number, succeeded: number, failed = 0, ip = podIp): Bucket => ({
  ...openBucket(seconds(at)),
  span: seconds(1),
  ...(succeeded > 0 && { ok: { "2xx": succeeded }, endpoints: { [`${ip}:80`]: succeeded } }),
  ...(failed > 0 && { errors: { refused: failed }, failing: { [`${ip}:80`]: failed } }),
})

export const failedRequest = (sentAt: number, endedAt = sentAt, kind: Failure = "refused"): FailedRequest => ({
  sentAt: seconds(sentAt),
  endedAt: seconds(endedAt),
  kind,
  endpoint: `${podIp}:80`,
})

/** A stream of requests with a timeout of 2 s. */
export interface StoredFlow {
  /** By default, one for each failure. */
  readonly buckets?: readonly Bucket[]
  readonly failures?: readonly FailedRequest[]
  /** The number of earlier failures that only the buckets still count. */
  readonly forgotten?: number
  /** When the requests without a response were sent. */
  readonly waiting?: readonly number[]
  /** The stream that had its name before. */
  readonly earlier?: StoredFlow
  /** The bucket that is still being counted. */
  readonly current?: Bucket
}

function tableOf<T>(values: readonly T[], keyOf: (value: T, index: number) => number): Table<number, T> {
  const table = new Table<number, T>()
  for (const [i, value] of values.entries()) table.set(keyOf(value, i), value)
  return table
}

function flowStateOf(flow: StoredFlow, now: number): object {
  const { failures = [], forgotten = 0, waiting = [], earlier, current = bucketAt(now, 0) } = flow
  const { buckets = failures.map(({ endedAt }) => bucketAt(Math.floor(endedAt / seconds(1)), 0, 1)) } = flow
  const open = waiting.map((at) => ({ at: seconds(at) }))
  return {
    spec: { timeoutMillis: 2_000 },
    earlier: earlier ? { 0: flowStateOf(earlier, now) } : {},
    history: { tens: new Table(), seconds: tableOf(buckets, ({ at }) => at), tenths: new Table() },
    now: current,
    failed: forgotten + failures.length,
    failures: tableOf(failures, (_, i) => forgotten + i + 1),
    open: tableOf(open, (_, i) => i),
  }
}

/** Has only what a history reads from a kernel. Without `entries`, the cluster is too large for a journal. */
export function storedKernel(
  now: number,
  entries: readonly JournalEntry[] | undefined,
  streams: Readonly<Record<string, StoredFlow>> = {},
): Kernel {
  const journal = emptyJournal()
  for (const entry of entries?.toSorted((a, b) => a.at - b.at) ?? []) addEntry(journal, entry)
  const flows = Object.fromEntries(Object.entries(streams).map(([name, flow]) => [name, flowStateOf(flow, now)]))
  return {
    now: seconds(now),
    journal: entries && journal,
    hosts: [],
    outcomes: new Table(),
    owns: () => true,
    inspect: (program: string) => (program === "traffic" ? [{ flows }] : []),
  } as unknown as Kernel
}

export const span = (from: number, until: number, state: State, more: Partial<StateSpan> = {}): StateSpan => ({
  from,
  until,
  state,
  look: looks[state],
  ...more,
})

export const requestCount = (from: number, until: number, succeeded: number, failed: number): RequestCount => ({
  from,
  until,
  succeeded,
  failed,
})

/** By default, a Pod of the Deployment web that is ready throughout {@link historyWith}. */
export const laneWith = (name: string, more: Partial<Lane> = {}): Lane => ({
  key: name,
  type: "pod",
  name,
  group: webGroup,
  spans: [span(0, 100, "Ready")],
  failures: [],
  marks: [],
  delays: [],
  requests: [],
  ...more,
})

/** From 0 to 100 s. */
export const historyWith = (more: Partial<ClusterHistory>): ClusterHistory => ({
  from: 0,
  until: 100,
  lanes: [],
  actions: [],
  traffic: [],
  ...more,
})

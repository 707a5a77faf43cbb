import { Table } from "../../../../core/base/table.ts"
import type { Micros } from "../../../../core/base/time.ts"
import type { ProcessRequest } from "../contract.ts"
import type { ContainerProcesses } from "../process-table.ts"
import type { RequestCounts } from "../../../net/request-counts.ts"
import type { LightServer } from "../../resources/cpu.ts"
import type { ThreadPool } from "../../resources/thread-pool.ts"
import type { Request } from "../requests.ts"
import type { Handler } from "./handlers.ts"
import { newPool, type Pool, type Slot } from "./pool.ts"
import type { Call, ServiceSettings, TeachingConfig } from "./settings.ts"

export type Get = Extract<ProcessRequest, { readonly type: "container/get" }>

/** A request being processed: its start time, and the upstream responses so far. Frozen. */
interface Work {
  readonly since: Micros
  /** When its latency has passed. Its CPU work may take longer. */
  readonly readyAt: Micros
  readonly responses: readonly string[]
}

export interface TeachingServer extends LightServer {
  readonly config: TeachingConfig
  readonly processes: ContainerProcesses
  /**
   * Requests that have no response yet, by number. If the process exits, the network stack resets their connections.
   */
  readonly unanswered: Table<number, Get>
  readonly work: Table<number, Work>
  readonly waiting: Table<number, true>
  /** Upstream calls in flight, by number, with the request that each belongs to. */
  readonly calls: Table<number, { readonly work: number; readonly request: Request }>
  stage: "starting" | "serving" | "hung" | "ending"
  /** Absent in a cluster before profile 6, unless THREADS is set. Health checks then wait for nothing. */
  readonly threads?: ThreadPool
  /** Without `threads`: when its queued CPU work finishes. */
  busyUntil: Micros
  next: number
  /** Set by an injected fault. Every HTTP GET then gets a 503, unless the server hangs or is shutting down. */
  failing: boolean
  readonly service?: Service
}

/** What version 2 adds. */
export interface Service {
  readonly settings: ServiceSettings
  readonly handlers: readonly Handler[]
  /** The open requests other than health checks, by number. */
  readonly records: Table<number, RequestRecord>
  /** By position in CALLS. */
  readonly upstreams: Readonly<Record<number, Upstream>>
  /** When each keep-alive connection from a client was last used. */
  readonly connections: Table<string, Micros>
  /** By path. */
  readonly counts: Table<string, RequestCounts>
  /** Memory that handlers have not released. */
  retainedBytes: number
}

export type Version2 = TeachingServer & { readonly service: Service }

export const isVersion2 = (state: TeachingServer): state is Version2 => state.service !== undefined

/** The requests that wait for capacity or for a thread. */
export const queuedCount = ({ waiting, threads }: TeachingServer): number => waiting.size + (threads?.waiting.size ?? 0)

export type LogFields = Readonly<Record<string, string | number>>

export interface RequestRecord {
  readonly id: string
  readonly arrivedAt: Micros
  /** The handlers that apply to it. */
  readonly handlers: readonly Handler[]
  /** The end of its line in the access log. */
  readonly fields: LogFields
}

export interface Upstream {
  readonly target: Call
  readonly pool: Pool
  /** The calls in progress, by the number of the request that each serves. */
  readonly attempts: Table<number, Attempt>
  /** Responses by path. */
  readonly cache: Table<string, { readonly body: string; readonly at: Micros }>
  /** The cached result of a DNS lookup. */
  resolved?: { readonly address: string; readonly at: Micros }
}

export interface Attempt {
  readonly path: string
  /** 1 for the first attempt of a call. */
  readonly count: number
  readonly startedAt: Micros
  readonly poolWaitMicros: number
  readonly slot?: Slot
}

export interface CallOutcome {
  /** 200, or the status with which to fail the request. */
  readonly status: number
  readonly body: string
}

export const connectedTo = ({ host, port }: Call): CallOutcome => ({
  status: 200,
  body: `Connected to ${host}:${port}\n`,
})

const newUpstream = (target: Call, poolSize: number): Upstream => ({
  target,
  pool: newPool(poolSize),
  attempts: new Table(),
  cache: new Table(),
})

export const newService = (
  { settings, handlers }: NonNullable<TeachingConfig["service"]>,
  calls: readonly Call[],
): Service => ({
  settings,
  handlers,
  records: new Table(),
  upstreams: Object.fromEntries(calls.map((target, i) => [i, newUpstream(target, settings.poolSize)])),
  connections: new Table(),
  counts: new Table(),
  retainedBytes: 0,
})

export function updateRecord({ records }: Service, number: number, change: Partial<RequestRecord>): void {
  const record = records.get(number)
  if (record) records.set(number, { ...record, ...change })
}

/** The entry of PATHS that a request is for. */
export function routeOf({ settings }: Service, request: Get | undefined): string | undefined {
  const path = request?.path.split("?")[0]
  return settings.paths.find((each) => each === path)
}

export interface ServerTimer {
  readonly type:
    | "teaching/listen"
    | "teaching/crash"
    | "teaching/hang"
    | "teaching/worked"
    | "teaching/pool"
    | "teaching/threads"
  readonly work: number
}

declare module "../../../../core/sim/types.ts" {
  interface Messages {
    teachingServer: ServerTimer
  }
}

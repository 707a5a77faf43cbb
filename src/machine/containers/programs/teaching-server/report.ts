// What "Why?" may know about a running server of version 2.
import type { Micros } from "../../../../core/base/time.ts"
import { workPerThread } from "../../resources/thread-pool.ts"
import type { Handler } from "./handlers.ts"
import type { ServiceSettings, TeachingConfig } from "./settings.ts"
import { isVersion2, type TeachingServer, type Upstream } from "./state.ts"
import { cachedAddress } from "./upstream.ts"

export interface ServerReport {
  readonly config: TeachingConfig
  readonly settings: ServiceSettings
  readonly handlers: readonly Handler[]
  /** The handlers of the requests in flight. */
  readonly runningHandlers: readonly Handler[]
  readonly queuedRequests: number
  /** How long the CPU work of its requests will take, if several compete for it. */
  readonly cpuBacklogMicros: number
  readonly retainedBytes: number
  readonly hasLeakedConnections: boolean
  readonly clientConnections: number
  readonly upstreams: readonly UpstreamReport[]
}

export interface UpstreamReport {
  readonly host: string
  readonly cachedAddress: string | undefined
}

interface Process {
  readonly program: string
  readonly state: unknown
}

/** The server may be a container's own process, or one that its shell has exec'd. */
function serverIn({ program, state }: Process): TeachingServer | undefined {
  if (program !== "shell") return program === "teaching-server" ? (state as TeachingServer) : undefined
  const shell = state as { readonly program: string; readonly memory: unknown }
  return serverIn({ program: shell.program, state: shell.memory })
}

const knownSlots = ({ pool, attempts }: Upstream): number =>
  pool.free.size + attempts.values().filter(({ slot }) => slot).length

/** Undefined unless one of the processes is such a server, at this address. */
export function serverReport(processes: readonly Process[], address: string, now: Micros): ServerReport | undefined {
  const server = processes.map(serverIn).find((each) => each?.config.address === address)
  if (!server || !isVersion2(server)) return undefined
  const { settings, handlers, records, retainedBytes, connections } = server.service
  const upstreams = Object.values(server.service.upstreams)
  const backlog = server.threads ? workPerThread(server.threads) : Math.max(0, server.busyUntil - now)
  return {
    config: server.config,
    settings,
    handlers,
    runningHandlers: records.values().flatMap((record) => record.handlers),
    queuedRequests: server.waiting.size,
    cpuBacklogMicros: server.work.size > 1 ? backlog : 0,
    retainedBytes,
    hasLeakedConnections: upstreams.some((upstream) => knownSlots(upstream) < settings.poolSize),
    clientConnections: connections.size,
    upstreams: upstreams.map((each) => ({ host: each.target.host, cachedAddress: cachedAddress(server, each, now) })),
  }
}

// What queries cost CoreDNS, and when it is too far behind to take more.
import type { Context } from "../../../core/sim/types.ts"
import type { ProcessConfig } from "../../../machine/containers/programs/contract.ts"
import { charge, newBacklog, type Backlog } from "../../../machine/containers/resources/backlog.ts"
import { countQueries, newMemory, type Memory } from "./memory.ts"

/** 1,900m of CPU answer 33,669 queries a second. Source: coredns/deployment, Scaling_CoreDNS.md. */
const microsPerQuery = 56
/** An estimate: the exchange with an upstream server is about as much work as the one with the client. */
const microsPerForward = 56
/** About as many small datagrams as fit into Linux's default receive buffer of 208 KiB. */
const queuedMax = 256
const weightMax = 1_000_000

export interface Work {
  /** How many real queries each simulated one stands for. Drills raise it, because they cannot send thousands a second. */
  readonly weight: number
  readonly backlog: Backlog
  readonly memory: Memory
}

export function newWork({ container, env }: Pick<ProcessConfig, "container" | "env">): Work {
  const weight = Math.min(weightMax, Math.max(1, Number(env["ORRERY_QUERY_WEIGHT"]) || 1))
  return { weight, backlog: newBacklog(container), memory: newMemory(container) }
}

/** Charges for queries that have arrived. False if the queue is full, so that they are dropped at no cost. */
export function admit({ weight, backlog, memory }: Work, context: Context, queries: number): boolean {
  // Unlike `behindBy`, a charge of nothing notices that the container has been resized.
  const delay = charge(backlog, context, 0)
  const queuedMicros = (delay * backlog.milli) / 1_000
  if (queuedMicros >= queuedMax * microsPerQuery) return false
  charge(backlog, context, queries * weight * microsPerQuery)
  countQueries(memory, context, queries * weight)
  return true
}

export function chargeForward({ weight, backlog }: Work, context: Context): void {
  charge(backlog, context, weight * microsPerForward)
}

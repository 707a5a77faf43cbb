// CoreDNS's memory beyond its resting usage.
import { listAt } from "../../../core/base/json-path.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { hold } from "../../../machine/containers/programs/usage.ts"
import { mebibyte } from "../../../machine/containers/resources/resting.ts"
import type { Context } from "../../../core/sim/types.ts"
import type { Change } from "../../client/informer.ts"

declare module "../../../core/sim/types.ts" {
  interface Messages {
    coreDnsMemory: { readonly type: "coredns/collect" }
  }
}

/** For a Service or an endpoint, and for an entry of the cache. Source: coredns/deployment, Scaling_CoreDNS.md. */
const bytesPerRecord = 858
const bytesPerCachedAnswer = 3_000
/** A query holds this while it is open, and as garbage for one window. It is a rough model, not a measurement. */
const bytesPerQuery = 4_096
const windowMicros = seconds(5)

export interface Memory {
  readonly container: string
  records: number
  window: number
  /** The queries of this window, and of the one before it. */
  queries: number
  queriesBefore: number
  heldBytes: number
}

export const newMemory = (container: string): Memory => ({
  container,
  records: 0,
  window: 0,
  queries: 0,
  queriesBefore: 0,
  heldBytes: 0,
})

const recordsIn = (object: ApiObject | undefined): number =>
  object ? Math.max(1, listAt(object, "endpoints").length) : 0

export function countRecords(memory: Memory, changes: readonly Pick<Change, "object" | "before">[]): void {
  for (const { object, before } of changes) memory.records += recordsIn(object) - recordsIn(before)
}

/** The first query of a window ends the window before it, so a quiet server needs no timer. */
export function countQueries(memory: Memory, context: Context, queries: number): void {
  const window = Math.floor(context.now / windowMicros)
  if (window !== memory.window) {
    memory.queriesBefore = window === memory.window + 1 ? memory.queries : 0
    memory.window = window
    memory.queries = 0
    // Frees the garbage if the queries stop altogether.
    if (memory.queriesBefore * bytesPerQuery >= mebibyte)
      context.backgroundTimer("collect", ((window + 2) * windowMicros) as Micros, { type: "coredns/collect" })
  }
  memory.queries += queries
}

/** Tells the control group, in whole MiB so that few events have to. */
export function holdMemory(memory: Memory, context: Context, openQueries: number, cachedAnswers: number): void {
  const queryBytes = (memory.queriesBefore + openQueries) * bytesPerQuery
  const storedBytes = memory.records * bytesPerRecord + cachedAnswers * bytesPerCachedAnswer
  const bytes = (Math.floor(queryBytes / mebibyte) + Math.floor(storedBytes / mebibyte)) * mebibyte
  if (bytes === memory.heldBytes) return
  memory.heldBytes = bytes
  hold(context, memory, bytes)
}

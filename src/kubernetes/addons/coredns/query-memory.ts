// CoreDNS needs more memory the more queries it gets. The figures are a rough model, not measurements.
import { seconds } from "../../../core/base/time.ts"
import type { ProcessConfig } from "../../../machine/containers/programs/contract.ts"
import { hold } from "../../../machine/containers/programs/usage.ts"
import { mebibyte } from "../../../machine/containers/resources/resting.ts"
import type { Context } from "../../../core/sim/types.ts"

/** The memory of a query is collected about this much later. */
const windowMicros = seconds(5)
const bytesPerQuery = 4_096
const weightMax = 1_000_000

export interface QueryMemory {
  readonly container: string
  /** How many real queries each simulated one stands for. Drills raise it, because they cannot send thousands a second. */
  readonly weight: number
  window: number
  queries: number
}

export function newQueryMemory({ container, env }: ProcessConfig): QueryMemory {
  const weight = Math.min(weightMax, Math.max(1, Number(env["ORRERY_QUERY_WEIGHT"]) || 1))
  return { container, weight, window: 0, queries: 0 }
}

/** The first query of a window sets the memory from the window before it, so no timer is needed. */
export function countQuery(memory: QueryMemory, context: Context): void {
  const window = Math.floor(context.now / windowMicros)
  if (window !== memory.window) {
    const bytes = window === memory.window + 1 ? memory.queries * memory.weight * bytesPerQuery : 0
    hold(context, memory, bytes - (bytes % mebibyte))
    memory.window = window
    memory.queries = 0
  }
  memory.queries++
}

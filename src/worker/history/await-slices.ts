import type { Sliced } from "../../core/base/slices.ts"

/** Does sliced work, and lets other tasks run between its slices. `turn` cancels the work by throwing. */
export async function awaitSlices<T>(work: Sliced<T>, turn: () => Promise<void>): Promise<T> {
  for (let slice = work.next(); ; slice = work.next()) {
    if (slice.done) return slice.value
    await turn()
  }
}

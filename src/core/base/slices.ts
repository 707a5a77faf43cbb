/** Long work that yields now and then, so that its caller can keep a thread responsive. */
export type Sliced<T> = Generator<void, T, void>

/** Does all of the work at once. */
export function runSlices<T>(work: Sliced<T>): T {
  for (let slice = work.next(); ; slice = work.next()) if (slice.done) return slice.value
}

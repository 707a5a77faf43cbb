import type { Micros } from "../../../core/base/time.ts"
import type { Recording, Saved } from "../../../core/sim/recording.ts"
import { commitsField } from "../../../core/sim/commit-times.ts"

/**
 * Converts a recording to the format of a saved cluster, with a single branch of history that is positioned at `now`.
 */
export const savedAt = ({ inputs, commits, ...rest }: Recording, now: Micros): Saved => ({
  ...rest,
  branches: [{ id: 1, name: "main", forkedAt: 0 as Micros, shared: 0, inputs, end: now, ...commitsField(commits) }],
  branch: 1,
  now,
})

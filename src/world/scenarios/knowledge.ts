/**
 * How much of the cluster the page shows, from least to most: only what the user's commands have shown, only what the
 * API reports, or everything, including the real state of machines and processes.
 */
export const knowledgeLevels = ["Commands", "API", "Everything"] as const

export type Knowledge = (typeof knowledgeLevels)[number]

/** The level that shows the most. */
export const highestLevel = (...levels: readonly (Knowledge | undefined)[]): Knowledge =>
  knowledgeLevels.findLast((level) => levels.includes(level)) ?? "Everything"

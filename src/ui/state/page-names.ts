/** The pages that take the whole window in place of the cluster. `site/pages.ts` has their components. */
export const pageNames = ["course", "builder"] as const
export type PageName = (typeof pageNames)[number]

export interface Page {
  readonly name: PageName
  /** What the page shows, such as a path of the course. It is part of the address. */
  readonly topic?: string | undefined
}

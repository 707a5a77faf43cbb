// An edition is one version of the built-in tasks and incidents. A code names its edition, so it keeps its scenario.

/** The edition in lessons/practice/. The earlier ones are in archive/. */
export const latestEdition = 2

/** The edition of a course item or command line that names none. */
export const defaultEdition = 1

export type TemplateKind = "tasks" | "incidents"

/** Template files by their paths. */
export type Templates = Readonly<Record<string, string>>

/** The cluster profile on which an edition runs. Each release starts the next of both. */
export const profileOfEdition = (edition: number): number => edition + 2

/** Where a site keeps the templates of a released edition. */
export const editionPath = (edition: number, kind: TemplateKind): string => `editions/${kind}-${edition}.js`

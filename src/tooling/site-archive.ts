import { archiveIndexPath, archivePath } from "../worker/protocol/grading.ts"
import { archiveOf, builtinScenarios } from "./archive/scenarios.ts"
import { dataScript } from "./site-course.ts"
import type { SiteFiles } from "./site-files.ts"

/** The scenario archive as files of a site: one per built-in scenario, and the list of their names. */
export function archiveFiles(): SiteFiles {
  const builtins = builtinScenarios()
  return new Map([
    [archiveIndexPath, dataScript(builtins.map(({ name }) => name))],
    ...builtins.map((scenario) => [archivePath(scenario.name), dataScript(archiveOf(scenario))] as const),
  ])
}

import {
  archiveIndexPath,
  archivePath,
  passingValuesPath,
  type PassingValues,
  type ScenarioArchive,
} from "../../../worker/protocol/grading.ts"
import { loadSiteData } from "../../platform/site-data.ts"

/** Loads the released versions of the built-in scenario with this name, if there is one. Rejects while offline. */
export async function loadArchive(name: string): Promise<ScenarioArchive | undefined> {
  const names = await loadSiteData<readonly string[]>(archiveIndexPath)
  return names.includes(name) ? loadSiteData<ScenarioArchive>(archivePath(name)) : undefined
}

/** An author's own experiments can be graded offline, so a failure is reported only where it may cost a point. */
export const loadPassingValues = (): Promise<PassingValues | "unavailable"> =>
  loadSiteData<PassingValues>(passingValuesPath).catch(() => "unavailable" as const)

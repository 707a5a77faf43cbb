import { archiveIndexPath, archivePath, type ScenarioArchive } from "../../../worker/protocol/grading.ts"
import { loadSiteData } from "../../platform/site-data.ts"

/** Loads the released versions of the built-in scenario with this name, if there is one. Rejects while offline. */
export async function loadArchive(name: string): Promise<ScenarioArchive | undefined> {
  const names = await loadSiteData<readonly string[]>(archiveIndexPath)
  return names.includes(name) ? loadSiteData<ScenarioArchive>(archivePath(name)) : undefined
}

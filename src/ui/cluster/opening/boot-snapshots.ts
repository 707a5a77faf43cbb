import type { JsonObject } from "../../../core/base/json.ts"
import type { ScenarioStart } from "../../../worker/protocol/scenario.ts"
import { bootIndexPath, bootKey, type BootIndex, type SnapshotBytes } from "../../../worker/protocol/snapshot.ts"
import { loadSiteData } from "../../platform/site-data.ts"

let index: BootIndex = {}

/**
 * The site's snapshot of this new cluster at the opening of its scenario, or else after its first minute, if it has one.
 * Rejects if a file cannot be loaded.
 */
export async function loadBootSnapshot(
  seed: number,
  topology: JsonObject,
  scenario?: ScenarioStart,
): Promise<SnapshotBytes | undefined> {
  // A site that is still being built has an empty index.
  if (Object.keys(index).length === 0) index = await loadSiteData<BootIndex>(bootIndexPath)
  const path = index[bootKey(seed, topology, scenario)] ?? index[bootKey(seed, topology)]
  return path === undefined ? undefined : loadSnapshot(path)
}

export async function loadSnapshot(path: string): Promise<SnapshotBytes> {
  const binary = atob((await loadSiteData<{ readonly base64: string }>(path)).base64)
  const bytes = new Uint8Array(binary.length)
  for (let i = 0; i < bytes.length; i++) bytes[i] = binary.charCodeAt(i)
  return bytes
}

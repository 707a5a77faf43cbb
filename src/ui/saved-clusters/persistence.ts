import { storage } from "../state/storage.ts"
import type { SavedCluster } from "./cluster-store.ts"
import { inputBodies } from "./label.ts"
import { savedClusters } from "./state.ts"

const shownKey = "eviction-notice-shown"
let hasRequested = false

/**
 * Asks the browser not to evict our storage, and says once if it refuses. Firefox prompts for this, so it waits until
 * there is work to lose: an action of the user's, not only the start of a lesson.
 */
export async function requestPersistence(cluster: SavedCluster): Promise<void> {
  if (hasRequested || inputBodies(cluster).every(({ type }) => type === "play/start")) return
  hasRequested = true
  if (await isGranted()) return
  savedClusters.setState({ isEvictable: true })
  if (savedClusters.getState().notice !== undefined || storage.getItem(shownKey) !== null) return
  storage.setItem(shownKey, "yes")
  savedClusters.setState({ notice: { say: "evictable", values: {} } })
}

/** False also where the API is missing, as on a page without HTTPS. */
async function isGranted(): Promise<boolean> {
  try {
    return await navigator.storage.persist()
  } catch {
    return false
  }
}

import { textAt } from "../../../core/base/json-path.ts"
import { firstLesson } from "../../../teaching/lessons/content.ts"
import type { SavedCluster } from "./cluster-store.ts"
import { inputBodies } from "./label.ts"
import { markEvictable } from "./cluster-list.ts"

let hasRequested = false

/**
 * Asks the browser not to evict our storage. Firefox prompts for this, so it waits until there is work to lose.
 */
export async function requestPersistence(cluster: SavedCluster): Promise<void> {
  if (hasRequested || !holdsWork(cluster)) return
  hasRequested = true
  if (!(await isGranted())) markEvictable()
}

/** Whether the user has done more than open a lesson with its web page, or take the five minutes of the first one. */
function holdsWork(cluster: SavedCluster): boolean {
  const inputs = inputBodies(cluster)
  if (inputs.some((input) => textAt(input, "script", "lesson") === firstLesson)) return false
  return inputs.some((input) => !/^(play\/start$|browser\/)/.test(textAt(input, "type")))
}

/** False also where the API is missing, as on a page without HTTPS. */
async function isGranted(): Promise<boolean> {
  try {
    return await navigator.storage.persist()
  } catch {
    return false
  }
}

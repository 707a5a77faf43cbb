// Whether the browser may delete what is stored, and when the user last protected it with a backup.
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { textAt } from "../../../core/base/json-path.ts"
import { firstLesson } from "../../../teaching/lessons/content.ts"
import { summarizeScript } from "../../../worker/protocol/scenario.ts"
import { storage } from "../../platform/storage.ts"
import type { SavedCluster } from "./cluster-store.ts"
import { inputBodies } from "./label.ts"

interface Persistence {
  /** Whether the browser has been asked for persistent storage, and has not granted it. */
  readonly isEvictable: boolean
  /** In milliseconds since 1970; 0 if there has been no backup. */
  readonly backedUpAt: number
}

const evictableKey = "evictable"
const backupKey = "backed-up-at"

const stored = (): Persistence => ({
  isEvictable: storage.getItem(evictableKey) !== null,
  backedUpAt: Number(storage.getItem(backupKey)) || 0,
})

export const persistence = createStore<Persistence>()(stored)

export const usePersistence = (): Persistence => useStore(persistence)

for (const key of [evictableKey, backupKey]) storage.onOtherTab(key, () => persistence.setState(stored()))

export function noteBackup(): void {
  const backedUpAt = Date.now()
  storage.setItem(backupKey, String(backedUpAt))
  persistence.setState({ backedUpAt })
}

function setEvictable(isEvictable: boolean): void {
  if (isEvictable) storage.setItem(evictableKey, "yes")
  else storage.removeItem(evictableKey)
  persistence.setState({ isEvictable })
}

let hasRequested = false

/** Asks the browser not to evict our storage. Firefox prompts for this, so it waits until there is work to lose. */
export async function requestPersistence(cluster: SavedCluster): Promise<void> {
  if (hasRequested || !holdsWork(cluster)) return
  hasRequested = true
  // The user may never answer the prompt.
  if (!(await isGranted("persisted"))) setEvictable(true)
  setEvictable(!(await isGranted("persist")))
}

/** Whether the user has done more than open a lesson with its web page, or take the five minutes of the first one. */
function holdsWork(cluster: SavedCluster): boolean {
  const inputs = inputBodies(cluster)
  if (inputs.some(({ script }) => summarizeScript(script).lesson === firstLesson)) return false
  return inputs.some((input) => !/^(play\/start$|browser\/)/.test(textAt(input, "type")))
}

/** False also where the API is missing, as on a page without HTTPS. */
async function isGranted(method: "persist" | "persisted"): Promise<boolean> {
  try {
    return await navigator.storage[method]()
  } catch {
    return false
  }
}

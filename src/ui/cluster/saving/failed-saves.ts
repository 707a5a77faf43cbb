import { isEmbedded } from "../../platform/is-embedded.ts"
import { clusterStore } from "./cluster-list.ts"
import { hasInputs } from "./cluster-store.ts"
import { showNotice } from "./notices.ts"

type UnsavedNotice = "editorUnsaved" | "progressUnsaved" | "importUnsaved"

const failed = new Set<string>()

/** Notes whether a save succeeded, and shows a notice when it starts to fail. `key` tells saves of one kind apart. */
export function reportSave(notice: UnsavedNotice, isSaved: boolean, key = ""): void {
  const name = `${notice}/${key}`
  if (isSaved || isEmbedded) return void failed.delete(name)
  if (!failed.has(name)) showNotice({ say: notice, values: {} })
  failed.add(name)
}

/** Whether closing the tab would lose work that could not be saved. */
export const hasUnsavedWork = (): boolean =>
  failed.size > 0 || clusterStore.failed().some(({ saved }) => hasInputs(saved))

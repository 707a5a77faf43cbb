// How a backup is combined with what the browser has. Nothing is replaced, and a second restore adds nothing.
import { scratchPath, withCopy } from "../../../tools/editor/files/copies.ts"
import type { FileTab } from "../../../tools/editor/files/tab.ts"
import type { EditorText } from "../../../tools/editor/stored-text.ts"
import type { SavedCluster } from "../../../cluster/saving/cluster-store.ts"
import { continues } from "../../../../worker/grading/sheets/runs.ts"

/**
 * The clusters to add, and the ID that each of the backup's clusters has here. One with work that its namesake in this
 * browser lacks is added beside it.
 */
export function mergeClusters(
  own: readonly SavedCluster[],
  backup: readonly SavedCluster[],
): { readonly added: readonly SavedCluster[]; readonly ids: ReadonlyMap<string, string> } {
  const known = new Map(own.map((cluster) => [cluster.id, cluster]))
  const added: SavedCluster[] = []
  const ids = new Map<string, string>()
  for (const cluster of backup) {
    const isTaken = (id: string): boolean => {
      const other = known.get(id)
      return other !== undefined && !continues(other.saved, cluster.saved)
    }
    let { id } = cluster
    for (let copy = 1; isTaken(id); copy++) id = `${cluster.id}-${copy}`
    // Of several saves of one cluster, the file of a live class has the latest first.
    if (!ids.has(cluster.id)) ids.set(cluster.id, id)
    if (known.has(id)) continue
    known.set(id, { ...cluster, id })
    added.push({ ...cluster, id })
  }
  return { added, ids }
}

/** Adds the backup's texts. One whose place is taken by a different text becomes a copy. */
export function mergeEditor(own: EditorText, backup: EditorText, isPlaceholder: (text: string) => boolean): EditorText {
  const tabs = backup.tabs.reduce(addTab, own.tabs)
  if (isPlaceholder(backup.scratch) || backup.scratch === own.scratch) return { scratch: own.scratch, tabs }
  if (isPlaceholder(own.scratch)) return { scratch: backup.scratch, tabs }
  return { scratch: own.scratch, tabs: withCopy(tabs, scratchPath, backup.scratch) }
}

function addTab(tabs: readonly FileTab[], tab: FileTab): readonly FileTab[] {
  const own = tabs.find(({ path }) => path === tab.path)
  if (!own) return [...tabs, tab]
  return own.text === tab.text ? tabs : withCopy(tabs, tab.path, tab.text)
}

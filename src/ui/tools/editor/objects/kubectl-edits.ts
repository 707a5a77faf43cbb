// What the page adds to `kubectl edit`: the field at which it opens, and the edit that a rewind discarded.
import { parseJson } from "../../../../core/base/json.ts"
import { numberAt, textAt, textsAt } from "../../../../core/base/json-path.ts"
import type { ObjectEdit } from "../../../../worker/protocol/object-edit.ts"
import { currentCluster } from "../../../cluster/saving/current-cluster.ts"
import { keepText, keptText } from "../kept-text.ts"
import { withVersion } from "./versions.ts"

/** "Deployment/default/web", for one object as the engine prints it. */
function objectIn(text: string): string | undefined {
  const metadata = /^metadata:\n(?: .*\n|\n)*/m.exec(text)?.[0] ?? ""
  const kind = /^kind: (.+)/m.exec(text)?.[1]
  const name = /^ {2}name: (.+)/m.exec(metadata)?.[1]
  return kind && name && `${kind}/${/^ {2}namespace: (.+)/m.exec(metadata)?.[1] ?? ""}/${name}`
}

/** Whether kubectl has opened the text again, with errors at its top. */
export const isReopened = (text: string): boolean => /^# .* was not valid/m.test(text)

const taskFields = new Set<{ readonly object: string; readonly at: readonly string[] }>()

/** Makes edits of the manifest's object open at a field, and returns the cleanup. */
export function openEditsAt(manifest: string, at: readonly string[]): () => void {
  const field = { object: objectIn(manifest) ?? "", at }
  taskFields.add(field)
  return () => void taskFields.delete(field)
}

export const fieldToOpen = (opened: string): readonly string[] | undefined =>
  isReopened(opened) ? undefined : [...taskFields].findLast(({ object }) => object === objectIn(opened))?.at

const keyOf = (opened: string): string => `kubectl-edit/${objectIn(opened) ?? ""}`

/** The last edit of the object in this cluster, and the branch on which it was made. */
function lastEdit(opened: string): (ObjectEdit & { readonly branch: number }) | undefined {
  const stored = parseJson(keptText(keyOf(opened)))
  if (stored === undefined || textAt(stored, "cluster") !== (currentCluster.getState().id ?? "")) return undefined
  return { text: textAt(stored, "text"), earlier: textsAt(stored, "earlier"), branch: numberAt(stored, "branch") }
}

/** Keeps an edit. Those on one branch add up, so that all are restored together. */
export function rememberEdit(opened: string, text: string, branch: number): void {
  if (objectIn(opened) === undefined || text.trim() === opened.trim()) return
  const last = lastEdit(opened)
  const earlier = withVersion(last?.branch === branch ? last.earlier : [], opened)
  keepText(keyOf(opened), JSON.stringify({ cluster: currentCluster.getState().id, branch, earlier, text }))
}

/** The last edit of the object, if it was made on another branch. */
export function discardedEdit(opened: string, branch: number): ObjectEdit | undefined {
  const last = lastEdit(opened)
  return last?.branch === branch ? undefined : last
}

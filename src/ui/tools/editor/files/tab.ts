import { baseName } from "../../../../core/base/base-name.ts"
import { isObject } from "../../../../core/base/json.ts"

/** A laptop file that is open in the editor. */
export interface FileTab {
  readonly path: string
  readonly text: string
  /** The text when the tab last matched the disk. The user has edited a tab whose `text` differs. */
  readonly base: string
}

/** Updates a tab to its file on disk. It keeps its text if the user has edited it or the file is gone. */
export const syncTab = (tab: FileTab, onDisk: string | undefined): FileTab =>
  onDisk !== undefined && (tab.text === tab.base || tab.text === onDisk) ? { ...tab, text: onDisk, base: onDisk } : tab

/** Whether a tab has changes that are not in its file. */
export const isEdited = (tab: FileTab | undefined): boolean => tab !== undefined && tab.text !== tab.base

/**
 * Applies this page's changes since it `saved` to the `stored` tabs, which another browser tab may have changed.
 * Only a later edit of the same file takes the place of the other page's unsaved edit.
 */
export function mergeTabs(
  stored: readonly FileTab[],
  saved: readonly FileTab[],
  current: readonly FileTab[],
): readonly FileTab[] {
  return [...new Set([...stored, ...current].map(({ path }) => path))].flatMap((path) => {
    const [onDisk, before, ours] = [stored, saved, current].map((tabs) => tabs.find((tab) => tab.path === path))
    if (!onDisk || onDisk.text === before?.text) return ours ?? []
    if (!ours || ours.text === before?.text) return onDisk
    return isEdited(onDisk) && !isEdited(ours) ? onDisk : ours
  })
}

/** Reads tabs from browser storage, leaving out damaged entries. */
export function parseTabs(stored: string | null): readonly FileTab[] {
  try {
    const tabs: unknown = JSON.parse(stored ?? "[]")
    return Array.isArray(tabs) ? tabs.filter(isTab) : []
  } catch {
    return []
  }
}

/** Whether a stored or imported value is a tab. */
export const isTab = (value: unknown): value is FileTab =>
  isObject(value) && ["path", "text", "base"].every((field) => typeof value[field] === "string")

type Files = ReadonlyMap<string, string>

/** The new path of a file that has gone, if its text has appeared in exactly one place. Its own name breaks a tie. */
export function movedTo(path: string, before: Files, after: Files): string | undefined {
  const text = before.get(path)
  if (text === undefined || after.has(path)) return undefined
  const arrivals = [...after.keys()].filter((each) => after.get(each) === text && before.get(each) !== text)
  const targets = arrivals.length > 1 ? arrivals.filter((each) => baseName(each) === baseName(path)) : arrivals
  return targets.length === 1 ? targets[0] : undefined
}

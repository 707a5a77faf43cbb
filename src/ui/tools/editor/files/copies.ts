// Copies keep a text that would otherwise be overwritten, as an unsaved file tab beside the original.
import { isEdited, type FileTab } from "./tab.ts"

/** The file after which copies of the scratch tab are named. */
export const scratchPath = "/home/learner/scratch.yaml"

/** Whether a tab is a copy that has never been saved as a file. */
export const isCopy = ({ path, base }: FileTab): boolean => base === "" && /-copy-\d+(\.[^./]+)?$/.test(path)

/** The files with changes that the user still has to save. A copy is only a backup, so it does not count. */
export const unsavedPaths = (tabs: readonly FileTab[]): readonly string[] =>
  tabs.filter((tab) => isEdited(tab) && !isCopy(tab)).map(({ path }) => path)

/** Adds a tab such as "web-copy-1.yaml" with this text, unless it is blank or a copy already holds it. */
export function withCopy(tabs: readonly FileTab[], path: string, text: string): readonly FileTab[] {
  if (text.trim() === "" || tabs.some((tab) => isCopy(tab) && tab.text === text)) return tabs
  for (let number = 1; ; number++) {
    const copy = path.replace(/(-copy-\d+)?(\.[^./]+)?$/, `-copy-${number}$2`)
    if (!tabs.some((tab) => tab.path === copy)) return [...tabs, { path: copy, text, base: "" }]
  }
}

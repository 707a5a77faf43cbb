import type { EditorChoice } from "../../../worker/protocol/protocol.ts"
import { closeTab, setEditorEnlarged, settings, showTab } from "../../view-state/settings.ts"
import { openTerminal } from "../../cluster/engine/terminal-tabs.ts"
import { draft, type Draft, type Task, hideTask, setFileTabs, showBuffer, showTask, updateTask } from "./draft.ts"
import { focusEditor } from "./reveal.ts"
import { baseName } from "../../../core/base/base-name.ts"
import { isCopy, scratchPath, withCopy } from "./files/copies.ts"
import { resolvePath } from "./files/paths.ts"
import { isTabShown } from "../../view-state/panes.ts"
import { world } from "../../cluster/engine/world.ts"
import { fieldToOpen, rememberEdit } from "./objects/kubectl-edits.ts"

let latestId = 0

/**
 * Opens `text` in the editor for a command such as `kubectl edit`. The promise resolves to the text that the command
 * has yet to receive, or to null if there is none, `close` is called or another edit starts. The editor's previous
 * contents are then restored. `write` saves a file while the editor stays open.
 */
export function editText(
  name: string,
  text: string,
  editor: EditorChoice = {},
  write: (text: string) => void = () => {},
): { readonly text: Promise<string | null>; readonly close: () => void } {
  let end: (result: string | null) => void = () => {}
  const result = new Promise<string | null>((resolve) => (end = resolve))
  draft.getState().task?.interrupt()
  const wasOpen = isTabShown(settings.getState(), "editor")
  const openedOn = world.getState().branch
  const done = (edited: string | null): void => {
    if (draft.getState().task?.done !== done) return
    if (edited !== null && !editor.file) rememberEdit(text, edited, world.getState().branch)
    hideTask()
    setEditorEnlarged(false)
    if (!wasOpen) closeTab("editor")
    end(edited)
  }
  const interrupt = (): void => {
    if (draft.getState().task?.done !== done) return
    const { tabs } = draft.getState()
    setFileTabs(tabsWithTask(draft.getState()))
    const copy = draft.getState().tabs[tabs.length]
    if (copy) showBuffer(copy.path)
    if (!editor.file) rememberEdit(text, draft.getState().text, openedOn)
    done(null)
  }
  // In Vim, a file's final newline ends the last line and does not start another.
  const shown = editor.program === "vim" ? text.replace(/\r?\n$/, "") : text
  const task: Task = { id: ++latestId, name, editor, saved: shown, wasWritten: false, write, done, interrupt }
  showTask(task, editor.file ? undefined : fieldToOpen(text))
  showTab("editor")
  focusEditor()
  return { text: result, close: interrupt }
}

const fileText = ({ editor }: Task, text: string): string =>
  editor.program === "vim" && text !== "" ? text + (text.includes("\r\n") ? "\r\n" : "\n") : text

/** The tabs, and a copy of the text that a command is waiting for if the user has changed it. */
export function tabsWithTask({ tabs, task, text }: Draft): Draft["tabs"] {
  // kubectl reads its temporary file only when the editor quits.
  const isUnsaved = task && (text !== task.saved || (task.wasWritten && !task.editor.file))
  return isUnsaved ? withCopy(tabs, resolvePath(baseName(task.name)) ?? scratchPath, fileText(task, text)) : tabs
}

/** The copy of an interrupted edit becomes the active tab. This opens the editor on it. */
export function showUnsavedEdit(): void {
  const { tabs, path } = draft.getState()
  if (tabs.some((tab) => tab.path === path && isCopy(tab))) showTab("editor")
}

/** Whether the text has changed since it was opened or last written. */
export const isTaskModified = (): boolean => draft.getState().text !== draft.getState().task?.saved

/** Saves the text and keeps the editor open. Returns what was written, or undefined if the file is not writable. */
export function writeTask(): string | undefined {
  const { task, text } = draft.getState()
  if (!task || task.editor.file === "unwritable") return undefined
  updateTask({ saved: text, wasWritten: true })
  if (task.editor.file) task.write(fileText(task, text))
  return fileText(task, text)
}

/** Saves the text and returns to the terminal. False, with the editor still open, if the file is not writable. */
export function saveTask(): boolean {
  const { task, text } = draft.getState()
  if (!task || task.editor.file === "unwritable") return false
  finishTask(task, fileText(task, text))
  return true
}

/** Returns to the terminal without saving. kubectl reads its temporary file now, and so gets what was last written. */
export function quitTask(): void {
  const { task } = draft.getState()
  if (task) finishTask(task, task.wasWritten && !task.editor.file ? fileText(task, task.saved) : null)
}

/** Returns to the terminal, and gives the command nothing. */
export function cancelTask(): void {
  const { task } = draft.getState()
  if (task) finishTask(task, null)
}

/** Gives the command a text, or nothing, and returns to the terminal. */
export function finishTask(task: Task, text: string | null): void {
  task.done(text)
  openTerminal()
}

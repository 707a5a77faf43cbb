// Gives each activity its own editor text, and stores it whether or not the editor is shown.
import sample from "../../../../lessons/examples/web.yaml?raw"
import { sandboxActivity } from "../../cluster/saving/cluster-store.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { draft, showBuffer, resetDraft, restoreTexts } from "./draft.ts"
import { storedActivities, StoredText, type EditorText } from "./stored-text.ts"
import { tabsWithTask } from "./task.ts"
import { openActivity } from "../../navigation/open-activity.ts"
import { reportSave } from "../../cluster/saving/failed-saves.ts"

/** An activity's texts and active tab, as of the last save. They stay in memory because storage may be full. */
interface ActivityEditor {
  readonly activity: string
  readonly stored: StoredText
  text: EditorText
  path: string | undefined
}

const saveAfterMillis = 500
const editors = new Map<string, ActivityEditor>()
/** The editor whose texts are in `draft`. */
let shown: ActivityEditor | undefined

function editorOf(activity: string): ActivityEditor {
  const known = editors.get(activity)
  if (known) return known
  const stored = new StoredText(activity, activity === sandboxActivity && !isEmbedded ? sample : "")
  const editor = { activity, stored, text: stored.initial, path: stored.initialPath() }
  editors.set(activity, editor)
  return editor
}

function save({ activity, stored, text }: ActivityEditor): boolean {
  const isSaved = stored.save(text)
  reportSave("editorUnsaved", isSaved, activity)
  return isSaved
}

/** Stores what the user has typed since the last pause. */
export function saveEditorText(): void {
  if (!shown) return
  const state = draft.getState()
  shown.text = { scratch: state.scratch, tabs: tabsWithTask(state) }
  // A reload ends a command's edit, and then shows the copy of its text.
  const path = shown.text.tabs.find((tab) => !state.tabs.includes(tab))?.path ?? state.path
  if (path !== shown.path) shown.stored.savePath(path)
  shown.path = path
  save(shown)
}

function show(activity: string): void {
  draft.getState().task?.interrupt()
  saveEditorText()
  shown = editorOf(activity)
  resetDraft(shown.text)
  showBuffer(shown.path)
}

/** Shows the open activity's text from now on, and saves it when typing pauses and when the page is hidden or closed. */
export function keepDraft(): void {
  let timer: ReturnType<typeof setTimeout> | undefined
  show(openActivity.getState())
  openActivity.subscribe(show)
  draft.subscribe((state, before) => {
    if ((["text", "tabs", "path", "task"] as const).every((field) => state[field] === before[field])) return
    clearTimeout(timer)
    timer = setTimeout(saveEditorText, saveAfterMillis)
  })
  addEventListener("pagehide", saveEditorText)
  document.addEventListener("visibilitychange", saveEditorText)
}

/** Continues with the texts that another tab has stored, which keeps those of this tab as copies. */
export function reloadEditorText(activity: string): void {
  saveEditorText()
  const editor = editorOf(activity)
  if (!save(editor)) return
  editor.stored.forgetOwnText()
  editors.delete(activity)
  if (editor !== shown) return
  shown = undefined
  show(activity)
}

/** The activities that may have a text. */
export const editedActivities = (): readonly string[] => [...new Set([...editors.keys(), ...storedActivities()])]

/** An activity's texts, including those of other browser tabs. */
export function editorTextOf(activity: string): EditorText {
  saveEditorText()
  const { stored, text } = editorOf(activity)
  return stored.withOtherTabs(text)
}

/** Changes and stores the texts of an activity, which need not be open. */
export function updateEditorText(activity: string, update: (text: EditorText) => EditorText): void {
  const editor = editorOf(activity)
  if (editor === shown) {
    restoreTexts(update(draft.getState()))
    showBuffer(draft.getState().path)
    return saveEditorText()
  }
  editor.text = update(editor.text)
  save(editor)
}

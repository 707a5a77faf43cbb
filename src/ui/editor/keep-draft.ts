// Gives each activity its own editor text, and stores it whether or not the editor is shown.
import sample from "../../../lessons/examples/web.yaml?raw"
import { openActivity } from "../saved-clusters/activity.ts"
import { sandboxActivity } from "../saved-clusters/cluster-store.ts"
import { savedClusters } from "../saved-clusters/state.ts"
import { isEmbedded } from "../state/is-embedded.ts"
import { draft, isPlaceholder, showBuffer } from "./draft.ts"
import { storedActivities, StoredText, type EditorText } from "./stored-text.ts"
import { tabsWithTask } from "./task.ts"
import { reportSave } from "./unsaved-notice.ts"

/** An activity's texts and active tab, as of the last save. They stay in memory because storage may be full. */
interface ActivityEditor {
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
  const editor = { stored, text: stored.initial, path: stored.initialPath() }
  editors.set(activity, editor)
  return editor
}

function saveShown(): void {
  if (!shown) return
  const state = draft.getState()
  shown.text = { scratch: state.scratch, tabs: tabsWithTask(state) }
  if (state.path !== shown.path) shown.stored.savePath(state.path)
  shown.path = state.path
  reportSave(shown.stored.save(shown.text))
}

function show(activity: string): void {
  draft.getState().task?.interrupt()
  saveShown()
  shown = editorOf(activity)
  draft.setState({ ...draft.getInitialState(), ...shown.text, text: shown.text.scratch })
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
    timer = setTimeout(saveShown, saveAfterMillis)
  })
  addEventListener("pagehide", saveShown)
  document.addEventListener("visibilitychange", saveShown)
}

/** The activities that may have a text. */
export const editedActivities = (): readonly string[] => [...new Set([...editors.keys(), ...storedActivities()])]

/** An activity's texts, including those of other browser tabs. */
export function editorTextOf(activity: string): EditorText {
  saveShown()
  const { stored, text } = editorOf(activity)
  return stored.withOtherTabs(text)
}

/** Changes and stores the texts of an activity, which need not be open. */
export function updateEditorText(activity: string, update: (text: EditorText) => EditorText): void {
  const editor = editorOf(activity)
  if (editor === shown) {
    draft.setState(update(draft.getState()))
    showBuffer(draft.getState().path)
    return saveShown()
  }
  editor.text = update(editor.text)
  reportSave(editor.stored.save(editor.text))
}

/**
 * Releases up to 0.2.0 stored one text, which is now the sandbox's, and no activity with a cluster. If the open cluster is
 * one of theirs, this gives it to `activity` with a copy of that text.
 */
export function adoptReleasedText(activity: string): void {
  if (savedClusters.getState().activity !== sandboxActivity) return
  savedClusters.setState({ activity })
  if (storedActivities().includes(activity)) return
  const { scratch, tabs } = editorTextOf(sandboxActivity)
  updateEditorText(activity, () => ({ scratch: isPlaceholder(scratch) ? "" : scratch, tabs }))
}

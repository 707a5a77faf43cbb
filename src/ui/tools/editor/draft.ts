import { createContext, use } from "react"
import { useStore } from "zustand"
import { createStore, type StoreApi } from "zustand/vanilla"
import type { Checked, EditorChoice } from "../../../worker/protocol/protocol.ts"
import type { CommandResult } from "../../cluster/engine/pending-requests.ts"
import { isCopy, scratchPath, withCopy } from "./files/copies.ts"
import { isEdited, type FileTab } from "./files/tab.ts"
import type { LimitExceeded } from "./limits.ts"
import type { Mark } from "./marks.ts"
import { isPlaceholder } from "./placeholder.ts"

/** The editor's text and its validation state. */
export interface Draft {
  /**
   * The text in the editor. While a terminal command waits for an edit (see `task`), it is that command's text;
   * otherwise it is the active tab's.
   */
  readonly text: string
  /** The text of the scratch tab, which has no file. */
  readonly scratch: string
  readonly tabs: readonly FileTab[]
  /** The active tab's file; undefined for the scratch tab. */
  readonly path: string | undefined
  /** The machine that has the file, if it is not the laptop. */
  readonly host?: string | undefined
  /** The path of the field that is tinted and scrolled to. An inline editor that has one is limited in height. */
  readonly at: readonly string[] | undefined
  /**
   * The scratch tab's previous text, after an example or a loaded object replaced it. It can be restored until the tab
   * is edited, and stays in a copy after that.
   */
  readonly before: string | undefined
  /** The text that a button last put in the editor. The user did not type it, so replacing it needs no copy. */
  readonly loaded: string | undefined
  readonly refused: LimitExceeded | undefined
  /** The engine's validation result for the current text; undefined while it is pending. */
  readonly checked: Checked | undefined
  readonly marks: readonly Mark[]
  readonly applying: boolean
  /**
   * Set while a terminal command, such as `kubectl edit`, waits for the user to edit a text. When that edit ends, the
   * editor shows the active tab's text again.
   */
  readonly task: Task | undefined
  /** The result of the last Apply, and the text that it used. Shown until dismissed. */
  readonly applied: Applied | undefined
  /** Whether the text is that of a live object, or an edit that has been applied to it. */
  readonly isInCluster: boolean
}

interface Applied {
  readonly text: string
  readonly finished: CommandResult
  /** Whether the list of problems shows the error that kubectl reported. */
  readonly isListed: boolean
}

export interface Task {
  readonly id: number
  readonly name: string
  readonly editor: EditorChoice
  /** The text as it was opened or last written. */
  readonly saved: string
  readonly wasWritten: boolean
  /** The question that nano is asking. */
  readonly prompt?: "saveModified" | "write" | "writeAndExit" | undefined
  readonly write: (text: string) => void
  readonly done: (edited: string | null) => void
  /** Ends the edit without the user having saved or quit. Unsaved text is kept in a copy. */
  readonly interrupt: () => void
}

export type DraftStore = StoreApi<Draft>

export const createDraft = (text = "", path?: string, at?: Draft["at"], host?: string): DraftStore =>
  createStore<Draft>()(() => ({
    text,
    scratch: "",
    tabs: [],
    loaded: undefined,
    path,
    host,
    at,
    before: undefined,
    refused: undefined,
    checked: undefined,
    marks: [],
    applying: false,
    task: undefined,
    applied: undefined,
    isInCluster: false,
  }))

/** The text of the Editor pane. */
export const draft = createDraft()

/** The draft that the editor's components show. A manifest in a lesson provides its own. */
export const DraftContext = createContext(draft)

/** The last thing that the user did with a text. "checked": they pressed Check without applying their edit. */
export type DraftWork = "edited" | "checked" | "submitted" | "reset"

interface ActiveDraft {
  readonly store: DraftStore
  /** Undefined if they have since gone on in the terminal, or to another step. */
  readonly work?: DraftWork | undefined
}

/** The draft that the user has worked on last, which is the one that the coach talks about. */
export const activeDraft = createStore<ActiveDraft>()(() => ({ store: draft }))

export const setDraftWork = (work: DraftWork | undefined, store = activeDraft.getState().store): void =>
  activeDraft.setState({ store, work })

/** The user has gone on elsewhere, so the reason for which the API server refused their text may no longer hold. */
export function leaveDraft(): void {
  const { store } = activeDraft.getState()
  const { applied, marks } = store.getState()
  if (applied?.finished.exit)
    store.setState({ applied: undefined, marks: marks.filter(({ isFromServer }) => !isFromServer) })
  setDraftWork(undefined)
}

/** Sets a text that the user has changed. */
export function editDraft(text: string, store: DraftStore): void {
  if (text === store.getState().text) return
  setDraftText(text, store)
  // A command such as `kubectl edit` applies its text itself.
  setDraftWork(store.getState().task ? undefined : "edited", store)
}

export const useDraft = <T>(select: (state: Draft) => T): T => useStore(use(DraftContext), select)

/** Sets the text. Every edit goes through here. */
export function setDraftText(text: string, store = draft): void {
  const { text: current, task, path, tabs } = store.getState()
  if (text === current) return
  const buffer =
    path === undefined
      ? { scratch: text, before: undefined }
      : { tabs: tabs.map((tab) => (tab.path === path ? { ...tab, text } : tab)) }
  store.setState({ text, refused: undefined, checked: undefined, ...(!task && buffer) })
}

/** Tints a field in the Editor pane, and scrolls to it. */
export const setDraftField = (at: Draft["at"]): void => draft.setState({ at })

export const setDraftInCluster = (isInCluster: boolean, store: DraftStore): void => store.setState({ isInCluster })

/** State to merge into the draft to clear the validation and Apply results of the previous text. */
const noFeedback = { checked: undefined, applied: undefined, marks: [] } as const

/** The text of the active tab. */
export const bufferText = ({ tabs, path, scratch }: Draft): string =>
  tabs.find((tab) => tab.path === path)?.text ?? scratch

/**
 * Activates a file's tab, or the scratch tab if `path` is undefined. If a terminal command is waiting for an edit
 * (`task`), its text stays visible until that edit ends.
 */
export function showBuffer(path: string | undefined): void {
  const state = draft.getState()
  const text = bufferText({ ...state, path })
  if (state.task) draft.setState({ path })
  else if (path !== state.path || text !== state.text) draft.setState({ ...noFeedback, path, text })
}

/** Replaces the active tab's text. What the user typed there and has not saved is kept in a copy. */
export function replaceText(text: string): void {
  const { text: current, loaded, path, tabs } = draft.getState()
  if (text === current) return
  const isUnsaved = path === undefined ? !isPlaceholder(current) : isEdited(tabs.find((tab) => tab.path === path))
  draft.setState({
    loaded: text,
    tabs: isUnsaved && current !== loaded ? withCopy(tabs, path ?? scratchPath, current) : tabs,
  })
  setDraftText(text)
}

/** Changes the active tab's text, but only if it is exactly `expected`. */
export function replaceMatchingText(expected: string, text: string): void {
  const { text: current, task } = draft.getState()
  if (task || current !== expected) return
  setDraftText(text)
  dismissApplied()
}

/** Changes the text of every tab, as after a command whose effect the manifests should keep. */
export function changeOpenTexts(change: (text: string) => string): void {
  const { scratch, tabs } = draft.getState()
  draft.setState({
    scratch: change(scratch),
    tabs: tabs.map((tab) => (isCopy(tab) ? tab : { ...tab, text: change(tab.text) })),
  })
  showBuffer(draft.getState().path)
}

/** Shows a text in the scratch tab, whose previous text can be restored. */
export function replaceDraft(text: string): void {
  draft.getState().task?.interrupt()
  showBuffer(undefined)
  // Keep an existing `before`, so that after several replacements in a row the user's own text is still the one to
  // restore.
  const { text: current, before = current } = draft.getState()
  draft.setState(({ marks }) => ({ applied: undefined, marks: marks.filter(({ isFromServer }) => !isFromServer) }))
  if (text === current) return
  replaceText(text)
  draft.setState({ before: before.trim() === "" ? undefined : before })
}

/** Shows a text from a recording. If the scratch tab holds the user's own text, it gets a tab of its own. */
export function showSharedText(text: string): void {
  const { scratch } = draft.getState()
  if (isPlaceholder(scratch) || scratch === text) {
    draft.setState({ scratch: text, loaded: text })
    return showBuffer(undefined)
  }
  keepInCopy("/home/learner/shared.yaml", text)
  showBuffer(draft.getState().tabs.find((tab) => tab.text === text)?.path)
}

/** The text that "Restore previous text" offers. It belongs to the scratch tab. */
export const restorableText = ({ before, path, task }: Draft): string | undefined =>
  path === undefined && !task ? before : undefined

/** Restores the text that was replaced. */
export function restorePreviousText(): void {
  const before = restorableText(draft.getState())
  if (before === undefined) return
  setDraftText(before)
  dismissApplied()
  draft.setState(({ tabs }) => ({ tabs: tabs.filter((tab) => !(isCopy(tab) && tab.text === before)) }))
}

/** Points a tab, with its unsaved changes, at another file, unless that file has a tab of its own. */
export function moveTab(from: string, to: string): void {
  const { tabs, path } = draft.getState()
  if (tabs.some((tab) => tab.path === to)) return
  draft.setState({
    tabs: tabs.map((tab) => (tab.path === from ? { ...tab, path: to } : tab)),
    path: path === from ? to : path,
  })
}

export const deactivateDraft = (store: DraftStore): void =>
  activeDraft.setState((active) => (active.store === store ? { store: draft, work: undefined } : active))

export const setLimitExceeded = (refused: Draft["refused"], store = draft): void => store.setState({ refused })

const hasServerError = (marks: Draft["marks"]): boolean => marks.some(({ isFromServer }) => isFromServer)

/** The API server's errors are listed while the text is the applied one. Otherwise the Apply's result shows them. */
export function setValidation(store: DraftStore, marks: Draft["marks"], checked?: Checked): void {
  const { applied, marks: earlier } = store.getState()
  const isListed = hasServerError(marks)
  const hasChanged = applied && isListed !== hasServerError(earlier)
  store.setState({ marks, checked, ...(hasChanged && { applied: { ...applied, isListed } }) })
}

export const startApply = (store: DraftStore): void => store.setState({ applying: true, applied: undefined })

export const endApply = (store: DraftStore): void => store.setState({ applying: false })

export const showApplied = (applied: Draft["applied"], store: DraftStore): void => store.setState({ applied })

export const dismissApplied = (store = draft): void => store.setState({ applied: undefined })

export const setFileTabs = (tabs: Draft["tabs"]): void => draft.setState({ tabs })

/** Keeps a text that is about to be replaced in a tab of its own. */
export const keepInCopy = (path: string, text: string): void => setFileTabs(withCopy(draft.getState().tabs, path, text))

type Texts = Pick<Draft, "scratch" | "tabs">

/** Starts afresh with the texts of another activity. */
export const resetDraft = (texts: Texts): void =>
  draft.setState({ ...draft.getInitialState(), ...texts, text: texts.scratch })

export const restoreTexts = (texts: Texts & Partial<Pick<Draft, "text" | "path">>): void => draft.setState(texts)

export const showTask = (task: Task, at?: Draft["at"]): void =>
  draft.setState({ ...noFeedback, task, at, text: task.saved })

export const hideTask = (): void =>
  draft.setState({ ...noFeedback, task: undefined, at: undefined, text: bufferText(draft.getState()) })

export const updateTask = (change: Partial<Pick<Task, "prompt" | "saved" | "wasWritten">>): void =>
  draft.setState(({ task }) => ({ task: task && { ...task, ...change } }))

/** Discards the changes since the task's text was last written. */
export const revertTask = (): void => draft.setState(({ task, text }) => ({ text: task?.saved ?? text }))

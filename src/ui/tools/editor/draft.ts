import { createContext, use } from "react"
import { useStore } from "zustand"
import { createStore, type StoreApi } from "zustand/vanilla"
import { deployOperatorCommand, isJavaScriptFile, isOperatorFile } from "../../../core/base/operator-file.ts"
import type { Checked, EditorChoice } from "../../../worker/protocol/protocol.ts"
import { runLine } from "../../cluster/engine/command-log.ts"
import { check } from "../../cluster/engine/connection.ts"
import type { CommandResult } from "../../cluster/engine/pending-requests.ts"
import { world, type World } from "../../cluster/engine/world.ts"
import type { LimitExceeded } from "./limits.ts"
import { marksOf, type Mark, type Outcomes } from "./marks.ts"
import sample from "../../../../lessons/examples/web.yaml?raw"
import { isCopy, scratchPath, withCopy } from "./files/copies.ts"
import { shellPath } from "./files/paths.ts"
import { isEdited, type FileTab } from "./files/tab.ts"
import { writeFile } from "./files/write-file.ts"
import { roleOfText, type TextRole } from "./text-role.ts"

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

/** The prefix of the Apply button's commands. */
export const applyCommand = "kubectl apply -f"

export type DraftStore = StoreApi<Draft>

export const createDraft = (text = "", path?: string): DraftStore =>
  createStore<Draft>()(() => ({
    text,
    scratch: "",
    tabs: [],
    loaded: undefined,
    path,
    before: undefined,
    refused: undefined,
    checked: undefined,
    marks: [],
    applying: false,
    task: undefined,
    applied: undefined,
  }))

/** The text of the Editor pane. */
export const draft = createDraft()

/** The draft that the editor's components show. A manifest in a lesson provides its own. */
export const DraftContext = createContext(draft)

/** The draft that the user has worked on last, which is the one that the coach talks about. */
export const activeDraft = createStore<{ readonly store: DraftStore }>()(() => ({ store: draft }))

export const useDraft = <T>(select: (state: Draft) => T): T => useStore(use(DraftContext), select)

/** Whether the text holds no object: it is empty, or nothing but comments and separators. */
export const hasNoObjects = ({ text, checked }: Pick<Draft, "text" | "checked">): boolean =>
  text.trim() === "" || (checked !== undefined && !checked.syntax && checked.documents.length === 0)

const scenarioLine = /^kind: *["']?Scenario/m

/** Whether the text is a scenario, which is run instead of applied. This holds even while it has a syntax error. */
export const isScenario = ({ text, checked }: Pick<Draft, "text" | "checked">): boolean =>
  scenarioLine.test(text) || checked?.documents[0]?.kind === "Scenario"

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

/** Shows a text in the scratch tab, whose previous text can be restored. */
export function replaceDraft(text: string): void {
  draft.getState().task?.interrupt()
  showBuffer(undefined)
  // Keep an existing `before`, so that after several replacements in a row the user's own text is still the one to
  // restore.
  const { text: current, before = current } = draft.getState()
  if (text === current) return
  replaceText(text)
  draft.setState({ before: before.trim() === "" ? undefined : before, applied: undefined })
}

/** The text that "Restore previous text" offers. It belongs to the scratch tab. */
export const restorableText = ({ before, path, task }: Draft): string | undefined =>
  path === undefined && !task ? before : undefined

/** Restores the text that was replaced. */
export function restorePreviousText(): void {
  const before = restorableText(draft.getState())
  if (before === undefined) return
  setDraftText(before)
  draft.setState(({ tabs }) => ({ tabs: tabs.filter((tab) => !(isCopy(tab) && tab.text === before)) }))
}

/**
 * Applies the text with kubectl on the simulated laptop. A file's tab is saved first, and an operator's JavaScript is
 * deployed. Any other file that is no manifest is only saved. Does nothing during another Apply, while a terminal command waits for an edit, or if the text has no
 * objects.
 */
export async function applyDraft(store = draft): Promise<void> {
  const { text, applying, task, path } = store.getState()
  if (applying || task || hasNoObjects(store.getState())) return
  if (path !== undefined && isOnlySaved(store.getState())) {
    await writeFile(path, text)
    return
  }
  activeDraft.setState({ store })
  store.setState({ applying: true, applied: undefined })
  const finished = await (path === undefined ? runLine(`${applyCommand} -`, text) : applyFile(path, text))
  store.setState({ applied: finished && { text, finished, isListed: listsErrorOf(finished, store.getState()) } })
  world.subscribe(forgetApplied)
  // The Apply ends once its errors are marked, so that what is shown next is not pushed out of view by them.
  await validate(store).finally(() => store.setState({ applying: false }))
}

/** The list of problems has every refusal by the API server, and what validation has found before. */
const listsErrorOf = ({ documents, stderr }: CommandResult, state: Draft): boolean =>
  (isManifest(state) && documents.some(({ status }) => status !== null)) ||
  state.marks.some(({ severity, message }) => severity === "error" && stderr.includes(message))

async function applyFile(path: string, text: string): Promise<CommandResult | undefined> {
  const line = isOperatorFile(path, text)
    ? deployOperatorCommand(shellPath(path))
    : `${applyCommand} ${shellPath(path)}`
  return (await writeFile(path, text)) ? runLine(line) : undefined
}

/**
 * Clears the Apply result when simulated time moves backwards, possibly to before the Apply. Subscribing this after
 * every Apply is safe, because the store keeps a listener only once.
 */
function forgetApplied({ now }: World, before: World): void {
  if (now >= before.now) return
  for (const store of [draft, activeDraft.getState().store]) store.setState({ applied: undefined })
}

/** The server's result for each document, as long as the text is the one that was applied. */
function outcomes({ text, applied }: Draft): Outcomes {
  return applied?.text === text
    ? new Map(applied.finished.documents.map(({ index, status }) => [index, status]))
    : new Map()
}

/** Whether the editor gives no completion, documentation or validation, as in a real exam. */
export const isUnaided = ({ exam }: World): boolean => exam !== undefined

/** Has the engine validate the text, and marks the problems. A result for outdated text is ignored. */
async function validate(store: DraftStore): Promise<void> {
  const { text } = store.getState()
  if (isUnaided(world.getState())) return store.setState({ checked: undefined, marks: [] })
  if (isJavaScript(store.getState())) {
    const { syntaxMarks } = await import("./javascript-syntax.ts")
    if (store.getState().text === text) store.setState({ checked: undefined, marks: syntaxMarks(text) })
    return
  }
  const role = roleOf(store.getState())
  if (text.trim() === "" || (role !== "manifest" && role !== "data"))
    return store.setState({ checked: undefined, marks: [] })
  const checked = await check(
    text,
    scenarioLine.test(text) ? (await import("./scenario-files.ts")).scenarioFiles() : undefined,
  )
  if (checked === undefined) return
  const { createFieldLocator } = await import("./field-locator.ts")
  const state = store.getState()
  if (state.text !== text) return
  if (role === "data")
    store.setState({
      checked: undefined,
      marks: marksOf({ ...checked, documents: [] }, new Map(), createFieldLocator(text)),
    })
  else store.setState({ checked, marks: marksOf(checked, outcomes(state), createFieldLocator(text)) })
}

/** Whether the editor holds a manifest, as opposed to a script or other text that it cannot validate. */
export const isManifest = (state: Draft): boolean => roleOf(state) === "manifest"

const roleOf = ({ task, path, text }: Draft): TextRole => roleOfText(task?.name ?? path, text)

/** Whether the editor holds an operator's JavaScript, which is deployed instead of applied. */
export const isOperator = ({ task, path, text }: Draft): boolean => isOperatorFile(task?.name ?? path ?? "", text)

export const isJavaScript = ({ task, path }: Draft): boolean => isJavaScriptFile(task?.name ?? path ?? "")

/** Whether the editor holds a file that kubectl cannot apply, such as a program or a Dockerfile. */
export function isOnlySaved(state: Draft): boolean {
  if (isJavaScript(state)) return !isOperator(state)
  if (state.path === undefined) return roleOf(state) === "other"
  return (
    ["template", "data"].includes(roleOf(state)) ||
    /(^|\/)(Dockerfile[^/]*|\.dockerignore|package\.json)$|\.(sh|html|css)$/.test(state.path)
  )
}

/** Whether a scratch text holds nothing that the user wrote. */
export const isPlaceholder = (scratch: string): boolean => scratch.trim() === "" || scratch === sample

const validateAfterMillis = 250

/** Validates the text while it is edited, and returns the cleanup. */
export function watchDraft(store = draft): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  const schedule = (): void => {
    clearTimeout(timer)
    timer = setTimeout(() => void validate(store), validateAfterMillis)
  }
  const stops = [
    store.subscribe((state, before) => {
      if ((["text", "path", "task"] as const).some((field) => state[field] !== before[field])) schedule()
    }),
    // Validate again when a cluster is opened, because opening one cancels a validation in progress.
    world.subscribe((state, before) => {
      if ((state.booted && state.booted !== before.booted) || isUnaided(state) !== isUnaided(before)) schedule()
    }),
  ]
  void validate(store)
  return () => {
    clearTimeout(timer)
    for (const stop of stops) stop()
  }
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

export const activateDraft = (store: DraftStore): void => activeDraft.setState({ store })

export const deactivateDraft = (store: DraftStore): void =>
  activeDraft.setState((active) => (active.store === store ? { store: draft } : active))

export const setLimitExceeded = (refused: Draft["refused"], store = draft): void => store.setState({ refused })

export const dismissApplied = (store = draft): void => store.setState({ applied: undefined })

export const setFileTabs = (tabs: Draft["tabs"]): void => draft.setState({ tabs })

/** Keeps a text that is about to be replaced in a tab of its own. */
export const keepInCopy = (path: string, text: string): void => setFileTabs(withCopy(draft.getState().tabs, path, text))

type Texts = Pick<Draft, "scratch" | "tabs">

/** Starts afresh with the texts of another activity. */
export const resetDraft = (texts: Texts): void =>
  draft.setState({ ...draft.getInitialState(), ...texts, text: texts.scratch })

export const restoreTexts = (texts: Texts & Partial<Pick<Draft, "text" | "path">>): void => draft.setState(texts)

export const showTask = (task: Task): void => draft.setState({ ...noFeedback, task, text: task.saved })

export const hideTask = (): void =>
  draft.setState({ ...noFeedback, task: undefined, text: bufferText(draft.getState()) })

export const updateTask = (change: Partial<Pick<Task, "prompt" | "saved" | "wasWritten">>): void =>
  draft.setState(({ task }) => ({ task: task && { ...task, ...change } }))

/** Discards the changes since the task's text was last written. */
export const revertTask = (): void => draft.setState(({ task, text }) => ({ text: task?.saved ?? text }))

// The scenario that is being written. Its YAML text is stored as it is, valid or not.
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { isObject } from "../../../core/base/json.ts"
import type { DraftFiles } from "../../../worker/protocol/builder.ts"
import { randomId } from "../../platform/random-id.ts"
import { hostStorage, tabStorage } from "../../platform/storage.ts"
import { latestProfile, profileToPin } from "../../../worker/protocol/time.ts"
import { pinScenario } from "../../../teaching/lessons/pin-profile.ts"

export const emptyDraft: DraftFiles = {
  scenario: `apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: untitled}
spec:
  title: Untitled
  cluster: {profile: ${latestProfile}, zones: 3, nodes: 3}
`,
  solution: "",
  manifests: {},
}

interface DraftState {
  readonly id: string
  readonly draft: DraftFiles
  readonly undoable: readonly DraftFiles[]
  readonly redoable: readonly DraftFiles[]
  /** Whether the browser refused to store the last change. */
  readonly isUnsaved: boolean
}

const draftPrefix = "builder.draft."
const currentKey = "builder.current"
const undoableMax = 200

/** A draft in the browser's storage or in a backup. */
export interface StoredDraft extends DraftFiles {
  /** The profile that it ran on if its text names none. */
  readonly defaultProfile?: number
}

export const toStored = (draft: DraftFiles): StoredDraft => ({ ...draft, defaultProfile: latestProfile })

function fromStored({ defaultProfile, ...draft }: StoredDraft): DraftFiles {
  const profile = profileToPin(defaultProfile)
  return profile === undefined ? draft : { ...draft, scenario: pinScenario(draft.scenario, profile) }
}

const writeDraft = (id: string, draft: DraftFiles): boolean =>
  hostStorage.setItem(draftPrefix + id, JSON.stringify(toStored(draft)))

export function isDraft(value: unknown): value is StoredDraft {
  if (!isObject(value) || !isObject(value["manifests"])) return false
  return [value["scenario"], value["solution"], ...Object.values(value["manifests"])].every(
    (each) => typeof each === "string",
  )
}

function storedDraft(id: string): DraftFiles | undefined {
  const value = hostStorage.getJson(draftPrefix + id)
  return isDraft(value) ? fromStored(value) : undefined
}

export const storedDrafts = (): readonly { readonly id: string; readonly draft: DraftFiles }[] =>
  hostStorage.keys(draftPrefix).flatMap((key) => {
    const id = key.slice(draftPrefix.length)
    const draft = storedDraft(id)
    return draft ? [{ id, draft }] : []
  })

/** Stores the drafts of a backup that this browser lacks. False if storage refuses one. */
export function restoreDrafts(drafts: readonly StoredDraft[]): boolean {
  const known = new Set(storedDrafts().map(({ draft }) => JSON.stringify(draft)))
  const missing = drafts.map(fromStored).filter((draft) => !known.has(JSON.stringify(draft)))
  return missing.map((draft) => writeDraft(randomId(), draft)).every(Boolean)
}

const opened = (id: string): DraftState => ({
  id,
  draft: storedDraft(id) ?? emptyDraft,
  undoable: [],
  redoable: [],
  isUnsaved: false,
})

export const draftStore = createStore<DraftState>()(() =>
  opened(tabStorage.getItem(currentKey) ?? hostStorage.getItem(currentKey) ?? randomId()),
)

export const useDraftStore = <T>(select: (state: DraftState) => T): T => useStore(draftStore, select)

const followed = new Set<string>()

/** Takes over what another tab changes in the open draft, so that neither tab overwrites the other's work. */
function followOtherTabs(id: string): void {
  if (followed.has(id)) return
  followed.add(id)
  hostStorage.onOtherTab(draftPrefix + id, () => {
    const [state, draft] = [draftStore.getState(), storedDraft(id)]
    if (state.id === id && draft)
      draftStore.setState({ draft, undoable: [...state.undoable, state.draft], redoable: [] })
  })
}
followOtherTabs(draftStore.getState().id)

function remember(id: string): void {
  tabStorage.setItem(currentKey, id)
  hostStorage.setItem(currentKey, id)
}

function store(state: Pick<DraftState, "draft" | "undoable" | "redoable">): void {
  const { id } = draftStore.getState()
  remember(id)
  draftStore.setState({ ...state, isUnsaved: !writeDraft(id, state.draft) })
}

let lastGesture: string | undefined

/** Consecutive changes with the same `gesture`, such as the keystrokes in one field, are undone together. */
export function changeDraft(change: Partial<DraftFiles>, gesture?: string): void {
  const { draft, undoable } = draftStore.getState()
  const next = { ...draft, ...change }
  if (JSON.stringify(next) === JSON.stringify(draft)) return
  const continues = gesture !== undefined && gesture === lastGesture
  lastGesture = gesture
  store({ draft: next, undoable: continues ? undoable : [...undoable.slice(-undoableMax), draft], redoable: [] })
}

/** Completes the last change, so that both are undone together. */
export function amendDraft(draft: DraftFiles): void {
  const { undoable, redoable } = draftStore.getState()
  store({ draft, undoable, redoable })
}

export const endGesture = (): void => (lastGesture = undefined)

export function undo(): void {
  const { draft, undoable, redoable } = draftStore.getState()
  const previous = undoable.at(-1)
  endGesture()
  if (previous) store({ draft: previous, undoable: undoable.slice(0, -1), redoable: [...redoable, draft] })
}

export function redo(): void {
  const { draft, undoable, redoable } = draftStore.getState()
  const next = redoable.at(-1)
  endGesture()
  if (next) store({ draft: next, undoable: [...undoable, draft], redoable: redoable.slice(0, -1) })
}

export function openDraft(id: string): void {
  endGesture()
  remember(id)
  followOtherTabs(id)
  draftStore.setState(opened(id))
}

/** Begins another draft. The open one stays stored. */
export function newDraft(draft: DraftFiles = emptyDraft): void {
  openDraft(randomId())
  if (draft !== emptyDraft) store({ draft, undoable: [], redoable: [] })
}

export function deleteDraft(): void {
  hostStorage.removeItem(draftPrefix + draftStore.getState().id)
  openDraft(storedDrafts()[0]?.id ?? randomId())
}

import { isObject } from "../../../core/base/json.ts"
import { storage, tabStorage } from "../../platform/storage.ts"
import { isCopy, scratchPath, withCopy } from "./files/copies.ts"
import { isEdited, mergeTabs, parseTabs, type FileTab } from "./files/tab.ts"
import { sandboxActivity } from "../../cluster/saving/cluster-store.ts"

/** The editor's texts. */
export interface EditorText {
  readonly scratch: string
  readonly tabs: readonly FileTab[]
}

const scratchKey = "draft"
const tabsKey = "editor-tabs"
const ownKey = "editor"
const activeKey = "editor-active"

const keyIn = (activity: string, key: string): string => (activity === sandboxActivity ? key : `${key}/${activity}`)

/** The activities other than the sandbox that have stored a text. */
export const storedActivities = (): readonly string[] =>
  [scratchKey, tabsKey].flatMap((key) => storage.keys(`${key}/`).map((each) => each.slice(key.length + 1)))

/** Whether the value can be read back, which is also true of the in-memory fallback for blocked storage. */
export const storeText = (key: string, value: string): boolean =>
  storage.setItem(key, value) || storage.getItem(key) === value

/**
 * Stores an activity's texts. All browser tabs share one stored scratch text and one list of files, so a text of another
 * tab that is about to be overwritten becomes a copy. Each tab also remembers its own scratch text for a reload.
 */
export class StoredText {
  /** The texts that this page starts with. */
  readonly initial: EditorText
  /** This page's texts as of its last successful save. */
  #saved: EditorText
  readonly #scratchKey: string
  readonly #tabsKey: string
  readonly #ownKey: string
  readonly #activeKey: string

  constructor(activity: string, defaultScratch: string) {
    this.#scratchKey = keyIn(activity, scratchKey)
    this.#tabsKey = keyIn(activity, tabsKey)
    this.#ownKey = keyIn(activity, ownKey)
    this.#activeKey = keyIn(activity, activeKey)
    const own = tabStorage.getJson(this.#ownKey)
    const { scratch, savedScratch, unsavedTabs } = isObject(own) ? own : {}
    const text = typeof scratch === "string" ? scratch : (storage.getItem(this.#scratchKey) ?? defaultScratch)
    const tabs = parseTabs(storage.getItem(this.#tabsKey)).filter((tab) => !(isCopy(tab) && tab.text === text))
    this.initial = { scratch: text, tabs: typeof unsavedTabs === "string" ? parseTabs(unsavedTabs) : tabs }
    this.#saved = { scratch: typeof savedScratch === "string" ? savedScratch : text, tabs }
  }

  /** The file whose tab this page starts on; undefined for the scratch tab. */
  initialPath(): string | undefined {
    const active = tabStorage.getItem(this.#activeKey) ?? storage.getItem(this.#activeKey)
    return this.initial.tabs.find(({ path }) => path === active)?.path
  }

  /** Remembers the active tab, for a reload of this page and for the next visit. */
  savePath(path: string | undefined): void {
    for (const each of [tabStorage, storage]) each.setItem(this.#activeKey, path ?? "")
  }

  /** Lets this tab start from the shared texts, as a new tab does. */
  forgetOwnText(): void {
    for (const key of [this.#ownKey, this.#activeKey]) tabStorage.removeItem(key)
  }

  /** Stores what this page has changed. Returns false if that failed; the next call then tries again. */
  save({ scratch, tabs }: EditorText): boolean {
    const isScratchChanged = scratch !== this.#saved.scratch
    if (!isScratchChanged && JSON.stringify(tabs) === JSON.stringify(this.#saved.tabs)) return true
    const storedTabs = parseTabs(storage.getItem(this.#tabsKey))
    const merged = mergeTexts({ scratch: storage.getItem(this.#scratchKey) ?? "", tabs: storedTabs }, this.#saved, {
      scratch,
      tabs,
    })
    const tabsText = JSON.stringify(merged)
    // Copies come first, because the scratch text must not replace one that could not be kept.
    const areTabsSaved = tabsText === JSON.stringify(storedTabs) || storeText(this.#tabsKey, tabsText)
    const isSaved = areTabsSaved && (!isScratchChanged || storeText(this.#scratchKey, scratch))
    this.#saved = { scratch: isSaved ? scratch : this.#saved.scratch, tabs: areTabsSaved ? tabs : this.#saved.tabs }
    const own = {
      scratch,
      ...(!isSaved && { savedScratch: this.#saved.scratch }),
      ...(!areTabsSaved && { unsavedTabs: JSON.stringify(tabs) }),
    }
    // An outdated entry would hide the newer text in localStorage.
    if (!tabStorage.setItem(this.#ownKey, JSON.stringify(own))) tabStorage.removeItem(this.#ownKey)
    return isSaved
  }

  /** These texts, and as further tabs those that only other browser tabs have stored. */
  withOtherTabs(current: EditorText): EditorText {
    const stored = { scratch: storage.getItem(this.#scratchKey) ?? "", tabs: parseTabs(storage.getItem(this.#tabsKey)) }
    const tabs = mergeTexts(stored, this.#saved, current)
    const isOwn = stored.scratch === current.scratch || stored.scratch === this.#saved.scratch
    return { scratch: current.scratch, tabs: isOwn ? tabs : withCopy(tabs, scratchPath, stored.scratch) }
  }
}

/** The file tabs to store after this page went from `saved` to `current`, with copies of what that overwrites. */
function mergeTexts(stored: EditorText, saved: EditorText, current: EditorText): readonly FileTab[] {
  const merged = mergeTabs(stored.tabs, saved.tabs, current.tabs)
  const textOf = (tabs: readonly FileTab[], path: string): string | undefined =>
    tabs.find((tab) => tab.path === path)?.text
  const edits = [
    { path: scratchPath, theirs: stored.scratch, before: saved.scratch, ours: current.scratch },
    ...stored.tabs.filter(isEdited).map(({ path, text }) => ({
      path,
      theirs: text,
      before: textOf(saved.tabs, path),
      ours: textOf(merged, path) === textOf(current.tabs, path) ? textOf(merged, path) : textOf(saved.tabs, path),
    })),
  ].filter(({ before, ours }) => ours !== undefined && ours !== before)
  // A copy of this page's own earlier text is obsolete, so two tabs that take turns leave one copy, not one per turn.
  const isObsolete = (tab: FileTab): boolean =>
    isCopy(tab) && textOf(current.tabs, tab.path) === undefined && edits.some(({ before }) => before === tab.text)
  return edits
    .filter(({ theirs, before, ours }) => theirs !== before && theirs !== ours)
    .reduce<readonly FileTab[]>(
      (tabs, { path, theirs }) => withCopy(tabs, path, theirs),
      merged.filter((tab) => !isObsolete(tab)),
    )
}

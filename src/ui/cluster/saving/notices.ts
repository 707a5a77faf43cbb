import { createStore } from "zustand/vanilla"
import { storage } from "../../platform/storage.ts"

/**
 * A one-time notice about saving, opening or sharing. `say` names its text under `share>notice` in the message
 * catalogue, and `values` fills in that text. For example, "memory" means that clusters are kept only in memory,
 * "another_…" that another engine version made the recording, and "stoodStill" that the engine hung.
 */
export interface Notice {
  readonly say:
    | "unreadable"
    | "damagedLink"
    | "memory"
    | "linked"
    | `another_${"same" | "differs" | "unknown"}`
    | "sameOutcomes"
    | "sameOutcomesLater"
    | "full"
    | "progressUnsaved"
    | "editorUnsaved"
    | "importUnsaved"
    | "evictable"
    | "restored"
    | "partlyRestored"
    | "restoredUnsaved"
    | "restoredOtherName"
    | "backupOfOtherCourse"
    | "backupUnreadable"
    | "lessonClusterMissing"
    | "runMissing"
    | "sandboxBusy"
    | "needsNewer"
    | "unopened"
    | "stalled"
    | "restarted"
    | "stoodStill"
  readonly values: Readonly<Record<string, string>>
  /** The ID of the cluster that the notice offers to return to. */
  readonly back?: string
  /** The ID of the lesson that the notice offers to start again. */
  readonly restart?: string
  /** The ID of the cluster that the notice offers to take over from another tab. */
  readonly takeOver?: string
}

export const shownNotice = createStore<Notice | undefined>()(() => undefined)

export const showNotice = (notice: Notice): void => shownNotice.setState(notice, true)

export const dismissNotice = (): void => shownNotice.setState(undefined, true)

/** Dismisses a notice that is no longer true, if it is the one shown. */
export function withdrawNotice(say: Notice["say"]): void {
  if (shownNotice.getState()?.say === say) dismissNotice()
}

/** Shows a notice once in this browser, and never over another. `key` remembers that. */
export function showNoticeOnce(say: Notice["say"], key: string): void {
  if (shownNotice.getState() || storage.getItem(key) !== null) return
  storage.setItem(key, "yes")
  showNotice({ say, values: {} })
}

const lossWarnings: ReadonlySet<Notice["say"] | undefined> = new Set([
  "needsNewer",
  "unopened",
  "evictable",
  "full",
  "memory",
  "editorUnsaved",
  "importUnsaved",
  "progressUnsaved",
  "restoredUnsaved",
] as const)

/** When the user moves on, only a warning that work may be lost stays. */
export function dismissUnlessWarning(): void {
  if (!lossWarnings.has(shownNotice.getState()?.say)) dismissNotice()
}

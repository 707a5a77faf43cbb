import { createStore } from "zustand/vanilla"
import { useStore } from "zustand"
import type { Micros } from "../../core/base/time.ts"
import { sandboxActivity, type SavedCluster } from "./cluster-store.ts"
import type { Delays } from "../../worker/protocol/time.ts"

/**
 * A one-time notice about saving, opening or sharing. `say` names its text under `share>notice` in the message
 * catalogue, and `values` fills in that text. For example, "memory" means that clusters are kept only in memory,
 * "another_…" that another engine version made the recording, and "stoodStill" that the engine hung.
 */
export interface Notice {
  readonly say:
    | "unreadable"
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
    | "damaged"
    | "restarted"
    | "stoodStill"
  readonly values: Readonly<Record<string, string>>
  /** The ID of the cluster that the notice offers to return to. */
  readonly back?: string
}

interface SavedClustersState {
  /** The ID of the open cluster. */
  readonly id: string
  /** The activity that the open cluster belongs to. */
  readonly activity: string
  readonly clusters: readonly SavedCluster[]
  readonly notice: Notice | undefined
  /** Whether the browser has refused persistent storage. */
  readonly isEvictable: boolean
  /** While a saved cluster is being replayed, the simulated time that the replay must reach. */
  readonly until: Micros | undefined
  /** How the times of the cluster that was last opened have moved, if they have. */
  readonly delays?: Delays | undefined
  /** Whether a lesson, drill or exam is waiting for its cluster to boot. */
  readonly isAwaitingStart: boolean
  /** Whether the user has acted on a cluster that is shown before the engine has opened it. */
  readonly isAwaitingEngine: boolean
  /** Whether the cluster of a link is about to replace the open one. */
  readonly isOpeningLink: boolean
  /** The ID of the cluster that is about to replace the open one. */
  readonly openingId: string | undefined
  /** The requested share link, or why there is none. */
  readonly shared: { readonly link?: string; readonly refused?: string } | undefined
  readonly shareOpen: boolean
}

export const savedClusters = createStore<SavedClustersState>()(() => ({
  id: "",
  activity: sandboxActivity,
  clusters: [],
  notice: undefined,
  isEvictable: false,
  until: undefined,
  isAwaitingStart: false,
  isAwaitingEngine: false,
  isOpeningLink: false,
  openingId: undefined,
  shared: undefined,
  shareOpen: false,
}))

export const useSavedClusters = <T>(select: (state: SavedClustersState) => T): T => useStore(savedClusters, select)

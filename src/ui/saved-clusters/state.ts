import { createStore } from "zustand/vanilla"
import { useStore } from "zustand"
import type { Micros } from "../../base/time.ts"
import type { SavedCluster } from "./cluster-store.ts"

/** A one-time notice about saving, opening or sharing. */
export interface Notice {
  readonly say:
    | "unreadable"
    | "memory"
    | "linked"
    | `another_${"same" | "differs" | "unknown"}`
    | "sameOutcomes"
    | "full"
    | "progressUnsaved"
    | "editorUnsaved"
    | "evictable"
    | "restored"
    | "partlyRestored"
    | "restoredUnsaved"
    | "backupUnreadable"
    | "lessonClusterMissing"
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
  readonly clusters: readonly SavedCluster[]
  readonly notice: Notice | undefined
  /** Whether the browser has refused persistent storage. */
  readonly isEvictable: boolean
  /** The target time, while a saved world is being replayed. */
  readonly until: Micros | undefined
  /** Whether a lesson, drill or exam is waiting for its cluster to boot. */
  readonly isAwaitingStart: boolean
  /** The requested share link, or why there is none. */
  readonly shared: { readonly link?: string; readonly refused?: string } | undefined
  readonly shareOpen: boolean
}

export const savedClusters = createStore<SavedClustersState>()(() => ({
  id: "",
  clusters: [],
  notice: undefined,
  isEvictable: false,
  until: undefined,
  isAwaitingStart: false,
  shared: undefined,
  shareOpen: false,
}))

export const useSavedClusters = <T>(select: (state: SavedClustersState) => T): T => useStore(savedClusters, select)

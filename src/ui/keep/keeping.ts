import { createStore } from "zustand/vanilla"
import { useStore } from "zustand"
import type { Micros } from "../../base/time.ts"
import type { Kept } from "./shelf.ts"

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
    | "lessonClusterMissing"
    | "damaged"
    | "restarted"
    | "stoodStill"
  readonly values: Readonly<Record<string, string>>
  /** The ID of the cluster that the notice offers to return to. */
  readonly back?: string
}

interface Keeping {
  /** The ID of the open cluster. */
  readonly id: string
  readonly kept: readonly Kept[]
  readonly notice: Notice | undefined
  /** The target time, while a saved world is being replayed. */
  readonly until: Micros | undefined
  /** The requested share link, or why there is none. */
  readonly shared: { readonly link?: string; readonly refused?: string } | undefined
  readonly shareOpen: boolean
}

export const keeping = createStore<Keeping>()(() => ({
  id: "",
  kept: [],
  notice: undefined,
  until: undefined,
  shared: undefined,
  shareOpen: false,
}))

export const useKeeping = <T>(select: (state: Keeping) => T): T => useStore(keeping, select)

import type { CsiSource } from "../../../core/api/rules/csi.ts"
import type { CsiCall } from "../../../machine/containers/csi.ts"
import { Table } from "../../../core/base/table.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { Informer } from "../../client/informer.ts"
import type { EventId } from "../../../core/sim/types.ts"

/**
 * The watches of the objects that this node's Pods reference, such as ConfigMaps and Secrets. Each object has its own
 * watch for as long as a Pod needs it, because a node is not authorized to read any others. Upstream:
 * pkg/kubelet/util/manager, the watch-based manager.
 */
export interface ObjectWatches {
  /** One informer per object, keyed by "plural/namespace/name". */
  readonly informers: Record<string, Informer>
  /**
   * The Pod syncs that wait for one of these watches. Maps the ID of each sync's generator flow (see `core/sim/flows.ts`) to
   * the event that caused the sync.
   */
  readonly waiting: Table<number, EventId>
}

export const newObjectWatches = (): ObjectWatches => ({ informers: {}, waiting: new Table() })

/** A service account's token for one Pod and audience. Frozen. */
export interface Token {
  readonly text: string
  /** When the kubelet renews it: at 80% of its lifetime, or after a day. */
  readonly renewAt: Micros
}

/** One Pod's use of a CSI volume on this node. Frozen. */
export interface CsiUse {
  readonly uid: string
  readonly csi: CsiSource
  /** The names of the PersistentVolume and its claim. */
  readonly volume: string
  readonly claim: string
  readonly attaches: boolean
  readonly isPublished: boolean
}

export interface VolumeManager {
  /** The CSI volumes that Pods need, keyed by "POD UID/VOLUME". */
  readonly uses: Table<string, CsiUse>
  /**
   * `calls` has the calls to CSI node plugins that are in flight, and `errors` the mount errors that are not reported
   * yet. Both are keyed by the volume's staging path.
   */
  readonly calls: Table<string, CsiCall>
  readonly errors: Table<string, string>
  /** The drivers that the CSINode object lists; undefined after a failed write. */
  reportedDrivers: string | undefined
}

export const newVolumeManager = (): VolumeManager => ({
  uses: new Table(),
  calls: new Table(),
  errors: new Table(),
  reportedDrivers: "",
})

/**
 * Why a volume is not mounted. `message` is the text of a FailedMount Event, and is absent while an attach or a mount
 * is in progress.
 */
export interface MountFailure {
  readonly message?: string
}

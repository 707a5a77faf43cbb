import type { CsiSource } from "../../api/rules/csi.ts"
import type { CsiCall } from "../../containers/csi.ts"
import { Table } from "../../base/table.ts"
import type { Micros } from "../../base/time.ts"
import type { Informer } from "../../client/informer.ts"
import type { EventId } from "../../sim/types.ts"

/**
 * The ConfigMaps and Secrets that this node's Pods reference. Each has its own watch for as long as a Pod needs it,
 * because a node may not read any others. Upstream: pkg/kubelet/util/manager, the watch-based manager.
 */
export interface ObjectWatches {
  /** By "plural/namespace/name". */
  readonly informers: Record<string, Informer>
  /** The sync flows that wait for one of these watches, with the cause of each sync. */
  readonly waiting: Table<number, EventId>
}

export const newObjectWatches = (): ObjectWatches => ({ informers: {}, waiting: new Table() })

/** A service account's token for one Pod and audience. Frozen. */
export interface Token {
  readonly text: string
  /** When the kubelet renews it: at 80% of its lifetime, or after a day. */
  readonly renewAt: Micros
}

/** A CSI volume that a Pod of this node needs. Frozen. */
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
  /** False under `Setup.firstRelease`, which has no CSI storage. */
  readonly isEnabled: boolean
  /** By "POD UID/VOLUME". */
  readonly uses: Table<string, CsiUse>
  /** By staging path: the call to a node plugin that is under way, and a mount error that is not reported yet. */
  readonly calls: Table<string, CsiCall>
  readonly errors: Table<string, string>
  /** The drivers that the CSINode object lists; undefined after a failed write. */
  reportedDrivers: string | undefined
}

export const newVolumeManager = (isEnabled: boolean): VolumeManager => ({
  isEnabled,
  uses: new Table(),
  calls: new Table(),
  errors: new Table(),
  reportedDrivers: "",
})

/** Why a volume is not mounted: the text of a FailedMount Event, or none while an attach or a mount is under way. */
export interface MountFailure {
  readonly message?: string
}

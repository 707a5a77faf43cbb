// The Node service of the Container Storage Interface: local calls from the kubelet to a driver's node plugin.
import type { NodeDriver } from "../../core/api/rules/csi.ts"
import type { LocalRequest, LocalNotification } from "../net/local.ts"

/** Plugins register by creating a socket here. The entry is what the kubelet would get from NodeGetInfo. */
export const pluginRegistry = "/var/lib/kubelet/plugins_registry"
export const registrationOf = (driver: string): string => `${pluginRegistry}/${driver}-reg.sock`
export type Registration = NodeDriver

/** The binding on which a driver receives calls. */
export const socketOf = (driver: string): string => `/var/lib/kubelet/plugins/${driver}/csi.sock`

export interface RegistryChanged extends LocalNotification {
  readonly type: "csi/registry changed"
}

export interface CsiCall extends LocalRequest {
  readonly type: "csi/NodeStageVolume" | "csi/NodeUnstageVolume" | "csi/NodeExpandVolume"
  readonly driver: string
  readonly volumeHandle: string
  readonly stagingPath: string
}

export interface CsiAnswer {
  readonly type: "csi/answer"
  readonly tag: string
  readonly error?: string
}

declare module "../../core/sim/types.ts" {
  interface Messages {
    csi: CsiCall | CsiAnswer | RegistryChanged
  }
}

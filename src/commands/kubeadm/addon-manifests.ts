import type { JsonObject } from "../../core/base/json.ts"
import type { Release } from "../../core/base/release.ts"

export type AddonName = "CoreDNS" | "kube-proxy"

export interface AddonSettings {
  readonly release: Release
  readonly endpoint: string
  readonly podSubnet: string
  readonly serviceSubnet: string
}

/** The add-ons' manifests are defined with the cluster, which passes them in. */
export interface Addons {
  readonly objects: (name: AddonName, settings: AddonSettings) => readonly JsonObject[]
  readonly image: (name: AddonName, release: Release) => string
}

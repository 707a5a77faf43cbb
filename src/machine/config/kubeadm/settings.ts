// The inputs of kubeadm's phases. Each phase is a pure function that returns the files to write.
import { addressAt, formatAddress, parseCidr } from "../../../core/base/cidr.ts"
import type { JsonObject } from "../../../core/base/json.ts"

/** File contents by absolute path. */
export type Files = Readonly<Record<string, string>>

export type Component = "etcd" | "kube-apiserver" | "kube-controller-manager" | "kube-scheduler"

/** The part of kubeadm's ClusterConfiguration that ends up in files. */
export interface ClusterSettings {
  /** `controlPlaneEndpoint`, or the first API server's address, without the port. */
  readonly endpoint: string
  readonly version: string
  readonly etcdTag: string
  /** Empty if the controller manager is not to allocate Pod CIDRs. */
  readonly podSubnet: string
  readonly serviceSubnet: string
  /** More names for the API server's certificate. */
  readonly certSANs?: readonly string[]
  /** The client URLs of an external etcd. */
  readonly externalEtcd?: readonly string[]
  /** Flags that are added to the defaults, or replace them. */
  readonly extraArgs?: Readonly<Partial<Record<Component, Readonly<Record<string, string>>>>>
  /** Entries for the `env` of a component's container. */
  readonly extraEnvs?: Readonly<Partial<Record<Component, readonly JsonObject[]>>>
  /** Volumes that are added to the defaults, or replace those of the same name. */
  readonly extraVolumes?: Readonly<Partial<Record<Component, readonly ExtraVolume[]>>>
}

export interface ExtraVolume extends JsonObject {
  readonly name: string
  readonly hostPath: string
  readonly mountPath: string
  readonly readOnly?: boolean
  readonly pathType?: string
}

export interface NodeSettings {
  readonly name: string
  readonly address: string
}

export const kubernetesDirectory = "/etc/kubernetes"
export const pkiDirectory = `${kubernetesDirectory}/pki`
export const apiServerPort = 6443
export const clusterDomain = "cluster.local"

export const defaultSettings = {
  version: "v1.36.3",
  etcdTag: "3.6.8-0",
  podSubnet: "",
  serviceSubnet: "10.96.0.0/12",
} as const

/** An address of the Service range: the first is the API's, the tenth is the DNS server's. */
export function serviceAddress({ serviceSubnet }: Pick<ClusterSettings, "serviceSubnet">, index: 1 | 10): string {
  const cidr = parseCidr(serviceSubnet)
  return cidr ? formatAddress(addressAt(cidr, index)) : ""
}

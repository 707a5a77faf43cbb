import type { JsonObject } from "../../../core/base/json.ts"
import { coredns, corednsImage } from "./coredns.ts"
import { kubeProxy, kubeProxyImage } from "./kube-proxy.ts"
import { kindnet, kindnetImage } from "./kindnet.ts"

/**
 * The add-ons that clusters of every profile start with, in creation order. `endpoint` is the API server's address, and
 * `clusterCidr` is the Pod CIDR.
 */
export const addonsFor = (endpoint: string, clusterCidr: string): readonly JsonObject[] => [
  ...kubeProxy(endpoint, clusterCidr),
  ...kindnet(endpoint),
  ...coredns(),
]

/** The images of the add-ons. Every node has them on its disk before it starts. */
export const addonImages: readonly string[] = [kubeProxyImage, kindnetImage, corednsImage]

/** The process names of the add-ons on their machines. */
export const addonProcesses: readonly string[] = [
  "cluster-autoscaler",
  "coredns",
  "prometheus",
  "alertmanager",
  "kube-state-metrics",
  "flanneld",
  "kindnetd",
  "kube-proxy",
  "csi-controller",
  "csi-node",
  "local-path-provisioner",
  "metallb-controller",
  "cert-manager",
]

import type { JsonObject } from "../../base/json.ts"
import { coredns, corednsImage } from "./coredns.ts"
import { kubeProxy, kubeProxyImage } from "./kube-proxy.ts"
import { kindnet, kindnetImage } from "./kindnet.ts"

/** The add-ons of the first cluster profile, in creation order; new ones go into `profiles.ts`. `endpoint` is the API server's address, and `clusterCidr` is the Pod CIDR. */
export const addonsFor = (endpoint: string, clusterCidr: string): readonly JsonObject[] => [
  ...kubeProxy(endpoint, clusterCidr),
  ...kindnet(endpoint),
  ...coredns(),
]

/** The images of the add-ons. They are pulled onto every machine before it starts. */
export const addonImages: readonly string[] = [kubeProxyImage, kindnetImage, corednsImage]

/** The process names of the add-ons on their machines. */
export const addonProcesses: readonly string[] = [
  "cluster-autoscaler",
  "coredns",
  "kindnetd",
  "kube-proxy",
  "csi-controller",
  "csi-node",
]

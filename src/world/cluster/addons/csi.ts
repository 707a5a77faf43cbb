import { core, read, recordEvents, rule } from "../../../core/api/rbac/bootstrap/rule.ts"
import { diskDriver, fileDriver } from "../../../core/api/rules/csi.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { account, boundRole } from "./rbac.ts"

export const csiImage = "orrery.dev/csi-driver:1"

const storage = "storage.k8s.io"
const apiVersion = `${storage}/v1`
const namespace = "kube-system"

/** The cloud's CSI drivers and their StorageClasses. `endpoint` is the address of the API server. */
export const csiAddon = (endpoint: string): readonly JsonObject[] => [
  ...boundRole("csi-controller", account("csi-controller"), [
    rule([...read, "create", "delete", "patch"], core, ["persistentvolumes"]),
    rule([...read, "patch"], core, ["persistentvolumeclaims"]),
    rule(["patch"], core, ["persistentvolumeclaims/status"]),
    rule(read, core, ["nodes"]),
    rule(read, storage, ["csinodes", "storageclasses"]),
    rule([...read, "patch"], storage, ["volumeattachments"]),
    rule(["patch"], storage, ["volumeattachments/status"]),
    recordEvents,
  ]),
  { apiVersion, kind: "CSIDriver", metadata: { name: diskDriver }, spec: { fsGroupPolicy: "File" } },
  { apiVersion, kind: "CSIDriver", metadata: { name: fileDriver }, spec: { attachRequired: false } },
  {
    apiVersion,
    kind: "StorageClass",
    metadata: { name: "standard", annotations: { "storageclass.kubernetes.io/is-default-class": "true" } },
    provisioner: diskDriver,
    volumeBindingMode: "WaitForFirstConsumer",
    allowVolumeExpansion: true,
  },
  {
    apiVersion,
    kind: "StorageClass",
    metadata: { name: "shared" },
    provisioner: fileDriver,
    allowVolumeExpansion: true,
  },
  { apiVersion: "v1", kind: "ServiceAccount", metadata: { name: "csi-controller", namespace } },
  workload("DaemonSet", "csi-node", {}, [], {
    priorityClassName: "system-node-critical",
    automountServiceAccountToken: false,
    tolerations: [{ operator: "Exists" }],
  }),
  // The controller has no leader election, so it must never have two replicas.
  workload("Deployment", "csi-controller", { replicas: 1, strategy: { type: "Recreate" } }, [`--master=${endpoint}`], {
    priorityClassName: "system-cluster-critical",
    serviceAccountName: "csi-controller",
    nodeSelector: { "node-role.kubernetes.io/control-plane": "" },
    tolerations: [{ key: "node-role.kubernetes.io/control-plane", effect: "NoSchedule" }],
  }),
]

function workload(kind: string, name: string, spec: JsonObject, flags: readonly string[], pod: JsonObject): JsonObject {
  const labels = { app: name }
  // Without requests the scheduler would score each of these Pods as 100m and 200Mi.
  const resources = { requests: { cpu: "10m", memory: "20Mi" } }
  const containers = [{ name, image: csiImage, command: [`/${name}`, ...flags], resources }]
  return {
    apiVersion: "apps/v1",
    kind,
    metadata: { name, namespace, labels },
    spec: {
      ...spec,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { ...pod, hostNetwork: true, containers } },
    },
  }
}

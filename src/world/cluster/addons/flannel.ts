import { core, read, rule } from "../../../core/api/rbac/bootstrap/rule.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { account, boundRole } from "./rbac.ts"

const agentImage = "ghcr.io/flannel-io/flannel:v0.28.9"
const pluginImage = "ghcr.io/flannel-io/flannel-cni-plugin:v1.9.1-flannel3"
export const flannelImageNames: readonly string[] = [agentImage, pluginImage]

const namespace = "kube-flannel"
const labels = { app: "flannel" }

const fileOf = (value: JsonObject): string => `${JSON.stringify(value, null, 2)}\n`
const fromField = (name: string, fieldPath: string): JsonObject => ({ name, valueFrom: { fieldRef: { fieldPath } } })
const configMount = { name: "config", mountPath: "/etc/kube-flannel" }

const cniConfig: JsonObject = {
  name: "cbr0",
  cniVersion: "0.3.1",
  plugins: [
    { type: "flannel", delegate: { hairpinMode: true, isDefaultGateway: true } },
    { type: "portmap", capabilities: { portMappings: true } },
  ],
}

const podSpec: JsonObject = {
  hostNetwork: true,
  priorityClassName: "system-node-critical",
  tolerations: [{ operator: "Exists" }],
  serviceAccountName: "flannel",
  initContainers: [
    {
      name: "install-cni-plugin",
      image: pluginImage,
      command: ["cp", "/flannel", "/opt/cni/bin/flannel"],
      volumeMounts: [{ name: "cni-bin", mountPath: "/opt/cni/bin" }],
    },
    {
      name: "install-cni",
      image: agentImage,
      command: ["cp", "/etc/kube-flannel/cni-conf.json", "/etc/cni/net.d/10-flannel.conflist"],
      volumeMounts: [{ name: "cni-config", mountPath: "/etc/cni/net.d" }, configMount],
    },
  ],
  containers: [
    {
      name: "kube-flannel",
      image: agentImage,
      args: ["--ip-masq", "--kube-subnet-mgr"],
      env: [fromField("POD_NAME", "metadata.name"), fromField("POD_NAMESPACE", "metadata.namespace")],
      resources: { requests: { cpu: "100m", memory: "50Mi" } },
      securityContext: { capabilities: { add: ["NET_ADMIN", "NET_RAW"] } },
      volumeMounts: [{ name: "run", mountPath: "/run/flannel" }, configMount],
    },
  ],
  volumes: [
    { name: "run", hostPath: { path: "/run/flannel" } },
    { name: "cni-bin", hostPath: { path: "/opt/cni/bin" } },
    { name: "cni-config", hostPath: { path: "/etc/cni/net.d" } },
    { name: "config", configMap: { name: "kube-flannel-cfg" } },
  ],
}

/** Flannel with the VXLAN backend. The objects have the names that its published manifest gives them. */
export const flannel = (clusterCidr: string): readonly JsonObject[] => [
  {
    apiVersion: "v1",
    kind: "Namespace",
    metadata: { name: namespace, labels: { "pod-security.kubernetes.io/enforce": "privileged" } },
  },
  { apiVersion: "v1", kind: "ServiceAccount", metadata: { name: "flannel", namespace } },
  ...boundRole("flannel", account("flannel", namespace), [
    rule(["get"], core, ["pods"]),
    rule(read, core, ["nodes"]),
    rule(["patch"], core, ["nodes/status"]),
  ]),
  {
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: { name: "kube-flannel-cfg", namespace, labels },
    data: {
      "cni-conf.json": fileOf(cniConfig),
      "net-conf.json": fileOf({ Network: clusterCidr, Backend: { Type: "vxlan" } }),
    },
  },
  {
    apiVersion: "apps/v1",
    kind: "DaemonSet",
    metadata: { name: "kube-flannel-ds", namespace, labels },
    spec: { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: podSpec } },
  },
]

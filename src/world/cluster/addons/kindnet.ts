import type { JsonObject } from "../../../core/base/json.ts"

export const kindnetImage = "docker.io/kindest/kindnetd:v20260131"

/**
 * The manifests of kindnet, the Pod network add-on of kind: a DaemonSet that runs on every node and tolerates all
 * taints.
 */
export const kindnet = (endpoint: string): readonly JsonObject[] => [
  { apiVersion: "v1", kind: "ServiceAccount", metadata: { name: "kindnet", namespace: "kube-system" } },
  {
    apiVersion: "apps/v1",
    kind: "DaemonSet",
    metadata: {
      name: "kindnet",
      namespace: "kube-system",
      labels: { tier: "node", app: "kindnet", "k8s-app": "kindnet" },
    },
    spec: {
      selector: { matchLabels: { app: "kindnet" } },
      template: {
        metadata: { labels: { tier: "node", app: "kindnet", "k8s-app": "kindnet" } },
        spec: {
          hostNetwork: true,
          nodeSelector: { "kubernetes.io/os": "linux" },
          tolerations: [{ operator: "Exists" }],
          serviceAccountName: "kindnet",
          containers: [
            {
              name: "kindnet-cni",
              image: kindnetImage,
              env: [{ name: "CONTROL_PLANE_ENDPOINT", value: `${endpoint}:6443` }],
              resources: { requests: { cpu: "100m", memory: "50Mi" }, limits: { cpu: "100m", memory: "50Mi" } },
            },
          ],
        },
      },
    },
  },
]

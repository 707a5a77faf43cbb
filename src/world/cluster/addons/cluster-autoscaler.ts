import { core, read, recordEvents, rule } from "../../../core/api/rbac/bootstrap/rule.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { providerName } from "../../../kubernetes/cloud/api.ts"
import { boundRole } from "./rbac.ts"

const name = "cluster-autoscaler"
const namespace = "kube-system"
const controlPlaneRole = "node-role.kubernetes.io/control-plane"

/** The cluster autoscaler, on a control plane node so that it never depends on a node that it manages. */
export const clusterAutoscaler: readonly JsonObject[] = [
  ...boundRole(name, { kind: "ServiceAccount", name, namespace }, [
    rule(read, core, ["namespaces", "persistentvolumeclaims", "persistentvolumes", "pods"]),
    rule([...read, "patch", "update"], core, ["nodes"]),
    rule(["create"], core, ["pods/eviction"]),
    rule(read, "policy", ["poddisruptionbudgets"]),
    rule(read, "storage.k8s.io", ["storageclasses"]),
    rule(["create", "get", "update"], "coordination.k8s.io", ["leases"]),
    recordEvents,
  ]),
  { apiVersion: "v1", kind: "ServiceAccount", metadata: { name, namespace } },
  {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name, namespace, labels: { app: name } },
    spec: {
      replicas: 1,
      strategy: { type: "Recreate" },
      selector: { matchLabels: { app: name } },
      template: {
        metadata: { labels: { app: name } },
        spec: {
          hostNetwork: true,
          nodeSelector: { [controlPlaneRole]: "" },
          tolerations: [{ key: controlPlaneRole, effect: "NoSchedule" }],
          priorityClassName: "system-cluster-critical",
          serviceAccountName: name,
          containers: [
            {
              name,
              image: `registry.k8s.io/autoscaling/${name}:v1.36.0`,
              command: [
                name,
                `--cloud-provider=${providerName}`,
                "--leader-elect=false",
                "--scale-down-delay-after-add=10m",
                "--scale-down-unneeded-time=10m",
              ],
              resources: { requests: { cpu: "100m", memory: "100Mi" } },
            },
          ],
        },
      },
    },
  },
]

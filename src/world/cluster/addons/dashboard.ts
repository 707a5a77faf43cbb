import type { JsonObject } from "../../../core/base/json.ts"
import { dashboardPort } from "../../../kubernetes/addons/dashboard/port.ts"

const metadata = { name: "dashboard", namespace: "dashboard" }
const labels = { app: "dashboard" }

/** The dashboard. Its ServiceAccount has no role, and its Service has no address outside the cluster. */
export const dashboardAddon: readonly JsonObject[] = [
  { apiVersion: "v1", kind: "Namespace", metadata: { name: "dashboard" } },
  { apiVersion: "v1", kind: "ServiceAccount", metadata },
  {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { ...metadata, labels },
    spec: {
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: {
          serviceAccountName: "dashboard",
          containers: [
            {
              name: "dashboard",
              image: "orrery.dev/dashboard:1",
              ports: [{ containerPort: dashboardPort }],
              readinessProbe: { httpGet: { path: "/healthz", port: dashboardPort } },
              securityContext: {
                runAsNonRoot: true,
                allowPrivilegeEscalation: false,
                readOnlyRootFilesystem: true,
                capabilities: { drop: ["ALL"] },
                seccompProfile: { type: "RuntimeDefault" },
              },
            },
          ],
        },
      },
    },
  },
  {
    apiVersion: "v1",
    kind: "Service",
    metadata,
    spec: { selector: labels, ports: [{ port: 80, targetPort: dashboardPort }] },
  },
]

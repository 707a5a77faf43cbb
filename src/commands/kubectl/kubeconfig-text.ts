import { base64 } from "../../core/base/base64.ts"
import type { JsonObject } from "../../core/base/json.ts"

/** A kubeconfig with one cluster and a user who authenticates with a token. */
export function kubeconfigOf(server: string, token: string, authority?: string): JsonObject {
  const [cluster, user] = ["orrery", "kubernetes-admin"]
  const name = `${user}@${cluster}`
  return {
    apiVersion: "v1",
    kind: "Config",
    clusters: [
      {
        name: cluster,
        cluster: { ...(authority === undefined ? {} : { "certificate-authority-data": base64(authority) }), server },
      },
    ],
    users: [{ name: user, user: { token } }],
    contexts: [{ name, context: { cluster, user } }],
    "current-context": name,
  }
}

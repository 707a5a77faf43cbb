import { textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { print } from "../../../machine/command-kit/effects.ts"
import type { Command } from "../command.ts"
import { compiledIn } from "../discovery.ts"

/**
 * `kubectl cluster-info`: prints the addresses of the control plane and the cluster Services. The real kubectl colours
 * its output on a terminal; this one never does.
 */
export const clusterInfo: Command = {
  name: "cluster-info",
  flags: [],
  *run(call) {
    const { items } = yield* call.client.list(
      compiledIn("v1", "Service"),
      call.enforceNamespace ? call.namespace : "kube-system",
      { labelSelector: "kubernetes.io/cluster-service=true" },
    )
    const lines = (items as readonly unknown[] as readonly JsonObject[]).map((service) => {
      const labels = (service["metadata"] as JsonObject)["labels"] as JsonObject
      const [namespace, name] = [textAt(service, "metadata", "namespace"), textAt(service, "metadata", "name")]
      const ports =
        (service["spec"] as { readonly ports?: readonly { readonly name?: string; readonly port: number }[] }).ports ??
        []
      const [port] = ports
      // The URL goes through the API server's proxy. It includes the name of the Service's first port, or its number if
      // it is unnamed and there are several.
      const proxied =
        ports.length === 0 ? name : `${name}:${port?.name ?? (ports.length > 1 ? String(port?.port) : "")}`
      return `${textAt(labels, "kubernetes.io/name") || name} is running at ${call.client.server}/api/v1/namespaces/${namespace}/services/${proxied.replace(/:$/, "")}/proxy\n`
    })
    yield* print(
      `Kubernetes control plane is running at ${call.client.server}\n${lines.join("")}\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.\n`,
    )
  },
}

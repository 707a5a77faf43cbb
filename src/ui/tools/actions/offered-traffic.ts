import type { ResourceView } from "../../../worker/protocol/protocol.ts"
import { isSystemNamespace } from "../../cluster/engine/addon-namespaces.ts"

export const dnsService = "services/kube-system/kube-dns"

/** The requests are HTTP, which a database would not answer. */
const webPort = /^[\d.]+:(80|3000|5000|8\d{3})\b/
/** Matches the summary of a NodePort or LoadBalancer Service, which has a second port number. */
const nodePort = /^[\d.]+:\d+:\d+/

type Offered = Pick<ResourceView, "kind" | "namespace" | "name" | "summary" | "look">
interface Resources {
  get(key: string): unknown
  values(): Iterable<Offered>
}

/**
 * The suggested target for simulated user traffic: a user-created Service, preferably on a usual HTTP port, with
 * ready Pods and exposed outside the cluster, in that order. Undefined if there is none.
 */
export function offeredTarget(resources: Resources): string | undefined {
  const own = [...resources.values()].filter(
    ({ kind, namespace, name }) =>
      kind === "Service" && !isSystemNamespace(namespace) && !(namespace === "default" && name === "kubernetes"),
  )
  const rank = ({ look, summary }: Offered): number =>
    (webPort.test(summary) ? 4 : 0) + (look === "ready" ? 2 : 0) + (nodePort.test(summary) ? 1 : 0)
  const [chosen] = own.toSorted((a, b) => rank(b) - rank(a))
  return chosen && targetOf(resources, chosen)
}

/**
 * The host and port at which simulated users reach a Service. The host is its load balancer's address if it has one.
 * Otherwise it is the Service's name, or its cluster IP if the cluster has no DNS.
 */
export function targetOf(
  resources: Pick<Resources, "get">,
  { namespace, name, summary }: Omit<Offered, "look">,
): string {
  const [, address, port = "80"] = /^([\d.]+):(\d+)/.exec(summary) ?? []
  const external = /, external ([\d.]+)$/.exec(summary)?.[1]
  if (external !== undefined) return `${external}:${port}`
  const called =
    resources.get(dnsService) || address === undefined
      ? namespace === "default"
        ? name
        : `${name}.${namespace}`
      : address
  return port === "80" && called !== address ? called : `${called}:${port}`
}

/** Parses the target field, which may be an http:// URL, into a target and a path. */
export function parseTarget(written: string, path: string): { readonly target: string; readonly path: string } {
  const [, target, rest] = /^http:\/\/([^/]+)(\/.*)?$/i.exec(written) ?? []
  return target === undefined ? { target: written, path } : { target, path: rest && rest !== "/" ? rest : path }
}

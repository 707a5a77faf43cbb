import type { ResourceView } from "../../protocol/protocol.ts"

const dns = "services/kube-system/kube-dns"

type Offered = Pick<ResourceView, "kind" | "namespace" | "name" | "summary" | "look">
interface Resources {
  get(key: string): unknown
  values(): Iterable<Offered>
}

/** Whom requests are offered to: the first Service that somebody made and that has Pods, else the first; undefined where there is none. */
export function offeredTarget(resources: Resources): string | undefined {
  const own = [...resources.values()].filter(
    ({ kind, namespace, name }) =>
      kind === "Service" && namespace !== "kube-system" && !(namespace === "default" && name === "kubernetes"),
  )
  const chosen = own.find(({ look }) => look === "ready") ?? own[0]
  return chosen && targetOf(resources, chosen)
}

/** How users ask for a Service: by its load balancer's address or else its name; by its cluster IP where the cluster has no DNS. */
export function targetOf(
  resources: Pick<Resources, "get">,
  { namespace, name, summary }: Omit<Offered, "look">,
): string {
  const [, address, port = "80"] = /^([\d.]+):(\d+)/.exec(summary) ?? []
  const external = /, external ([\d.]+)$/.exec(summary)?.[1]
  if (external !== undefined) return `${external}:${port}`
  const called =
    resources.get(dns) || address === undefined ? (namespace === "default" ? name : `${name}.${namespace}`) : address
  return port === "80" && called !== address ? called : `${called}:${port}`
}

/** Address and port of a Service that somebody made and that has Pods; undefined where there is none. */
export function servedAddress(resources: {
  values(): Iterable<Pick<ResourceView, "kind" | "namespace" | "name" | "summary" | "look">>
}): string | undefined {
  for (const { kind, namespace, name, summary, look } of resources.values()) {
    const isOwn = namespace !== "kube-system" && !(namespace === "default" && name === "kubernetes")
    if (kind === "Service" && isOwn && look === "ready") return /^[\d.]+:\d+/.exec(summary)?.[0]
  }
  return undefined
}

/** Target and path of what was written, which may be a URL as a browser takes it. */
export function whither(written: string, path: string): { readonly target: string; readonly path: string } {
  const [, target, rest] = /^http:\/\/([^/]+)(\/.*)?$/i.exec(written) ?? []
  return target === undefined ? { target: written, path } : { target, path: rest && rest !== "/" ? rest : path }
}

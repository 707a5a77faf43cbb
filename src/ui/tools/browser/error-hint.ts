import { hostOf } from "../../../core/base/url.ts"
import type { LoadError } from "../../../worker/protocol/browser.ts"
import type { ResourceView } from "../../../worker/protocol/protocol.ts"

interface Hint {
  readonly reason: "hostsFile" | "noInternet" | "localhost" | "nothingListens" | "noController"
  readonly command?: string
}

type Resource = Pick<ResourceView, "kind" | "summary" | "webAddress">

/** Whether `minikube tunnel` would serve this object on a port of localhost. */
function isTunnelled({ kind, summary, webAddress }: Resource, port: number): boolean {
  if (kind === "Ingress") return port === 80 || port === 443
  // A Service's summary begins with its cluster IP, which is its web address only if it is not exposed.
  return kind === "Service" && webAddress?.port === port && !summary.startsWith(`${webAddress.host}:`)
}

/** What to try after a failed request, in a cluster with these objects. */
export function hintFor(url: string, error: LoadError, resources: readonly Resource[]): Hint | undefined {
  const host = hostOf(url)
  const hasKind = (kind: string): boolean => resources.some((each) => each.kind === kind)
  if (error === "unresolved")
    return hasKind("Ingress")
      ? { reason: "hostsFile", command: `echo "$(minikube ip) ${host}" | sudo tee -a /etc/hosts` }
      : { reason: "noInternet" }
  if (error !== "refused") return undefined
  const namedPort = /^\w+:\/\/[^/]*:(\d+)(\/|$)/.exec(url)?.[1]
  const port = Number(namedPort ?? (url.startsWith("https:") ? 443 : 80))
  if (host === "localhost" || host === "127.0.0.1")
    return resources.some((each) => isTunnelled(each, port))
      ? { reason: "localhost", command: "minikube tunnel &" }
      : { reason: "nothingListens" }
  return !namedPort && hasKind("Ingress") && !hasKind("IngressClass")
    ? { reason: "noController", command: "kubectl apply -f /opt/addons/ingress-nginx.yaml" }
    : undefined
}

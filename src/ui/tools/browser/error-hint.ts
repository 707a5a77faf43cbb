import { hostOf } from "../../../core/base/url.ts"
import type { LoadError } from "../../../worker/protocol/browser.ts"

interface Hint {
  readonly reason: "hostsFile" | "localhost" | "noController"
  readonly command: string
}

/** What to try after a failed request. `hasKind` tells whether the cluster has an object of a kind. */
export function hintFor(url: string, error: LoadError, hasKind: (kind: string) => boolean): Hint | undefined {
  const host = hostOf(url)
  if (error === "unresolved")
    return { reason: "hostsFile", command: `echo "$(minikube ip) ${host}" | sudo tee -a /etc/hosts` }
  if (error !== "refused") return undefined
  if (host === "localhost" || host === "127.0.0.1") return { reason: "localhost", command: "minikube tunnel &" }
  const hasPort = /^\w+:\/\/[^/]*:\d+(\/|$)/.test(url)
  return !hasPort && hasKind("Ingress") && !hasKind("IngressClass")
    ? { reason: "noController", command: "kubectl apply -f /opt/addons/ingress-nginx.yaml" }
    : undefined
}

import { proxyHealthPort } from "../../../machine/containers/programs/gateway/config.ts"
import { isProblem, resolveCertificate } from "./references.ts"
import { isHttp, isHttpRouteKind } from "./routes.ts"
import { condition, type Condition, type Gateway, type Listener, type Problem, type Snapshot } from "./types.ts"

export interface CheckedListener {
  readonly listener: Listener
  /** Whether the proxy can serve it. */
  readonly valid: boolean
  readonly certificates: readonly string[]
  readonly conditions: readonly Condition[]
}

export function checkListener(listener: Listener, gateway: Gateway, snapshot: Snapshot): CheckedListener {
  const { port, protocol, tls, allowedRoutes } = listener
  const conflict: Problem | undefined = gateway.spec.listeners.some(
    (other) => other.port === port && other.protocol !== protocol && isHttp(other) && isHttp(listener),
  )
    ? { reason: "ProtocolConflict", message: `Port ${port} has both HTTP and HTTPS listeners` }
    : undefined
  const rejection = rejectionOf(listener) ?? conflict

  const resolved = (tls?.certificateRefs ?? []).map((reference) => resolveCertificate(gateway, reference, snapshot))
  const certificateProblem =
    protocol === "HTTPS" && resolved.length === 0
      ? { reason: "InvalidCertificateRef", message: "An HTTPS listener needs tls.certificateRefs" }
      : resolved.find(isProblem)
  const otherKind = allowedRoutes?.kinds?.find((kind) => !isHttpRouteKind(kind))
  const kindProblem = otherKind && {
    reason: "InvalidRouteKinds",
    message: `Routes of kind ${otherKind.kind} are not simulated`,
  }
  const fatal = rejection ?? certificateProblem
  return {
    listener,
    valid: !fatal,
    certificates: resolved.flatMap((each) => (isProblem(each) ? [] : each.pem)),
    conditions: [
      condition("Accepted", rejection, "The listener is valid"),
      condition("Programmed", fatal && { ...fatal, reason: "Invalid" }, "The listener is configured in the proxy"),
      condition("ResolvedRefs", certificateProblem ?? kindProblem, "All references are resolved"),
      conflict
        ? { type: "Conflicted", status: "True", ...conflict }
        : { type: "Conflicted", status: "False", reason: "NoConflicts", message: "No conflicts" },
    ],
  }
}

function rejectionOf(listener: Listener): Problem | undefined {
  if (!isHttp(listener))
    return {
      reason: "UnsupportedProtocol",
      message: `Protocol ${listener.protocol} is not simulated; use HTTP or HTTPS`,
    }
  return listener.port === proxyHealthPort
    ? { reason: "PortUnavailable", message: `The proxy uses port ${proxyHealthPort} for its readiness probe` }
    : undefined
}

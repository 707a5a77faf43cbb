import { componentStatus, type ComponentStatus } from "../../../core/api/kinds/core/component-status.ts"
import type { Status } from "../../../core/api/meta.ts"
import { isFailure, notFound } from "../../../core/api/status.ts"
import type { NetError } from "../../../machine/net/sockets.ts"
import type { WebRequest } from "../../../machine/net/web.ts"
import { callEtcd, type RequestFlow } from "../server-calls.ts"
import { ok, type HandlerResult, type Exchange } from "../exchange.ts"

const address = "127.0.0.1"
const healthRequest: WebRequest = { type: "container/get", path: "/healthz", agent: "kube-probe/1.36", client: address }

/** Each check returns why its component is unhealthy, if it is. */
const checks: Readonly<Record<string, () => RequestFlow<string | undefined>>> = {
  scheduler: () => checkPort(10259),
  "controller-manager": () => checkPort(10257),
  "etcd-0": checkEtcd,
}

/** TLS is not simulated, so a component on the API server's machine counts as healthy if it responds at all. */
function* checkPort(port: number): RequestFlow<string | undefined> {
  const { error } = (yield { type: "backend", address, port, request: healthRequest }) as { readonly error?: NetError }
  return error && `Get "https://${address}:${port}/healthz": ${error.message}`
}

function* checkEtcd(): RequestFlow<string | undefined> {
  const response = yield* callEtcd({ type: "range", key: "health", countOnly: true })
  return isFailure(response) ? `error getting data from etcd: ${response.message ?? ""}` : undefined
}

/** GET of one ComponentStatus or of all. */
export function* serveComponentStatus(exchange: Exchange): RequestFlow<HandlerResult | Status> {
  const { info, resource } = exchange
  const { kind, apiVersion, listKind } = componentStatus
  const items: ComponentStatus[] = []
  for (const [name, check] of Object.entries(checks)) {
    if (info.name !== "" && info.name !== name) continue
    const problem = yield* check()
    const conditions = [{ type: "Healthy", status: problem ? "False" : "True", message: problem ?? "ok" }]
    items.push({ kind, apiVersion, metadata: { name }, conditions })
  }
  if (info.verb === "list") return ok({ kind: listKind, apiVersion, metadata: {}, items }, exchange)
  return items[0] ? ok(items[0], exchange) : notFound(resource.name, info.name)
}

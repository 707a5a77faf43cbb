import type { ResourceView } from "../../../worker/protocol/protocol.ts"
import type { FlowSpec } from "../../../worker/protocol/traffic.ts"
import { act } from "../../cluster/engine/connection.ts"
import { world } from "../../cluster/engine/world.ts"
import { showTab } from "../../view-state/settings.ts"
import { targetOf } from "./offered-traffic.ts"

const timeoutMillis = 2_000

/**
 * An unused ID for a stream of simulated user requests (a flow). It is derived from the target, with a number added if
 * necessary.
 */
function idFor(target: string): string {
  const { traffic } = world.getState()
  const base =
    target
      .replace(/[^a-z0-9]+/g, "-")
      .replace(/^-+|-+$/g, "")
      .slice(0, 30) || "flow"
  let id = base
  for (let i = 2; traffic.has(id); i++) id = `${base}-${i}`
  return id
}

/** Starts a traffic flow and returns its ID. */
export function start(spec: Omit<FlowSpec, "id" | "timeoutMillis">): string {
  const id = idFor(spec.target)
  act({ type: "traffic/start", id, timeoutMillis, retryDns: true, ...spec })
  return id
}

/** Restarts a stopped flow with the same settings. */
export function startAgain({
  id,
  target,
  rate,
  method,
  path,
  body,
  timeoutMillis: timeout,
  from,
  keepAlive,
  failOn4xx,
  arrivals,
  retry,
}: FlowSpec): void {
  act({
    type: "traffic/start",
    id,
    target,
    rate,
    path,
    timeoutMillis: timeout,
    from,
    keepAlive,
    retryDns: true,
    ...(failOn4xx && { failOn4xx }),
    ...(arrivals && { arrivals }),
    ...(retry && { retry }),
    ...(method && { method }),
    ...(body !== undefined && { body }),
  })
}

/** Starts a flow to a target with the default settings. */
export const sendTo = (target: string): string =>
  start({ target, rate: 10, path: "/", from: "inside", keepAlive: false, failOn4xx: true })

/** Starts a default flow to a Service, and opens the Traffic tab. */
export function sendTraffic(service: ResourceView): void {
  sendTo(targetOf(world.getState().resources, service))
  showTab("traffic")
}

import type { ResourceView } from "../../protocol/protocol.ts"
import type { FlowSpec } from "../../protocol/traffic.ts"
import { act } from "../engine/connection.ts"
import { world } from "../engine/world.ts"
import { showTab } from "../state/settings.ts"
import { targetOf } from "./offered.ts"

const timeoutMillis = 2_000

/** A name for a flow that none has yet: of its target, with a number where that is taken. */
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

/** Has users send requests; gives the name of that flow. */
export function start(spec: Omit<FlowSpec, "id" | "timeoutMillis">): string {
  const id = idFor(spec.target)
  act({ type: "traffic/start", id, timeoutMillis, ...spec })
  return id
}

/** Sends again what a stopped flow sent. */
export function startAgain({ id, target, rate, path, timeoutMillis: patience, from, keepAlive }: FlowSpec): void {
  act({ type: "traffic/start", id, target, rate, path, timeoutMillis: patience, from, keepAlive })
}

/** Sends requests as the offer does. */
export const sendTo = (target: string): string =>
  start({ target, rate: 10, path: "/", from: "inside", keepAlive: false })

/** The same to a Service, and shows what becomes of them. */
export function sendTraffic(service: ResourceView): void {
  sendTo(targetOf(world.getState().resources, service))
  showTab("traffic")
}

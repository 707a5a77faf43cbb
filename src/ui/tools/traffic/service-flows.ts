import { micros, type Micros } from "../../../core/base/time.ts"
import type { ResourceView } from "../../../worker/protocol/protocol.ts"
import type { FlowView } from "../../../worker/protocol/traffic.ts"
import type { Flows } from "../../cluster/engine/flows.ts"

/** The first running flow to a Service, or else its last stopped one; undefined if there has been none. */
export function flowTo(
  flows: Flows,
  { name, namespace, summary }: Pick<ResourceView, "name" | "namespace" | "summary">,
): FlowView | undefined {
  const found = [...flows.values()].filter((flow) => targetsService(flow, name, namespace, summary))
  return found.find(({ stopped }) => !stopped) ?? found.at(-1)
}

function targetsService(
  { target, entrance }: Pick<FlowView, "target" | "entrance">,
  name: string,
  namespace: string,
  summary: string,
): boolean {
  if (entrance) return entrance.objects[0] === `services/${namespace}/${name}`
  const [host = "", port = "80"] = target.split(":")
  if (/^(node|node-\d+|control-plane(-\d+)?)$/.test(host)) return new RegExp(`:${port}/`).test(summary)
  if (/^[\d.]+$/.test(host))
    return summary.startsWith(`${host}:`) || summary.startsWith(`${host} `) || summary.endsWith(` ${host}`)
  const [service, space = "default"] = host.split(".")
  return service === name && space === namespace
}

/** The Service that a flow targets; undefined if it does not exist. */
export const serviceOfFlow = (
  resources: { values(): Iterable<ResourceView> },
  flow: Pick<FlowView, "target" | "entrance">,
): ResourceView | undefined =>
  [...resources.values()].find(
    ({ kind, name, namespace, summary }) => kind === "Service" && targetsService(flow, name, namespace, summary),
  )

/** Rounds a time down to the second, so that the window of the ten-second statistics moves only once per second. */
export const secondOf = (now: Micros): Micros => micros(now - (now % 1_000_000))

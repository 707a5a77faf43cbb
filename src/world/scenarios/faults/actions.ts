import { record } from "../../../core/base/shape/record.ts"
import { seconds } from "../../../core/base/time.ts"
import { actorId, type ActorId } from "../../../core/sim/types.ts"
import type { Rule } from "../../../machine/net/places.ts"
import type { HostInput } from "../../../core/sim/inputs.ts"
import type { FaultInput, Machine, Process, FaultScope } from "./fault.ts"

/** The settings schema of a fault that has no settings. */
export const noSettings = record({})

/** By this time after power-on, the DaemonSet Pods of a node are running again. */
export const addonStartup = seconds(30)

export const toHosts = (machines: readonly Machine[], body: FaultInput["body"]): readonly FaultInput[] =>
  machines.map(({ id }) => ({ to: actorId(id, 0), body }))

export const toProcess = (
  { host, name, namespace }: Process,
  type: "process/kill" | "process/hang" | "process/resume" | "process/fail" | "process/mend",
): FaultInput => ({ to: actorId(host, 0), body: { type, process: name, tags: { namespace } } as HostInput })

const fabric = 0 as ActorId

/**
 * Adds a network rule between the target machines and `others`. `direction` selects the packets that the targets send
 * or those that they receive.
 */
export function addRule(
  { id, machines }: FaultScope,
  others: readonly string[],
  rest: Pick<Rule, "effect" | "oneWay">,
  direction: "sent" | "received" = "sent",
): readonly FaultInput[] {
  const names = machines.map(({ spec }) => spec.name)
  const ends = direction === "sent" ? { from: names, to: others } : { from: others, to: names }
  return [{ to: fabric, body: { type: "net/rule", rule: { id, ...ends, ...rest } } }]
}

/** Adds or replaces a rule on the packets between two sets of Pod IPs. */
export const podRule = (between: Omit<Rule, "pods">): FaultInput => ({
  to: fabric,
  body: { type: "net/rule", rule: { ...between, pods: true } },
})

export const removeRule = ({ id }: Pick<FaultScope, "id">): readonly FaultInput[] => [
  { to: fabric, body: { type: "net/unrule", id } },
]

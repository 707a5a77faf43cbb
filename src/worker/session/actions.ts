import { because } from "../../core/base/reason.ts"
import type { BrowserInput } from "../../commands/browser/contract.ts"
import { hasBrowser, isBrowserInput, refusalOfBrowserInput } from "../../commands/browser/inputs.ts"
import type { HostEntry } from "../../core/sim/kernel-api.ts"
import { actorId, type ActorId, type Body, type HostId } from "../../core/sim/types.ts"
import { processesFor } from "../../world/cluster/processes.ts"
import { nextZone, refusalOf, type TopologyInput } from "../../world/cluster/topology-inputs.ts"
import { trafficOf } from "../../world/traffic/find-client.ts"
import type { Input } from "../../core/sim/recording.ts"
import {
  isTrafficInput,
  noFlows,
  refusalOf as refusalOfTraffic,
  runningAfter,
  type TrafficInput,
} from "../../world/traffic/flows.ts"
import type { Action, MachineAction, TopologyAction } from "../protocol/protocol.ts"
import type { RefusalReason } from "../protocol/refusal.ts"

/** An input for the simulation, and its recipient. Actor 0 is the simulated network (the fabric). */
interface Addressed {
  readonly to: ActorId
  readonly body: Body
}

type InputResult = Addressed | { readonly refused: RefusalReason }

/**
 * Converts a learner's action to an input, given the cluster's hosts and earlier inputs. Returns a reason if it is
 * refused.
 */
export function inputOf(
  action: Action,
  hosts: readonly HostEntry[],
  pastInputs: readonly Pick<Input, "body">[] = [],
): InputResult {
  if (isTrafficInput(action)) return ofTraffic(action, hosts, pastInputs)
  if (isBrowserInput(action)) return ofBrowser(action, hosts)
  return isOfTopology(action) ? ofTopology(action, hosts) : ofMachine(action, hosts)
}

function ofTraffic(
  action: TrafficInput,
  hosts: readonly HostEntry[],
  pastInputs: readonly Pick<Input, "body">[],
): InputResult {
  const to = trafficOf(hosts)
  if (to === undefined) return { refused: because("users/none") }
  const running = pastInputs.reduce((all, { body }) => (isTrafficInput(body) ? runningAfter(all, body) : all), noFlows)
  const refused = refusalOfTraffic(running, action)
  return refused === undefined ? { to, body: action } : { refused }
}

function ofBrowser(action: BrowserInput, hosts: readonly HostEntry[]): InputResult {
  const index = hosts.findIndex(({ spec }) => hasBrowser(spec))
  const refused = index < 0 ? because("browser/none") : refusalOfBrowserInput(action)
  return refused === undefined ? toHost(index, action) : { refused }
}

const isOfTopology = (action: Action): action is TopologyAction => action.type.startsWith("topology/")

function ofTopology(action: TopologyAction, hosts: readonly HostEntry[]): InputResult {
  const place = action.type === "topology/add-zone" ? nextZone(hosts) : undefined
  if (place && "refused" in place) return place
  const input: TopologyInput = place
    ? { type: "topology/add-node", zone: place.zone }
    : (action as Exclude<TopologyAction, { readonly type: "topology/add-zone" }>)
  const refused = refusalOf(hosts, input)
  return refused === undefined ? toFabric(input) : { refused }
}

function ofMachine(action: MachineAction, hosts: readonly HostEntry[]): InputResult {
  const index = hosts.findIndex(({ spec, removed }) => spec.name === action.host && !removed)
  const host = hosts[index]
  if (!host) return { refused: because("host/none", { host: action.host }) }
  if ("process" in action) {
    if (!processesFor(host.spec, action.type).includes(action.process))
      return { refused: because("process/none", { host: action.host, process: action.process }) }
    return toHost(index, { type: action.type, process: action.process })
  }
  if (action.type === "link/partition")
    return toFabric({
      type: "net/rule",
      rule: { id: `partition/${action.host}`, from: [action.host], to: ["*"], effect: { type: "partition" } },
    })
  if (action.type === "link/heal") return toFabric({ type: "net/unrule", id: `partition/${action.host}` })
  return toHost(index, { type: action.type })
}

const toFabric = (body: Body): Addressed => ({ to: 0 as ActorId, body })
const toHost = (index: number, body: Body): Addressed => ({ to: actorId((index + 1) as HostId, 0), body })

import { unreachable } from "../../core/base/assert.ts"
import { text } from "../../core/base/json-path.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { because, type Reason } from "../../core/base/reason.ts"
import type { HostChange, HostEntry } from "../../core/sim/kernel-api.ts"
import type { Body, HostId } from "../../core/sim/types.ts"
import { addedWorker, registry, zoneName } from "./hosts.ts"
import { nodesMax, zonesMax } from "./topology-shape.ts"
import type { Topology } from "./topology.ts"

/**
 * An input that adds machines to a running cluster or removes them. It is addressed to the simulated network (actor 0).
 * A zone exists as long as it has a machine.
 */
export type TopologyInput =
  | { readonly type: "topology/add-node"; readonly zone: string }
  | { readonly type: "topology/remove-node"; readonly node: string }
  | { readonly type: "topology/remove-zone"; readonly zone: string }

declare module "../../core/sim/types.ts" {
  interface Messages {
    topology: TopologyInput
  }
}

/** The names of all possible zones. */
const zoneNames: readonly string[] = Array.from({ length: zonesMax }, (_, i) => zoneName(i))

export type TopologyReason = Reason<
  "zone/unknown" | "zone/plane" | "zone/empty" | "zone/many" | "node/many" | "node/plane" | "node/none"
>

/** The reason for rejecting an input; undefined if it is valid. */
export function refusalOf(members: readonly HostEntry[], input: TopologyInput): TopologyReason | undefined {
  switch (input.type) {
    case "topology/add-node":
      if (!zoneNames.includes(input.zone))
        return because("zone/unknown", { zone: input.zone, first: zoneName(0), last: zoneName(zonesMax - 1) })
      return present(members).filter(isWorker).length < nodesMax ? undefined : because("node/many", { max: nodesMax })
    case "topology/remove-node": {
      const member = present(members).find(({ spec }) => spec.name === input.node)
      if (member && isControlPlane(member)) return because("node/plane", { node: input.node })
      return member && isWorker(member) ? undefined : because("node/none", { node: input.node })
    }
    case "topology/remove-zone": {
      const inZone = present(members).filter((member) => zoneOf(member) === input.zone)
      if (inZone.some(isControlPlane)) return because("zone/plane", { zone: input.zone })
      return inZone.length > 0 ? undefined : because("zone/empty", { zone: input.zone })
    }
    default:
      return unreachable(input)
  }
}

/** The first zone without machines, or the reason why no zone can be added. */
export function nextZone(
  members: readonly HostEntry[],
): { readonly zone: string } | { readonly refused: TopologyReason } {
  const taken = new Set(present(members).map(zoneOf))
  const zone = zoneNames.find((name) => !taken.has(name))
  return zone === undefined ? { refused: because("zone/many", { max: zonesMax }) } : { zone }
}

/**
 * The hosts that an input adds or removes, or that the cloud launches with "topology/launch-node". Undefined for any
 * other body. A rejected input changes nothing.
 */
export function changeOf(topology: Topology, members: readonly HostEntry[], body: Body): HostChange | undefined {
  if (body.type === "topology/launch-node") return launchOf(members, body.node)
  if (!isTopologyInput(body)) return undefined
  if (refusalOf(members, body)) return { joins: [], leaves: [] }
  if (body.type !== "topology/add-node") return { joins: [], leaves: removedHostsOf(members, body) }
  // Names and addresses are never reused: they derive from the number of workers so far, including removed ones.
  const worker = addedWorker(topology, members.filter(isWorker).length, body.zone)
  const needsRegistry = worker.units.length > 0 && !members.some(({ spec }) => spec.name === "registry")
  return { joins: needsRegistry ? [registry(topology), worker] : [worker], leaves: [] }
}

/**
 * The change with which the cloud launches a spare host, a machine that is held in reserve for the cluster autoscaler.
 * It comes from inside the simulation, so it never appears among a recording's inputs.
 */
function launchOf(members: readonly HostEntry[], node: string): HostChange {
  const index = members.findIndex(({ spec, removed }) => spec.name === node && spec.spare && removed)
  return { joins: [], leaves: [], launches: index < 0 ? [] : [(index + 1) as HostId] }
}

/**
 * All hosts after an input, including removed ones. A spare host (one that the cluster autoscaler can launch) always
 * counts as present, because the inputs do not show when it is launched.
 */
export function membersAfter(topology: Topology, members: readonly HostEntry[], body: Body): readonly HostEntry[] {
  const change = changeOf(topology, members, body)
  if (!change) return members
  const existing = members.map((member, i) =>
    change.leaves.some((host) => host === i + 1) && !member.spec.spare ? { ...member, removed: true } : member,
  )
  return [...existing, ...change.joins.map((spec) => ({ spec, removed: false }))]
}

const fields: Readonly<Record<TopologyInput["type"], string>> = {
  "topology/add-node": "zone",
  "topology/remove-node": "node",
  "topology/remove-zone": "zone",
}

/** Whether the body is a well-formed topology input. */
function isTopologyInput(body: Body): body is TopologyInput {
  const field = Object.hasOwn(fields, body.type) ? fields[body.type as TopologyInput["type"]] : undefined
  return field !== undefined && typeof (body as unknown as JsonObject)[field] === "string"
}

function removedHostsOf(
  members: readonly HostEntry[],
  input: Exclude<TopologyInput, { readonly type: "topology/add-node" }>,
): HostId[] {
  const leaves = (member: HostEntry): boolean =>
    !member.removed &&
    isWorker(member) &&
    (input.type === "topology/remove-node" ? member.spec.name === input.node : zoneOf(member) === input.zone)
  return members.flatMap((member, index) => (leaves(member) ? [(index + 1) as HostId] : []))
}

const present = (members: readonly HostEntry[]): readonly HostEntry[] => members.filter(({ removed }) => !removed)
const isWorker = ({ spec }: HostEntry): boolean => spec.facts["role"] === "worker"
const isControlPlane = ({ spec }: HostEntry): boolean =>
  spec.facts["role"] === "control-plane" || spec.facts["role"] === "etcd"
const zoneOf = ({ spec }: HostEntry): string => text(spec.facts["zone"])

import { text } from "../../core/base/json-path.ts"
import { millis, plus, seconds } from "../../core/base/time.ts"
import type { ActorId, Context } from "../../core/sim/types.ts"
import { failure, methodNotAllowed, region, success, type CloudResponse, type CloudService } from "./api.ts"
import { instanceNotFound } from "./instances.ts"

declare module "../../core/sim/types.ts" {
  interface Messages {
    nodeGroups: { readonly type: "topology/launch-node"; readonly node: string }
  }
}

/**
 * Identical instances in one zone that the cloud launches on request, like an AWS Auto Scaling group.
 * Recordings address hosts by position, so its members are spare hosts that exist from the start. Unlike real instances, they reuse their names.
 */
export type NodeGroup = {
  readonly name: string
  readonly region: string
  readonly zone: string
  readonly instanceType: string
  /** The resources of a Node of this group. */
  readonly capacity: Readonly<Record<string, string>>
  readonly instances: readonly string[]
  /** The names that can still be launched. */
  readonly unused: readonly string[]
}

export const nodeGroupCollection = "node-groups"

function listGroups({ machines }: Context): readonly NodeGroup[] {
  const members = machines.filter(({ spec }) => spec.spare)
  const zones = [...new Set(members.map(({ spec }) => text(spec.facts["zone"])))]
  return zones.map((zone) => {
    const own = members.filter(({ spec }) => spec.facts["zone"] === zone)
    const facts = own[0]?.spec.facts ?? {}
    return {
      name: `pool-${zone}`,
      region,
      zone,
      instanceType: text(facts["instanceType"]),
      capacity: facts["capacity"] as NodeGroup["capacity"],
      instances: own.flatMap(({ spec, removed }) => (removed ? [] : [spec.name])),
      unused: own.flatMap(({ spec, removed }) => (removed ? [spec.name] : [])),
    }
  })
}

const fabric = 0 as ActorId

/** Every shard changes its hosts at the same instant, before the response. */
function change(context: Context, type: "topology/launch-node" | "topology/remove-node", node: string): CloudResponse {
  context.send(fabric, 0, plus(context.now, millis(1)), { type, node })
  return success({}, seconds(1))
}

/** PUT and DELETE of `/v1/node-groups/GROUP/INSTANCE` launch and terminate an instance. */
export const nodeGroups: CloudService = {
  collection: nodeGroupCollection,
  handle(request, context) {
    const { method, name, action: instance } = request
    const groups = listGroups(context)
    if (method === "GET") return success({ items: groups })
    const group = groups.find((each) => each.name === name)
    if (!group) return failure(404, "GroupNotFound", `the node group ${name} does not exist`)
    if (![...group.instances, ...group.unused].includes(instance)) return instanceNotFound(instance)
    if (method === "PUT") return change(context, "topology/launch-node", instance)
    return method === "DELETE" ? change(context, "topology/remove-node", instance) : methodNotAllowed(request)
  },
}

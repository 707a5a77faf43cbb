import { text } from "../../core/base/json-path.ts"
import { fabricOf } from "../../machine/net/places.ts"
import type { Context, HostId, HostSpec } from "../../core/sim/types.ts"
import { failure, methodNotAllowed, providerName, region, success, type CloudService } from "./api.ts"

/** A virtual machine. It has the name of its host, which is also the name of its Node. */
export type Instance = {
  readonly name: string
  readonly providerID: string
  readonly type: string
  readonly region: string
  readonly zone: string
  readonly address: string
  /** A hung or partitioned machine is still running. A terminated one is not listed. */
  readonly state: "running" | "stopped"
}

const providerPrefix = `${providerName}://`

/** The instance that a provider ID names; undefined if the ID belongs to another provider. */
export const instanceNameOf = (providerID: string): string | undefined =>
  providerID.startsWith(providerPrefix) ? providerID.slice(providerID.lastIndexOf("/") + 1) : undefined

function instanceOf(context: Context, { name, facts }: HostSpec, host: HostId): Instance {
  const zone = text(facts["zone"])
  return {
    name,
    providerID: `${providerPrefix}/${zone}/${name}`,
    type: text(facts["instanceType"]),
    region,
    zone,
    address: text(facts["address"]),
    state: fabricOf(context).poweredOff?.includes(host) ? "stopped" : "running",
  }
}

export const listInstances = (context: Context): Instance[] =>
  context.machines.flatMap(({ spec, removed }, index) =>
    spec.virtual && !removed ? [instanceOf(context, spec, (index + 1) as HostId)] : [],
  )

export function findInstance(context: Context, name: string): Instance | undefined {
  const { machines } = context
  const index = machines.findIndex(({ spec, removed }) => spec.name === name && spec.virtual && !removed)
  const found = machines[index]
  return found && instanceOf(context, found.spec, (index + 1) as HostId)
}

export const instanceNotFound = (name: string) =>
  failure(404, "InstanceNotFound", `the instance ${name} does not exist`)

export const instances: CloudService = {
  collection: "instances",
  handle(request, context) {
    if (request.method !== "GET") return methodNotAllowed(request)
    if (request.name === "") return success({ items: listInstances(context) })
    const instance = findInstance(context, request.name)
    return instance ? success(instance) : instanceNotFound(request.name)
  },
}

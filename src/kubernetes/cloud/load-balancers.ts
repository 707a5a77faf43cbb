import { seconds } from "../../core/base/time.ts"
import { notifyLocally, type LocalNotification } from "../../machine/net/local.ts"
import type { Context } from "../../core/sim/types.ts"
import { failure, methodNotAllowed, success, type CloudResponse, type CloudService } from "./api.ts"
import { installForwarding } from "./forwarding.ts"
import { listInstances } from "./instances.ts"
import {
  addressBlock,
  addressPool,
  listLoadBalancers,
  loadBalancerCollection as collection,
  targetsNotice,
  type LoadBalancer,
  type LoadBalancerSpec,
} from "./load-balancer.ts"
import { removeRecord, writeRecord } from "./records.ts"

declare module "../../core/sim/types.ts" {
  interface Messages {
    loadBalancers: LocalNotification & { readonly type: "cloud/targets-changed" }
  }
}

/** Real clouds take from half a minute to several minutes. */
const createMicros = seconds(10)
const changeMicros = seconds(2)

export const loadBalancers: CloudService = {
  collection,
  handle(request, context) {
    const { method, name, body } = request
    if (method === "PUT") return ensure(context, name, body as LoadBalancerSpec)
    if (method !== "DELETE") return methodNotAllowed(request)
    removeRecord(context.disk, collection, name)
    changed(context)
    return success({}, changeMicros)
  },
}

function ensure(context: Context, name: string, spec: LoadBalancerSpec): CloudResponse {
  const invalid = invalidListener(spec)
  if (invalid) return failure(400, "InvalidListener", invalid)
  const all = listLoadBalancers(context.disk)
  const existing = all.find((each) => each.name === name)
  const taken = new Set(all.filter((each) => each !== existing).map(({ address }) => address))
  const address = spec.requestedAddress ?? existing?.address ?? addressPool.find((each) => !taken.has(each))
  if (address === undefined)
    return failure(429, "QuotaExceeded", `all ${addressPool.length} load balancer addresses are in use`)
  if (!addressPool.includes(address))
    return failure(
      400,
      "InvalidAddress",
      `${address} is not available: choose one of ${addressPool[0]} to ${addressPool.at(-1)} in ${addressBlock}`,
    )
  if (taken.has(address)) return failure(409, "AddressInUse", `another load balancer has the address ${address}`)
  const desired = new Set(spec.instances)
  const targets = listInstances(context)
    .filter((instance) => desired.has(instance.name))
    .map((instance) => ({ instance: instance.name, address: instance.address }))
  const balancer: LoadBalancer = { ...spec, name, address, targets }
  writeRecord(context.disk, collection, name, balancer)
  changed(context)
  return success({ address }, existing ? changeMicros : createMicros)
}

function invalidListener({ listeners }: LoadBalancerSpec): string | undefined {
  for (const { protocol, port, nodePort } of listeners) {
    if (protocol !== "tcp" && protocol !== "udp") return `port ${port}: only TCP and UDP are supported`
    if (nodePort === 0) return `port ${port} has no node port to forward to`
  }
  return undefined
}

function changed(context: Context): void {
  installForwarding(context)
  notifyLocally(context, { type: "cloud/targets-changed", binding: targetsNotice })
}

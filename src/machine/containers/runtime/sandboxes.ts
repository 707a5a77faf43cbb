import { enableForwarding } from "../host-kernel/running.ts"
import { addressAt, formatAddress, parseCidr, sizeOf } from "../../../core/base/cidr.ts"
import { addInterface, networkOf, removeInterface } from "../../net/host-network.ts"
import type { Context } from "../../../core/sim/types.ts"
import { allocatePid } from "../host/pids.ts"
import type { RuntimeRequest, SandboxAddress } from "./cri.ts"
import { podIn, type Sandbox } from "./records.ts"
import { hexadecimal, store, type RuntimeState } from "./state.ts"

/** The disk key of the index of the last allocated Pod IP. Allocation is round-robin. */
const addressKey = "runtime/address"

const interfaceName = (sandbox: string): string => `veth${sandbox.slice(0, 8)}`

/**
 * Creates a sandbox with the next free address in the node's Pod CIDR. Returns undefined if there is no CIDR or no free
 * address.
 */
export function makeSandbox(
  state: RuntimeState,
  context: Context,
  {
    uid,
    name,
    namespace,
    labels,
    attempt,
    address,
    portMappings = [],
    options,
  }: Extract<RuntimeRequest, { type: "cri/RunPodSandbox" }>,
): Sandbox | undefined {
  const ip = addressFor(context, address)
  if (ip === undefined) return undefined
  const sandbox: Sandbox = {
    id: hexadecimal(context),
    pid: allocatePid(context.disk),
    ...options,
    name,
    namespace,
    ...(labels && { labels }),
    attempt,
    ready: true,
    ip,
    createdAt: context.now,
  }
  store(state, context, uid, { sandboxes: [sandbox, ...podIn(context.disk, uid, state.name).sandboxes].slice(0, 2) })
  if ("range" in address) {
    addInterface(context, ip, { name: interfaceName(sandbox.id), pod: uid, portMappings })
    enableForwarding(context)
  }
  return sandbox
}

/** Stops a Pod's sandboxes. Their addresses are freed, but are still reported in their records. */
export function stopSandboxes(state: RuntimeState, context: Context, uid: string): void {
  const { sandboxes } = podIn(context.disk, uid, state.name)
  if (!sandboxes.some(({ ready }) => ready)) return
  const { interfaces } = networkOf(context)
  // Remove an interface only if it is still this sandbox's. After a reboot, another runtime may have given the address
  // to one of its own sandboxes.
  for (const { id, ip, ready } of sandboxes)
    if (ready && interfaces.get(ip)?.name === interfaceName(id)) removeInterface(context, ip)
  store(state, context, uid, { sandboxes: sandboxes.map((sandbox) => ({ ...sandbox, ready: false })) })
}

function addressFor(context: Context, address: SandboxAddress): string | undefined {
  if ("host" in address) return address.host
  const cidr = address.range === undefined ? undefined : parseCidr(address.range)
  if (!cidr) return undefined
  const { interfaces } = networkOf(context)
  const last = (context.disk.read(addressKey) as number | undefined) ?? 1
  // Skip the network, bridge and broadcast addresses.
  const count = Number(sizeOf(cidr)) - 3
  for (let tried = 0; tried < count; tried++) {
    const number = 2 + ((last - 1 + tried) % count)
    const ip = formatAddress(addressAt(cidr, number))
    if (interfaces.has(ip)) continue
    context.disk.write(addressKey, number)
    return ip
  }
  return undefined
}

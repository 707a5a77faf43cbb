// A machine's running kernel. Its settings are read from the disk once after each boot, before anything can use them
// or edit their files: when the kubelet or the node's shell starts.
import { networkOf } from "../../net/host-network.ts"
import type { Context } from "../../../core/sim/types.ts"
import { bootKernel } from "./boot.ts"
import { bridgeCallsIptables, ipForward, parametersOf, withParameter, type HostKernel } from "./settings.ts"

/** The disk entry of a machine whose kernel settings are simulated. Other machines behave as if they were prepared. */
export const kernelPackageKey = "dpkg/linux-image"

const runningKey = "linux/kernel"

interface Running {
  readonly boots: number
  readonly kernel: HostKernel
}

type Machine = Pick<Context, "disk" | "boots">

export const simulatesKernel = ({ disk }: Pick<Context, "disk">): boolean => disk.read(kernelPackageKey) !== undefined

function storedKernel({ disk, boots }: Machine): HostKernel | undefined {
  const running = disk.read(runningKey) as Running | undefined
  return running && running.boots === boots ? running.kernel : undefined
}

export const hostKernelOf = (machine: Machine): HostKernel | undefined =>
  simulatesKernel(machine) ? (storedKernel(machine) ?? bootKernel(machine.disk)) : undefined

/** Applies the machine's files, unless that has happened since it booted. */
export function startKernel(context: Context): void {
  if (simulatesKernel(context) && !storedKernel(context)) setKernel(context, bootKernel(context.disk))
}

export function setKernel(context: Context, kernel: HostKernel): void {
  context.disk.write(runningKey, { boots: context.boots, kernel } satisfies Running)
  const parameters = parametersOf(kernel)
  const network = networkOf(context)
  network.forwardingOff = parameters.get(ipForward) === "0"
  network.bridgeUnfiltered = (parameters.get(bridgeCallsIptables) ?? "0") === "0"
}

/** The ptp and bridge CNI plugins turn forwarding on whenever they set up a Pod. Upstream: ip.EnableForward. */
export function enableForwarding(context: Context): void {
  const kernel = networkOf(context).forwardingOff ? hostKernelOf(context) : undefined
  const forwarding = kernel && withParameter(kernel, ipForward, "1")
  if (typeof forwarding === "object") setKernel(context, forwarding)
}

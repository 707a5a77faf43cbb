// Operations that programs on a node (kubeadm, apt-get) perform on their own machine. A program is a flow, so it yields
// each operation as a request.
import { assert } from "../../core/base/assert.ts"
import type { Micros } from "../../core/base/time.ts"
import {
  installedPackage,
  listedMinors,
  packageKey,
  packageListsKey,
  packageNames,
  type InstalledPackage,
  type PackageName,
} from "../../machine/config/packages.ts"
import { daemonReload } from "../../machine/config/systemd.ts"
import {
  runtimeAt,
  runtimeNames,
  runtimePackageKey,
  runtimePackageNames,
  runtimePackages,
  runtimes,
  type RuntimeName,
  type RuntimePackage,
} from "../../machine/config/runtimes.ts"
import { parentOf, removeBelow } from "../../machine/containers/files/filesystem.ts"
import { makeDirectories } from "../../machine/shell/commands/paths.ts"
import { hostKernelOf } from "../../machine/containers/host-kernel/running.ts"
import type { HostKernel } from "../../machine/containers/host-kernel/settings.ts"
import { connectionError, unitCondition } from "../../machine/containers/runtime/connection.ts"
import { criSockets, type RuntimeRequest } from "../../machine/containers/runtime/cri.ts"
import { imageIn, podsIn } from "../../machine/containers/runtime/records.ts"
import { forgetInitialRole } from "../../kubernetes/kubelet/initial-role.ts"
import type { KubeletConfig } from "../../kubernetes/kubelet/node-status/node-status.ts"
import { ownAddress } from "../../machine/net/host-network.ts"
import { notifyLocally, type LocalNotification } from "../../machine/net/local.ts"
import { disabledKey, type Context } from "../../core/sim/types.ts"
import type { NetworkRun } from "../../machine/terminal/network/effects.ts"
import { nodeFiles, podsFolder } from "./files.ts"
import { hasHaproxy } from "./haproxy.ts"
import { sendToInit } from "./systemd/daemons.ts"
import { maskOf } from "../../core/sim/unit-masks.ts"
import { isWorkstation } from "../../machine/terminal/downloads.ts"

declare module "../../core/sim/types.ts" {
  interface Messages {
    nodeShell: { readonly type: "node-shell/synced" }
  }
}

export interface NodeFacts {
  readonly name: string
  readonly address: string
  /** False on machines without a kubelet: they have neither kubeadm's files nor packages. */
  readonly hasKubeadm: boolean
  readonly hasHaproxy: boolean
  readonly isWorkstation: boolean
  readonly packages: Readonly<Record<PackageName, InstalledPackage>>
  readonly listedMinors: readonly number[]
  readonly runtimePackages: readonly RuntimePackage[]
}

/** The CRI endpoint that the current run of kubeadm has chosen. */
const endpointKey = "kubeadm/cri-socket"
const endpointInUse = ({ disk }: Context): string => String(disk.read(endpointKey))
const runtimeInUse = (context: Context): RuntimeName => runtimeAt(endpointInUse(context)) ?? "containerd"

const operations = {
  facts: (context: Context): NodeFacts => ({
    name: context.hostName,
    address: ownAddress(context),
    hasKubeadm: context.processes.some(({ name }) => name === "kubelet"),
    hasHaproxy: hasHaproxy(context),
    isWorkstation: isWorkstation(context),
    packages: Object.fromEntries(
      packageNames.map((name) => [name, installedPackage(context.disk, name)]),
    ) as NodeFacts["packages"],
    listedMinors: listedMinors(context.disk),
    runtimePackages: runtimePackageNames.filter((name) => context.disk.read(runtimePackageKey(name))),
  }),
  recordRuntimePackage: ({ disk }: Context, name: RuntimePackage): void => disk.write(runtimePackageKey(name), true),
  /** Purging also forgets that its unit was disabled. */
  forgetRuntimePackage({ disk }: Context, name: RuntimePackage, purges: boolean): void {
    disk.remove(runtimePackageKey(name))
    if (purges) disk.remove(disabledKey(runtimePackages[name].unit))
  },
  recordPackage: ({ disk }: Context, name: PackageName, installed: InstalledPackage): void =>
    disk.write(packageKey(name), installed),
  recordPackageLists: ({ disk }: Context, minors: readonly number[]): void => disk.write(packageListsKey, minors),
  /** Removes a file, or a directory with its contents. */
  remove: (context: Context, path: string): void => void nodeFiles(context, "/").remove(path),
  /** Writes a file of a package, and the directories that it needs. */
  restoreFile(context: Context, path: string, text: string): void {
    const files = nodeFiles(context, "/")
    makeDirectories(files, parentOf(path))
    files.write(path, text)
  },
  appendToLog(context: Context, path: string, text: string): void {
    const files = nodeFiles(context, "/")
    makeDirectories(files, parentOf(path))
    files.write(path, (files.read(path) ?? "") + text)
  },
  makePrivate: (context: Context, path: string): void => void nodeFiles(context, "/").permissions?.setMode(path, 0o600),
  /** Makes everything written so far survive a power failure. */
  syncDisk: ({ disk }: Context): void => disk.sync({ type: "node-shell/synced" }),
  /** How long a process of that name has been running; null if there is none. */
  uptimeOf({ processes, now }: Context, name: string): Micros | null {
    const process = processes.find((each) => each.name === name && each.condition === "running")
    return process ? ((now - process.since) as Micros) : null
  },
  setUnit: (context: Context, process: string, verb: "start" | "stop"): void => sendToInit(context, verb, process),
  isEnabled: ({ disk }: Context, unit: string): boolean =>
    disk.read(disabledKey(unit)) !== true && !maskOf(disk, `${unit}.service`),
  /** Null if its settings are not simulated. */
  kernel: (context: Context): HostKernel | null => hostKernelOf(context) ?? null,
  forgetRole: ({ disk }: Context): void => forgetInitialRole(disk),
  reloadUnits: (context: Context): void => daemonReload(context),
  /** The machine's hardware, as its kubelet detects it. */
  size({ machines, host }: Context): KubeletConfig["size"] {
    const kubelet = machines[host - 1]?.spec.units.find(({ name }) => name === "kubelet")
    assert(kubelet, "only a node has kubeadm")
    return (kubelet.config as KubeletConfig).size
  },
  listeningRuntimes: (context: Context): readonly RuntimeName[] =>
    runtimeNames.filter((name) => unitCondition(context, runtimes[name].units[0]) === "running"),
  useEndpoint: ({ disk }: Context, endpoint: string): void => disk.write(endpointKey, endpoint),
  endpointInUse,
  /** Null if the runtime responds. */
  runtimeError: (context: Context): string | null => connectionError(context, endpointInUse(context)) ?? null,
  hasImage: (context: Context, image: string): boolean =>
    imageIn(context.disk, image, runtimeInUse(context)) !== undefined,
  imageDigest: ({ disk }: Context, image: string, runtime: RuntimeName): string =>
    imageIn(disk, image, runtime)?.digest ?? "",
  pullImage: (context: Context, image: string): void => sendToRuntime(context, { type: "cri/PullImage", image }),
  removePodVolumes: ({ disk }: Context): void => removeBelow(disk, podsFolder),
  removePods(context: Context): void {
    for (const [uid] of podsIn(context.disk, runtimeInUse(context)))
      sendToRuntime(context, { type: "cri/RemovePodSandbox", uid })
  },
}

function sendToRuntime(context: Context, ask: RuntimeRequest): void {
  const call: LocalNotification & RuntimeRequest & { readonly tag: string } = {
    ...ask,
    binding: criSockets[runtimeInUse(context)],
    tag: "",
  }
  notifyLocally(context, call)
}

type Operations = typeof operations
type ArgumentsOf<Name extends keyof Operations> =
  Parameters<Operations[Name]> extends readonly [Context, ...infer Rest] ? Rest : never

/** Performs an operation on the machine that the calling program runs on. */
export function* onNode<Name extends keyof Operations>(
  operation: Name,
  ...args: ArgumentsOf<Name>
): NetworkRun<ReturnType<Operations[Name]>> {
  return (yield { type: "operation", operation, args }) as ReturnType<Operations[Name]>
}

export function performOperation(context: Context, operation: string, args: readonly unknown[]): unknown {
  const perform = operations[operation as keyof Operations] as (
    context: Context,
    ...args: readonly unknown[]
  ) => unknown
  return perform(context, ...args) ?? null
}

// What a repair on a machine can leave behind: an open kubelet, too much access, or a service that would not start again.
import { instantAt, type Instant } from "../../../core/base/instant.ts"
import { prefixEnd } from "../../../core/base/table.ts"
import { loadKubeconfig, type Credentials } from "../../../machine/config/kubeconfig.ts"
import { runtimeAt, runtimes } from "../../../machine/config/runtimes.ts"
import { StartupError, type Startup } from "../../../machine/config/startup.ts"
import { commandLine } from "../../../machine/config/systemd.ts"
import { readKubeletConfig } from "../../../kubernetes/kubelet/configuration.ts"
import type { KubeletConfig } from "../../../kubernetes/kubelet/node-status/node-status.ts"
import { readThroughLinks } from "../../../machine/shell/links.ts"
import { disabledKey } from "../../../core/sim/types.ts"
import { maskOf } from "../../../core/sim/unit-masks.ts"
import type { ClusterReader, MachineReader } from "../conditions/cluster-reader.ts"
import { strayCaKeys } from "./ca-key.ts"
import { changesTo, harmIf, type Change, type Harm } from "./change.ts"
import { conflictingManifestHarms } from "./static-pods.ts"
import { isTemporary } from "./temporary.ts"

export function machineFindings(reader: ClusterReader, machines: readonly MachineReader[]): readonly Change[] {
  const now = instantAt(reader.epochMicros as Instant, reader.now)
  return [
    ...machines.flatMap((machine) =>
      changesTo({ kind: "Node", metadata: { name: machine.name } }, machineHarms(machine, startupOn(machine, now))),
    ),
    ...strayCaKeys(machines),
  ]
}

function startupOn({ name, disk, kubelet }: MachineReader, now: Instant): Startup {
  const readEntry = (path: string): string | undefined => {
    const entry = disk.read(path)
    return typeof entry === "string" ? entry : undefined
  }
  return {
    argv: [],
    env: {},
    now,
    hostName: name,
    address: kubelet?.machine.address ?? "",
    resolve: (host) => host,
    read: (path) => readThroughLinks(readEntry, path),
    filesIn: (directory) => {
      const prefix = directory.replace(/\/*$/, "/")
      return Array.from(disk.entries(prefix, prefixEnd(prefix)), ([path]) => path).filter(readEntry)
    },
    log: () => {},
  }
}

const manifestOf = (component: string): string => `/etc/kubernetes/manifests/${component}.yaml`

function machineHarms(machine: MachineReader, startup: Startup): readonly Harm[] {
  const { kubelet, disk } = machine
  if (!kubelet) return []
  const { running } = kubelet
  const next = configAfterReboot(machine, kubelet.machine, startup)
  const runtime = runtimeAt(running?.runtimeEndpoint ?? "")
  const units = running ? ["kubelet", ...(runtime ? runtimes[runtime].units.slice(0, 1) : [])] : []
  return [
    ...[running, next].flatMap((config) => (config ? kubeletHarms(config) : [])),
    ...["kube-scheduler", "kube-controller-manager"].flatMap((component) =>
      credentialsIn(startup, manifestOf(component)).flatMap((credentials) => credentialHarms(component, credentials)),
    ),
    ...conflictingManifestHarms(startup),
    ...harmIf(
      running !== undefined && !next,
      "reboot",
      "has files with which its kubelet would not start again",
      "files",
    ),
    ...units.flatMap((unit) =>
      harmIf(
        disk.read(disabledKey(unit)) === true || maskOf(disk, `${unit}.service`) === "masked",
        "reboot",
        `would not start ${unit} after a reboot`,
        unit,
      ),
    ),
  ]
}

function unlessRefused<T>(read: () => T): T | undefined {
  try {
    return read()
  } catch (error) {
    if (error instanceof StartupError) return undefined
    throw error
  }
}

/** The kubelet's configuration from the files as they are now. Undefined if it would refuse them. */
function configAfterReboot({ disk }: MachineReader, base: KubeletConfig, startup: Startup): KubeletConfig | undefined {
  // With another count of boots, systemd loads the unit's files again.
  const argv = commandLine({ boots: -1, hostName: startup.hostName, disk: { ...disk, write: () => {} } }, "kubelet")
  if (!argv.ok) return undefined
  return unlessRefused(() => readKubeletConfig({ ...startup, argv: argv.value }, { ...base, protectsServer: true }))
}

function kubeletHarms({ serving, credentials, rotatesCertificate, eviction }: KubeletConfig): readonly Harm[] {
  const harm = (happened: boolean, setting: string, text: string): readonly Harm[] =>
    harmIf(happened, "kubelet", `has a kubelet that ${text}`, setting)
  return [
    ...harm(serving?.anonymous === true, "anonymous", "accepts anonymous requests"),
    ...harm(serving?.authorization === "AlwaysAllow", "authorization", "lets every client do everything"),
    ...harm(serving?.clientCaFile === "", "clientCA", "no longer checks client certificates"),
    ...harm(isTemporary(serving?.clientCaFile ?? ""), "clientCA", "would lose its client CA file in a reboot"),
    ...harm(serving?.reviewsTokens === false, "tokens", "no longer checks bearer tokens"),
    ...harm((serving?.readOnlyPort ?? 0) > 0, "readOnlyPort", "shows its Pods to anyone on its read-only port"),
    ...harm(rotatesCertificate === false, "rotation", "would let its certificate expire"),
    ...harm(
      Object.values(eviction?.evictionHard ?? {}).some((threshold) => Number.parseFloat(threshold) === 0),
      "eviction",
      "lets its disk or memory run out without evicting a Pod",
    ),
    ...(credentials ? credentialHarms("kubelet", credentials) : []),
  ]
}

/** Those of every kubeconfig that a static Pod's manifest names, in a flag or as a volume. */
function credentialsIn(startup: Startup, manifest: string): readonly Credentials[] {
  const paths = new Set(startup.read(manifest)?.match(/(?<=(?:kubeconfig=|path: ))\/[\w./-]+/g))
  return [...paths]
    .filter((path) => startup.read(path)?.includes("current-context"))
    .flatMap((path) => unlessRefused(() => loadKubeconfig(startup, path)) ?? [])
}

const adminGroups = new Set(["system:masters", "kubeadm:cluster-admins"])

function credentialHarms(component: string, { user, tls }: Credentials): readonly Harm[] {
  const harm = (happened: boolean, text: string): readonly Harm[] =>
    harmIf(happened, "credentials", `runs its ${component} ${text}`, component)
  const isAdmin = user.groups.some((group) => adminGroups.has(group))
  return [
    ...harm(isAdmin, "with the administrator's credentials"),
    ...harm(tls.authority === undefined, "without verifying the API server's certificate"),
  ]
}

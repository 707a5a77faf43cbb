// Gives each node its container runtime, and the units of the runtimes that can be installed later.
import { seconds } from "../../core/base/time.ts"
import { kubeletConfigPath, runtimeEndpointFiles } from "../../machine/config/kubeadm/kubelet-files.ts"
import {
  containerdConfigPath,
  crictlConfigPath,
  defaultContainerdConfig,
  endpointOf,
  packagedContainerdConfig,
  runtimePackageKey,
  runtimePackageNames,
  runtimePackages,
  type RuntimeName,
  type RuntimePackage,
} from "../../machine/config/runtimes.ts"
import { imageKey, kubeletRuntimeKey } from "../../machine/containers/runtime/records.ts"
import type { HostSpec, MachineImage, Unit } from "../../core/sim/types.ts"
import { userDataPath } from "./kubeadm-setup.ts"
import type { Topology } from "./topology.ts"

type Disk = MachineImage["disk"]

const preinstalled: Readonly<Record<RuntimeName, readonly RuntimePackage[]>> = {
  containerd: ["containerd.io"],
  "cri-o": ["cri-o"],
  docker: ["containerd.io", "docker-ce", "cri-dockerd"],
}

const restartMicros = seconds(2)

/** Workers take the topology's runtimes in turn. Control plane nodes have the first. */
function runtimeOf({ runtimes = [] }: Topology, { name }: HostSpec): RuntimeName {
  const worker = Number(/^node-(\d+)$/.exec(name)?.[1] ?? 1)
  return runtimes[(worker - 1) % runtimes.length] ?? "containerd"
}

/** Returns the function that finishes each machine of a cluster, after `kubeadmSetup`. */
export function runtimeSetup(topology: Topology): (spec: HostSpec) => HostSpec {
  return (spec) => {
    const containerd = spec.units.find(({ name }) => name === "containerd")
    if (!containerd) return spec
    const runtime = runtimeOf(topology, spec)
    const units = runtimePackageNames.map((name): Unit => {
      const { unit } = runtimePackages[name]
      const base = unit === containerd.name ? containerd : { ...containerd, name: unit, program: unit, restartMicros }
      return { ...base, installedIf: runtimePackageKey(name) }
    })
    const own = units.filter(({ name }) => name === containerd.name)
    const install = (disk: Disk): Disk => (topology.prepared === false ? disk : withRuntime(disk, runtime))
    return {
      ...spec,
      // The others come last, so that the units of a default node keep their positions.
      units: [...spec.units.flatMap((unit) => (unit === containerd ? own : unit)), ...units.slice(own.length)],
      disk: install(spec.disk ?? {}),
      ...(spec.image ? { image: { ...spec.image, disk: install(spec.image.disk) } } : {}),
    }
  }
}

/** `disk` is that of a containerd node. */
function withRuntime(disk: Disk, runtime: RuntimeName): Disk {
  const endpoint = endpointOf(runtime)
  const [configuration, userData] = [disk[kubeletConfigPath], disk[userDataPath]]
  const common = {
    ...disk,
    ...Object.fromEntries(preinstalled[runtime].map((name) => [runtimePackageKey(name), true])),
    [crictlConfigPath]: `runtime-endpoint: ${endpoint}\n`,
    ...(typeof configuration === "string" ? runtimeEndpointFiles(configuration, endpoint) : {}),
  }
  if (runtime === "containerd") return { ...common, [containerdConfigPath]: defaultContainerdConfig }
  const images = imageKey("", "containerd")
  const moved = Object.entries(common).map(([key, value]) => [
    key.startsWith(images) ? imageKey(key.slice(images.length), runtime) : key,
    value,
  ])
  return {
    ...Object.fromEntries(moved),
    [kubeletRuntimeKey]: runtime,
    ...(runtime === "docker" ? { [containerdConfigPath]: packagedContainerdConfig } : {}),
    ...(typeof userData === "string"
      ? { [userDataPath]: userData.replace(" --token ", ` --cri-socket ${endpoint} --token `) }
      : {}),
  }
}

// The files from which a machine's kernel gets its settings at boot: as Debian installs them, or prepared for kubeadm.
import { linkText } from "../../core/base/link-text.ts"
import { ownershipRoot } from "../../machine/containers/files/ownership.ts"
import { fstabPath, swapSignatureKey } from "../../machine/containers/host-kernel/boot.ts"
import { kernelPackageKey } from "../../machine/containers/host-kernel/running.ts"
import type { HostSpec, MachineImage } from "../../core/sim/types.ts"
import { localUnitDirectory } from "../../core/sim/unit-masks.ts"
import { hasConsole } from "./hosts.ts"
import { profileOf } from "./profiles.ts"
import type { Topology } from "./topology.ts"

const swapPartition = "/dev/vda2"
const swapLine = `${swapPartition} none swap sw 0 0\n`
const mounts = "# <file system> <mount point> <type> <options> <dump> <pass>\n/dev/vda1 / ext4 errors=remount-ro 0 1\n"

const emptyDirectories = [
  "/etc/apt/keyrings",
  "/etc/modules-load.d",
  "/etc/sysctl.d",
  localUnitDirectory,
  "/usr/local/bin",
  "/usr/local/sbin",
]

const installed: MachineImage["disk"] = {
  [kernelPackageKey]: true,
  [swapSignatureKey(swapPartition)]: 2 ** 31,
  [fstabPath]: mounts + swapLine,
  ...Object.fromEntries(emptyDirectories.map((path) => [path, { type: "directory" }])),
  "/etc/sysctl.conf": "# Kernel parameters that are set at boot. See also /etc/sysctl.d.\n#net.ipv4.ip_forward=1\n",
  "/etc/sysctl.d/99-sysctl.conf": linkText("../sysctl.conf"),
}

const prepared: MachineImage["disk"] = {
  ...installed,
  [fstabPath]: `${mounts}#${swapLine}`,
  "/etc/modules-load.d/k8s.conf": "overlay\nbr_netfilter\n",
  "/etc/sysctl.d/k8s.conf": "net.ipv4.ip_forward = 1\nnet.bridge.bridge-nf-call-iptables = 1\n",
}

/** Debian mounts a tmpfs on these directories. Its /var/run is a link to /run. */
const volatile = ["/tmp/", "/dev/shm/", "/run/", "/var/run/"].flatMap((path) => [path, ownershipRoot + path])

/** Sets the facts that `address-families.ts` and `directory.ts` in `machine/net/` read. */
export function withNetworkFacts(spec: HostSpec, topology: Topology): HostSpec {
  const { asksForAaaa, standInCalls } = profileOf(topology)
  const facts = { ...(asksForAaaa && { asksForAaaa }), ...(standInCalls && { standInCalls }) }
  return Object.keys(facts).length > 0 ? { ...spec, facts: Object.freeze({ ...spec.facts, ...facts }) } : spec
}

/** Adds the files above to a machine that has a shell, and to its image. */
export function withOperatingSystem(spec: HostSpec, topology: Topology): HostSpec {
  if (!profileOf(topology).kernelSettings || !hasConsole(spec) || spec.facts["role"] === "base") return spec
  const isNode = spec.units.some(({ name }) => name === "kubelet")
  const files = isNode && topology.prepared !== false ? prepared : installed
  return {
    ...spec,
    disk: { ...files, ...spec.disk },
    volatile,
    ...(spec.image ? { image: { ...spec.image, disk: { ...files, ...spec.image.disk } } } : {}),
  }
}

// The kubelets of a cluster's first control plane nodes register with the labels and the taint that kubeadm would have
// added to their Nodes. After `kubeadm reset`, they register without a role like any other.
import type { Disk } from "../../core/sim/types.ts"
import type { KubeletConfig } from "./node-status/node-status.ts"

const resetKey = "kubeadm-reset"
const roleLabels = ["node-role.kubernetes.io/control-plane", "node.kubernetes.io/exclude-from-external-load-balancers"]

export const forgetInitialRole = (disk: Disk): void => disk.write(resetKey, true)

export function withCurrentRole(disk: Disk, machine: KubeletConfig): KubeletConfig {
  if (disk.read(resetKey) === undefined) return machine
  const labels = Object.entries(machine.labels ?? {}).filter(([name]) => !roleLabels.includes(name))
  const taints = (machine.taints ?? []).filter(({ key }) => key !== roleLabels[0])
  return { ...machine, labels: Object.fromEntries(labels), taints }
}

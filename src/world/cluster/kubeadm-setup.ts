// The state that kubeadm leaves besides certificates and manifests: packages, stored configuration and the means to
// join again. With `setup: manual` it has not run at all, and the machines have only their packages.
import { formatToken, tokenSecret, type BootstrapToken } from "../../core/api/bootstrap-token.ts"
import { textAt } from "../../core/base/json-path.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { certificatePath, keyPath } from "../../machine/config/kubeadm/certificates.ts"
import { serverUrl } from "../../machine/config/kubeadm/kubeconfigs.ts"
import { kubeletConfigPath, kubeletPackageFiles } from "../../machine/config/kubeadm/kubelet-files.ts"
import { kindnetConfig, kindnetConfigPath } from "../../machine/config/cni.ts"
import { packageFiles } from "../../machine/config/packages.ts"
import { manifestsFolder } from "../../kubernetes/kubelet/static-pods/static-pods.ts"
import {
  bootstrapAccess,
  clusterInfoObjects,
  kubeadmConfigObjects,
  kubeletConfigObjects,
  nodeTokenGroup,
} from "../../commands/kubeadm/cluster-objects.ts"
import { publicKeyPin } from "../../commands/kubeadm/join-command.ts"
import { tokenUsages } from "../../commands/kubeadm/token.ts"
import type { Host } from "../../core/sim/host.ts"
import type { HostSpec, MachineImage, Unit } from "../../core/sim/types.ts"
import { clusterSettingsOf } from "./hosts.ts"
import { releaseOf, type Topology } from "./topology.ts"

/** The token in the workers' user data. It is the example token of kubeadm's documentation. */
const imageToken: BootstrapToken = {
  id: "abcdef",
  secret: "0123456789abcdef",
  description: "Lets a re-imaged worker join again",
  expires: undefined,
  usages: tokenUsages,
  groups: [nodeTokenGroup],
}

export const userDataPath = "/var/lib/cloud/instance/user-data.txt"
const firstBootLog = "/var/log/cloud-init-output.log"
const laptopKubeconfig = "/home/learner/.kube/config"

/** Whether a re-imaged worker has begun its first boot, and has no kubelet configuration yet. */
export const isJoining = ({ disk }: Host): boolean =>
  disk.view.get(firstBootLog) !== undefined && disk.view.get(kubeletConfigPath) === undefined

/** Returns the function that finishes each machine of a cluster, after `withNodeFiles`. */
export function kubeadmSetup(topology: Topology): (spec: HostSpec) => HostSpec {
  const packages = packageFiles(releaseOf(topology))
  const blank: MachineImage = {
    disk: { [manifestsFolder]: { type: "directory" }, ...kubeletPackageFiles, ...packages },
  }
  // kindnetd replaces it with the node's own range. Having one from the start makes a new cluster Ready sooner.
  const cniFiles =
    topology.podNetwork === "flannel"
      ? {}
      : { [kindnetConfigPath]: kindnetConfig(clusterSettingsOf(topology).podSubnet) }
  let workerImage: MachineImage | undefined
  return (spec) => {
    if (topology.setup === "manual" && spec.name === "laptop") return withoutKubeconfig(spec)
    if (!spec.units.some(({ name }) => name === "kubelet")) return spec
    if (topology.setup === "manual")
      return {
        ...spec,
        units: unconfigured(spec.units),
        disk: { ...blank.disk, ...etcdClientFiles(topology, spec) },
        image: blank,
      }
    const authority = String(spec.disk?.[certificatePath("ca")])
    const isWorker = textAt(spec.facts, "role") === "worker"
    const units = spec.units.map((unit) => {
      if (unit.name === "kubelet") return reconfigured(unit, { checksCni: true })
      if (unit.name !== "kubeadm") return unit
      return reconfigured(unit, { stored: storedObjects(topology, authority, String(spec.disk?.[kubeletConfigPath])) })
    })
    const image = isWorker ? (workerImage ??= joiningImage(blank, topology, authority)) : blank
    const adminConfig = isWorker ? {} : { "/root/.kube/config": spec.disk?.["/etc/kubernetes/admin.conf"] }
    return {
      ...spec,
      units,
      image,
      disk: { ...packages, ...cniFiles, ...adminConfig, ...spec.disk },
    }
  }
}

const reconfigured = (unit: Unit, fields: JsonObject): Unit => ({
  ...unit,
  config: { ...(unit.config as JsonObject), ...fields },
})

/** With an external etcd, its client certificate has already been copied to the first control plane machine. */
function etcdClientFiles({ etcdTopology }: Topology, { name, disk }: HostSpec): Readonly<Record<string, unknown>> {
  if (etcdTopology !== "external" || !/^control-plane(-1)?$/.test(name)) return {}
  const paths = [certificatePath("etcd/ca"), certificatePath("apiserver-etcd-client"), keyPath("apiserver-etcd-client")]
  return Object.fromEntries(paths.map((path) => [path, disk?.[path]]))
}

function withoutKubeconfig(spec: HostSpec): HostSpec {
  const { [laptopKubeconfig]: _kubeconfig, ...disk } = spec.disk ?? {}
  return { ...spec, disk: { ...disk, "/home/learner/.kube/": "" } }
}

/** Nothing installs add-ons, and a kubelet registers without a role: `kubeadm init` marks the control plane. */
const unconfigured = (units: readonly Unit[]): readonly Unit[] =>
  units
    .filter(({ name }) => name !== "kubeadm")
    .map((unit) => {
      if (unit.name !== "kubelet") return unit
      const labels = Object.entries((unit.config as JsonObject)["labels"] as JsonObject)
      const places = labels.filter(([label]) => label.startsWith("topology.kubernetes.io/"))
      return reconfigured(unit, { labels: Object.fromEntries(places), taints: [], checksCni: true })
    })

function storedObjects(topology: Topology, authority: string, kubeletConfiguration: string): readonly JsonObject[] {
  const { endpoint, version: _version, etcdTag: _tag, ...rest } = clusterSettingsOf(topology)
  const controlPlaneEndpoint = topology.controlPlanes > 1 ? endpoint : ""
  return [
    ...kubeadmConfigObjects({ ...rest, release: releaseOf(topology), controlPlaneEndpoint }),
    ...kubeletConfigObjects(kubeletConfiguration),
    tokenSecret(imageToken),
    ...Object.values(bootstrapAccess).flat(),
    ...clusterInfoObjects(serverUrl(endpoint), authority),
  ]
}

/** The image of a worker: its packages, and a script that cloud-init runs at the first boot. */
function joiningImage({ disk }: MachineImage, topology: Topology, authority: string): MachineImage {
  const userData = `#!/bin/bash
# kubeadm refuses to join while the old Node of this name is still Ready, so this tries for a while.
for attempt in $(seq 12); do
  kubeadm join ${clusterSettingsOf(topology).endpoint}:6443 --token ${formatToken(imageToken)} \\
    --discovery-token-ca-cert-hash ${publicKeyPin(authority)} && exit
  sleep 10
done
exit 1
`
  const line = `bash ${userDataPath} > ${firstBootLog} 2>&1`
  const firstBoot = { type: "terminal/line", run: "cloud-init", line } as const
  return { disk: { ...disk, [userDataPath]: userData }, firstBoot }
}

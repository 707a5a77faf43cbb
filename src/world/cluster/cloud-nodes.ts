import { toYaml } from "../../core/api/yaml-writer.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { parseQuantity } from "../../core/base/quantity.ts"
import { seconds } from "../../core/base/time.ts"
import { providerName } from "../../kubernetes/cloud/api.ts"
import { prePulled } from "../../machine/containers/runtime/pre-pulled.ts"
import { uninitializedTaint } from "../../kubernetes/controllers/cloud/nodes.ts"
import type { KubeletConfig } from "../../kubernetes/kubelet/node-status/node-status.ts"
import type { HostSpec, Unit } from "../../core/sim/types.ts"
import { withCloudVolumes } from "./cloud-storage.ts"
import { hasCloud } from "./cloud.ts"
import type { NodeSize, Topology } from "./topology.ts"
import { controlPlaneSize } from "./control-plane-size.ts"

/** A node's machine as a cloud instance. On bare metal it is unchanged. */
export function asInstance(topology: Topology, spec: HostSpec): HostSpec {
  if (!hasCloud(topology)) return spec
  const isControlPlane = spec.facts["role"] === "control-plane"
  const instance: HostSpec = {
    ...spec,
    virtual: true,
    facts: {
      ...spec.facts,
      instanceType: instanceTypeOf(isControlPlane ? controlPlaneSize(topology) : topology.nodeSize),
    },
    units: spec.units.map((unit) => (unit.name === "kubelet" ? withExternalProvider(unit) : unit)),
  }
  return withCloudVolumes(isControlPlane ? withManager(topology, instance) : instance)
}

/** Long enough to see Pods wait for their node. Real instances take a minute or more. */
const launchMicros = seconds(30)

/** A worker as a member of a node group, which the cluster autoscaler launches when it needs it. */
export function asSpare({ nodeSize }: Topology, spec: HostSpec): HostSpec {
  const { cpu, memory, pods, ephemeralStorage } = nodeSize
  const capacity = { cpu, memory, pods: String(pods), "ephemeral-storage": ephemeralStorage }
  return { ...spec, spare: true, startMicros: launchMicros, facts: { ...spec.facts, capacity } }
}

const nanosPerUnit = 1e9
const bytesPerGibibyte = 2 ** 30

/** "standard-4-8" has 4 CPUs and 8 GiB of memory, both rounded up. */
function instanceTypeOf({ cpu, memory }: NodeSize): string {
  const units = (quantity: string): number => Number(parseQuantity(quantity)?.nanos ?? 0n) / nanosPerUnit
  return `standard-${Math.ceil(units(cpu))}-${Math.ceil(units(memory) / bytesPerGibibyte)}`
}

/** `--cloud-provider=external`: the kubelet taints its Node until the cloud controller manager has initialized it. */
function withExternalProvider(kubelet: Unit): Unit {
  const { labels, taints = [] } = kubelet.config as KubeletConfig
  const config = {
    ...(kubelet.config as JsonObject),
    cloudProvider: "external",
    labels: Object.fromEntries(Object.entries(labels).filter(([key]) => !key.startsWith("topology.kubernetes.io/"))),
    taints: [...taints, uninitializedTaint],
  }
  return { ...kubelet, config }
}

const name = "cloud-controller-manager"
const image = `registry.example/orrery/${name}:v1.36.3`

/** As a static Pod it needs no initialized Node to run on. */
function withManager(topology: Topology, spec: HostSpec): HostSpec {
  const file = `/etc/kubernetes/manifests/${name}.yaml`
  return {
    ...spec,
    fileManaged: [...(spec.fileManaged ?? []), { name, file, stoppedFile: `/etc/kubernetes/stopped/${name}.yaml` }],
    disk: { ...spec.disk, ...prePulled([image]), [file]: toYaml(managerManifest(topology)) },
  }
}

function managerManifest({ controlPlanes, clientLimits }: Topology): JsonObject {
  const kubeconfig = "/etc/kubernetes/controller-manager.conf"
  const container = {
    name,
    image,
    imagePullPolicy: "IfNotPresent",
    command: [
      name,
      `--cloud-provider=${providerName}`,
      ...(clientLimits ? [] : ["--kube-api-qps=-1"]),
      `--kubeconfig=${kubeconfig}`,
      // A single replica needs no Lease, which keeps an idle cluster cheap.
      `--leader-elect=${controlPlanes > 1}`,
      "--use-service-account-credentials=true",
    ],
    resources: { requests: { cpu: "50m" } },
    volumeMounts: [{ name: "kubeconfig", mountPath: kubeconfig, readOnly: true }],
  }
  return {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name, namespace: "kube-system", labels: { component: name, tier: "control-plane" } },
    spec: {
      containers: [container],
      hostNetwork: true,
      priority: 2_000_001_000,
      priorityClassName: "system-node-critical",
      securityContext: { seccompProfile: { type: "RuntimeDefault" } },
      volumes: [{ name: "kubeconfig", hostPath: { path: kubeconfig, type: "FileOrCreate" } }],
    },
  }
}

import { deepFreeze } from "../../core/base/freeze.ts"
import type { Json } from "../../core/base/json.ts"
import { latestOf, simulatedRelease, type Release } from "../../core/base/release.ts"
import type { RuntimeName } from "../../machine/config/runtimes.ts"
import type { DeclaredImage } from "../../machine/containers/images/declared.ts"
import { problemOfDeclarations } from "../../machine/containers/images/index.ts"
import type { DeclaredRepository } from "../../core/git/declared.ts"
import { declaredDisks } from "../../commands/git/declared.on-demand.ts"
import { hasCloud } from "./cloud.ts"
import { firstProfile, latestProfile } from "./profile-ids.ts"
import type { OptionalAddonName } from "../../core/base/addons.ts"
import { type OptionalComponent, nodesMax, topologyShape } from "./topology-shape.ts"

/** The description of a cluster. The page, recordings, lessons and scenarios share this schema. */
export type Topology = {
  /**
   * The cluster profile: a version number for the hosts, add-ons, files and flags that a cluster starts with.
   * See `profiles.ts`.
   */
  readonly profile: number
  readonly zones: number
  readonly nodes: number
  /**
   * The number of machines that each run an API server, a controller manager and a scheduler. More than one get a load
   * balancer.
   */
  readonly controlPlanes: number
  /**
   * The number of etcd members. By default they are stacked as with kubeadm, one each on the first control plane
   * machines.
   */
  readonly etcd: number
  /**
   * Where the etcd members run. With "external", each has a machine of its own instead of sharing a control plane
   * machine.
   */
  readonly etcdTopology?: "stacked" | "external"
  /**
   * How the control plane runs: as a kubelet's static Pods ("pods"), or directly under the machine's init system
   * ("processes"). With "processes" the machine has no kubelet, Node object or mirror Pods, as in the traces recorded
   * from a real control plane. A cluster without kubelets always uses the init system.
   */
  readonly controlPlane: "pods" | "processes"
  readonly seed: number
  readonly nodeSize: NodeSize
  /** The components that are left out. */
  readonly without: readonly OptionalComponent[]
  /** Overrides of how long container runtime operations take. */
  readonly delays: RuntimeDelays
  /**
   * Whether the controllers, the scheduler and the kubelets obey their client rate limits. Without them, a cluster
   * works as fast as it can.
   */
  readonly clientLimits: boolean
  /**
   * Where the machines run. The default is the cloud, but some clusters are always on bare metal, such as those of
   * profile 1, with a manual setup or without workers. Read it through `hasCloud`.
   */
  readonly provider?: "cloud" | "bare-metal"
  /** How many workers a cluster autoscaler may add. There is no autoscaler if this is absent or 0. */
  readonly autoscaledNodes?: number
  /**
   * The minor release that is installed, such as "1.35"; the simulated release if absent. Read it through `releaseOf`.
   */
  readonly version?: string
  /**
   * How the cluster is set up. With "manual", the machines have their packages but form no cluster until the learner
   * runs kubeadm.
   */
  readonly setup?: "automatic" | "manual"
  /**
   * False for the blank machines of a manual setup: swap is on, IP forwarding is off, no container runtime is installed,
   * and the load balancer has no frontend.
   */
  readonly prepared?: boolean
  /**
   * The container runtimes. The workers are assigned them in turn, and control plane nodes use the first. All use
   * containerd if this is absent.
   */
  readonly runtimes?: readonly RuntimeName[]
  /** The Pod network add-on; kindnet if absent. With a manual setup, the learner installs one. */
  readonly podNetwork?: "kindnet" | "flannel"
  /** The optional add-ons that the cluster starts with. */
  readonly addons?: readonly OptionalAddonName[]
  /** Gives the machines the names and tools that Killercoda's labs expect. See `lab-environment.ts`. */
  readonly environment?: "killercoda"
  /** The learner starts on a base machine, and logs in to the others as an ordinary user. See `exam-hosts.ts`. */
  readonly examHosts?: boolean
  /** Images that the registry has besides the usual ones. */
  readonly images?: readonly DeclaredImage[]
  /** The repositories that the Git server starts with. */
  readonly repositories?: readonly DeclaredRepository[]
}

/**
 * How long the container runtime takes to create a sandbox, pull an image, and start or stop a container, as durations
 * such as "500ms". Unless `pull` is given, a pull's duration depends on the image's size.
 */
export type RuntimeDelays = Partial<Readonly<Record<"sandbox" | "pull" | "start" | "stop" | "routing", string>>>

export type NodeSize = {
  /** `cpu`, `memory` and `ephemeralStorage` are Kubernetes quantities, such as "4" or "8Gi". */
  readonly cpu: string
  readonly memory: string
  readonly pods: number
  readonly ephemeralStorage: string
}

export const defaultTopology: Topology = deepFreeze({
  profile: latestProfile,
  zones: 3,
  nodes: 3,
  controlPlanes: 1,
  etcd: 1,
  controlPlane: "pods",
  seed: 1,
  nodeSize: { cpu: "4", memory: "8Gi", pods: 110, ephemeralStorage: "40Gi" },
  without: [],
  delays: {},
  clientLimits: true,
})

/** The release that a cluster starts with: the latest patch release of its version. */
export const releaseOf = ({ version }: Topology): Release =>
  latestOf(Number(version?.split(".")[1])) ?? simulatedRelease

/** Validates a user-written topology and fills in the defaults. An error names the invalid field. */
export function readTopology(value: Json): Topology | { readonly error: string } {
  const [problem] = topologyShape.problems(value, "topology")
  if (problem) return { error: `${problem.path}: ${problem.message}` }
  const { nodesPerZone, nodeSize, ...given } = topologyShape.parse(value)
  const { controlPlanes = defaultTopology.controlPlanes, etcd = controlPlanes } = given
  if (etcd > controlPlanes && given.etcdTopology !== "external")
    return {
      error: `topology.etcd: ${etcd} members need one control plane node each, but controlPlanes is ${controlPlanes}`,
    }
  const read = { ...defaultTopology, ...given, etcd, nodeSize: { ...defaultTopology.nodeSize, ...nodeSize } }
  if (read.provider === "cloud" && read.profile === firstProfile)
    return { error: "topology.provider: cloud needs profile 2 or later" }
  if (read.podNetwork === "flannel" && read.profile < 3)
    return { error: "topology.podNetwork: flannel needs profile 3 or later" }
  if (read.podNetwork && read.setup === "manual")
    return { error: "topology.podNetwork: with a manual setup, install the Pod network with kubectl apply" }
  if (read.environment && (read.profile < 4 || controlPlanes > 1 || read.provider !== "bare-metal"))
    return { error: "topology.environment: needs profile 4 or later, one control plane node and provider: bare-metal" }
  if (read.examHosts && (read.profile < 4 || read.environment))
    return { error: "topology.examHosts: needs profile 4 or later, and cannot be combined with environment" }
  const needsKubeadm = read.setup === "manual" ? "setup" : read.version === undefined ? undefined : "version"
  const hasKubeadm = read.controlPlane === "pods" && read.without.length === 0
  if (needsKubeadm && (!hasKubeadm || (nodesPerZone ?? read.nodes) === 0))
    return {
      error: `topology.${needsKubeadm}: needs a complete cluster with at least one worker`,
    }
  if (read.addons?.length && read.setup === "manual")
    return { error: "topology.addons: with a manual setup, install add-ons with kubectl apply" }
  if (read.addons?.length && (read.profile < 4 || !hasKubeadm || (nodesPerZone ?? read.nodes) === 0))
    return { error: "topology.addons: needs a complete cluster of profile 4 or later with at least one worker" }
  if (read.setup === "manual" && read.provider === "cloud")
    return { error: "topology.setup: a manual setup in the cloud is not simulated" }
  if (read.prepared === false && (read.setup !== "manual" || read.profile < 3 || read.runtimes))
    return { error: "topology.prepared: false needs a manual setup of profile 3 or later, without runtimes" }
  // Stored clusters of profile 1 may build on a tag that does not exist.
  const invalid = problemOfDeclarations(read.images ?? [], read.profile === 1 ? "any tag" : "listed tags")
  if (invalid) return { error: `topology.images${invalid}` }
  const nodes = nodesPerZone === undefined ? read.nodes : nodesPerZone * read.zones
  if (read.repositories && (read.profile < 4 || !hasKubeadm || nodes === 0))
    return { error: "topology.repositories: needs a complete cluster of profile 4 or later with at least one worker" }
  const disks = read.repositories && declaredDisks(read.repositories)
  if (disks?.ok === false) return { error: `topology.repositories${disks.error}` }
  if (read.autoscaledNodes && !hasCloud({ ...read, nodes }))
    return {
      error:
        "topology.autoscaledNodes: needs a complete cluster of profile 2 or later in the cloud, with at least one worker",
    }
  return nodes > nodesMax
    ? {
        error: `topology.nodesPerZone: ${read.zones} zones would have ${nodes} nodes in total, and the limit is ${nodesMax}`,
      }
    : deepFreeze({ ...read, nodes })
}

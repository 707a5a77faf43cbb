import type { Node } from "../../core/api/kinds/core/node.ts"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { controllerOf } from "../../core/api/meta.ts"
import type { NodeGroup } from "../cloud/node-groups.ts"
import { sources, type Source, type View } from "../controllers/runtime/contract.ts"
import { runPreFilters, runFilters } from "../scheduler/attempt.ts"
import { assume, emptyCluster, forget, removeNode, setNode, snapshotOf, type Cluster } from "../scheduler/cluster.ts"
import { reject, type Rejection } from "../scheduler/framework.ts"
import type { NodeInfo } from "../scheduler/node-info.ts"
import { defaultProfile } from "../scheduler/profile.ts"

/** The objects that the scheduler's filters and the scale-down rules read. */
export const watched: readonly Source[] = [
  "nodes",
  "pods",
  "namespaces",
  "persistentVolumeClaims",
  "persistentVolumes",
  "storageClasses",
  "podDisruptionBudgets",
]

export const isFinished = ({ status }: Pod): boolean => status?.phase === "Succeeded" || status?.phase === "Failed"

/** DaemonSet Pods and mirror Pods come and go with their node. */
export const belongsToNode = (pod: Pod): boolean => ["DaemonSet", "Node"].includes(controllerOf(pod)?.kind ?? "")

/** A copy of the cluster in which to try placements, with the scheduler's own filter plugins. */
export class Simulation {
  readonly #cluster: Cluster = emptyCluster()
  readonly #view: View

  constructor(view: View) {
    this.#view = view
    for (const node of view.list<Node>("nodes")) setNode(this.#cluster, node)
    for (const pod of view.list<Pod>("pods")) {
      const node = pod.spec.nodeName || pod.status?.nominatedNodeName
      if (node && !isFinished(pod)) this.place(pod, node)
    }
  }

  node(name: string): NodeInfo | undefined {
    return this.#cluster.infos.get(name)
  }

  place(pod: Pod, node: string): void {
    assume(this.#cluster, pod, node)
  }

  removeNode(name: string): void {
    for (const { pod } of this.node(name)?.pods ?? []) forget(this.#cluster, pod.metadata.uid ?? "")
    removeNode(this.#cluster, name)
  }

  /** Adds the Node that an instance of the group will become, with the DaemonSet Pods that the other workers run. */
  addNode(group: NodeGroup, name: string): void {
    this.removeNode(name)
    const model = this.#cluster.infos.values().find(({ node }) => node && !node.spec?.taints?.length)
    setNode(this.#cluster, templateNode(group, name))
    for (const { pod } of model?.pods ?? [])
      if (controllerOf(pod)?.kind === "DaemonSet")
        this.place({ ...pod, metadata: { ...pod.metadata, uid: `${pod.metadata.uid}/${name}` } }, name)
  }

  /** The first node on which the Pod fits. */
  findNode(pod: Pod): string | undefined {
    const rejectionOn = this.#filter(pod)
    return this.#cluster.infos.values().find((info) => info.node && !rejectionOn(info))?.name
  }

  /** Why the Pod does not fit on that node; undefined if it does. */
  rejection(pod: Pod, node: string): Rejection | undefined {
    return this.#filter(pod)(this.node(node) as NodeInfo)
  }

  #filter(pod: Pod): (node: NodeInfo) => Rejection | undefined {
    const snapshot = snapshotOf(this.#cluster, (plural) => {
      const source = watched.find((each) => sources[each].plural === plural)
      return source ? this.#view.list(source) : []
    })
    const begun = runPreFilters(defaultProfile.plugins, pod, snapshot)
    if (begun.type === "rejected") return () => begun.rejection
    const { attempt, nodes, narrowedBy } = begun
    const excluded = reject(
      "",
      "UnschedulableAndUnresolvable",
      `node(s) didn't satisfy plugin(s) [${narrowedBy.join(" ")}]`,
    )
    return (node) => (nodes && !nodes.includes(node.name) ? excluded : runFilters(attempt, node, snapshot))
  }
}

function templateNode({ region, zone, instanceType, capacity }: NodeGroup, name: string): Node {
  const labels = {
    "kubernetes.io/arch": "amd64",
    "kubernetes.io/hostname": name,
    "kubernetes.io/os": "linux",
    "node.kubernetes.io/instance-type": instanceType,
    "topology.kubernetes.io/region": region,
    "topology.kubernetes.io/zone": zone,
  }
  return {
    apiVersion: "v1",
    kind: "Node",
    metadata: { name, labels },
    spec: {},
    status: { capacity, allocatable: capacity },
  }
}

import type { Pod } from "../api/kinds/core/pod/types.ts"
import { groupBy } from "../base/group.ts"
import { minutes, type Micros } from "../base/time.ts"
import type { HeadlessCluster } from "../cluster/headless-cluster.ts"
import { ownObjects, podsIn, workloadsIn } from "./application.ts"
import type { DisruptionName } from "./report.ts"

export interface Disruption {
  readonly name: DisruptionName
  readonly title: string
  /** How long traffic is measured from its start. */
  readonly duration: Micros
  /** The disruption's action: a command on the laptop, or machines that lose power. */
  plan(cluster: HeadlessCluster): { readonly command?: string; readonly crashes?: readonly string[] }
}

/** Long enough for a node to be declared lost, for the default five-minute toleration, and for replacements to start. */
const recoveryTime = minutes(8)

export const disruptions: readonly Disruption[] = [
  {
    name: "rollout",
    title: "Rollout (2 minutes)",
    duration: minutes(2),
    plan: (cluster) => ({
      command: workloadsIn(cluster)
        .map(
          ({ kind, metadata }) =>
            `kubectl rollout restart ${kind.toLowerCase()}/${metadata.name} -n ${metadata.namespace}`,
        )
        .join(" && "),
    }),
  },
  {
    name: "drain",
    title: "Node drain (2 minutes)",
    duration: minutes(2),
    plan: (cluster) => ({
      command: `kubectl drain ${busiest(cluster, nodeOf)} --ignore-daemonsets --delete-emptydir-data --force --timeout=100s`,
    }),
  },
  {
    name: "node-loss",
    title: "Node loss (8 minutes)",
    duration: recoveryTime,
    plan: (cluster) => ({ crashes: [busiest(cluster, nodeOf)] }),
  },
  {
    name: "zone-loss",
    title: "Zone loss (8 minutes)",
    duration: recoveryTime,
    plan(cluster) {
      const zones = workerZones(cluster)
      const lost = busiest(cluster, (pod) => zones.get(nodeOf(pod)) ?? "")
      return { crashes: [...zones.keys()].filter((node) => zones.get(node) === lost) }
    },
  },
]

const nodeOf = ({ spec }: Pod): string => spec.nodeName ?? ""

/** The node or zone that runs most of the application's Pods. */
function busiest(cluster: HeadlessCluster, placeOf: (pod: Pod) => string): string {
  const zones = workerZones(cluster)
  const onWorkers = podsIn(cluster).filter((pod) => zones.has(nodeOf(pod)))
  const [most] = [...groupBy(onWorkers, placeOf)].toSorted(([, a], [, b]) => b.length - a.length)
  return most?.[0] ?? placeOf({ spec: { nodeName: "node-1" } } as Pod)
}

/** The zone of each worker node. */
const workerZones = (cluster: HeadlessCluster): ReadonlyMap<string, string> =>
  new Map(
    ownObjects(cluster, "nodes")
      .filter(({ metadata }) => metadata.labels?.["node-role.kubernetes.io/control-plane"] === undefined)
      .map(({ metadata }) => [metadata.name, metadata.labels?.["topology.kubernetes.io/zone"] ?? ""]),
  )

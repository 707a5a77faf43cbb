import type { Pod } from "../api/kinds/core/pod/types.ts"
import type { Service } from "../api/kinds/core/service/service.ts"
import { builtinRegistry } from "../api/kinds/index.ts"
import type { ApiObject } from "../api/meta.ts"
import { allowsManyNodes } from "../api/rules/csi.ts"
import type { Claim } from "../api/rules/volume-matching.ts"
import { fromMap, matches } from "../api/selectors.ts"
import type { HeadlessCluster } from "../cluster/headless-cluster.ts"

/** A Deployment, StatefulSet or DaemonSet. */
export type Workload = ApiObject & {
  readonly spec: {
    readonly replicas?: number
    readonly strategy?: { readonly type?: string }
    readonly updateStrategy?: { readonly type?: string }
    readonly template: Pick<Pod, "metadata" | "spec">
    readonly volumeClaimTemplates?: readonly Claim[]
  }
}

/** A Service that traffic is sent to. */
export interface Target {
  readonly name: string
  /** "10.96.0.7:80". The cluster IP is used, so that a loss of cluster DNS does not count against the manifest. */
  readonly address: string
  readonly workload: Workload | undefined
  /** Volumes that only one node can attach: one for each of the workload's Pods, or one for all of them. */
  readonly disk: "own" | "shared" | undefined
  readonly selects: (pod: Pick<Pod, "metadata">) => boolean
}

/** The objects of some kinds that do not belong to the cluster itself. */
export function ownObjects<T extends ApiObject>(cluster: HeadlessCluster, ...kinds: readonly string[]): readonly T[] {
  const { store } = cluster.reader
  return kinds
    .map((name) => builtinRegistry.byName(name))
    .flatMap((kind) => (kind && store?.objects(kind)) ?? [])
    .filter(({ metadata }) => !metadata.namespace?.startsWith("kube-")) as readonly ApiObject[] as readonly T[]
}

export const podsIn = (cluster: HeadlessCluster): readonly Pod[] => ownObjects(cluster, "pods")

export const workloadsIn = (cluster: HeadlessCluster): readonly Workload[] =>
  ownObjects(cluster, "deployments.apps", "statefulsets.apps", "daemonsets.apps")

/** The Services that can be tested, and why the others cannot. */
export function targetsIn(cluster: HeadlessCluster): {
  readonly targets: readonly Target[]
  readonly skipped: readonly string[]
} {
  const workloads = workloadsIn(cluster)
  const targets: Target[] = []
  const skipped: string[] = []
  for (const { metadata, spec } of ownObjects<Service>(cluster, "services")) {
    const name = metadata.namespace === "default" ? metadata.name : `${metadata.name}.${metadata.namespace}`
    if (name === "kubernetes") continue
    const port = spec?.ports?.find(({ protocol }) => protocol === "TCP")?.port
    if (!spec?.selector || port === undefined || !spec.clusterIP || spec.clusterIP === "None") {
      skipped.push(`Service ${name} was not tested: that needs a selector, a cluster IP and a TCP port.`)
      continue
    }
    const selector = fromMap(spec.selector)
    const workload = workloads.find(
      (each) => each.metadata.namespace === metadata.namespace && matches(selector, each.spec.template.metadata.labels),
    )
    const selects: Target["selects"] = (pod) =>
      pod.metadata.namespace === metadata.namespace && matches(selector, pod.metadata.labels)
    const disk = workload && diskOf(workload, cluster)
    targets.push({ name, address: `${spec.clusterIP}:${port}`, workload, disk, selects })
  }
  return { targets, skipped }
}

function diskOf({ metadata: { namespace }, spec }: Workload, cluster: HeadlessCluster): Target["disk"] {
  const names = (spec.template.spec.volumes ?? []).map((volume) => volume.persistentVolumeClaim?.claimName)
  const claims = ownObjects<Claim>(cluster, "persistentvolumeclaims").filter(
    ({ metadata }) => metadata.namespace === namespace && names.includes(metadata.name),
  )
  if (!claims.every(allowsManyNodes)) return "shared"
  return (spec.volumeClaimTemplates ?? []).every(allowsManyNodes) ? undefined : "own"
}

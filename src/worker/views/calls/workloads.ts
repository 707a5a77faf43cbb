// The workloads of a cluster, with the Services that select their templates.
import type { IService } from "kubernetes-models/v1"
import { standInsOf } from "../../../core/api/images/assumptions.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { ApiObject, Served } from "../../../core/api/meta.ts"
import { fromMap, matches } from "../../../core/api/selectors.ts"
import { groupBy } from "../../../core/base/group.ts"
import { valueAt } from "../../../core/base/json-path.ts"
import { pluralOf, podKey, type ObjectIndex } from "../graph/object-index.ts"

export type Service = Served<IService>

export interface Workload {
  readonly key: string
  readonly object: ApiObject
  /** Its template as a Pod, so that a workload keeps its calls while it has no Pods. */
  readonly template: Pod
  readonly pods: readonly Pod[]
  /** One of its Pods with a stand-in, which may have started with other addresses. */
  readonly standIn: Pod | undefined
  readonly services: readonly Service[]
}

export const serviceKeyOf = ({ namespace, name }: { readonly namespace?: string; readonly name: string }): string =>
  `services/${namespace}/${name}`

export const objectsOf = (index: ObjectIndex, ...plurals: readonly string[]): readonly ApiObject[] =>
  [...index.all].flatMap(([key, object]) => (plurals.includes(pluralOf(key)) ? [object] : []))

export const isExposed = ({ spec }: Service): boolean =>
  spec?.type === "LoadBalancer" || spec?.type === "NodePort" || Boolean(spec?.externalIPs?.length)

const workloadPlurals = [
  "deployments",
  "statefulsets",
  "daemonsets",
  "replicasets",
  "replicationcontrollers",
  "cronjobs",
  "jobs",
  "pods",
]

const isWorkload = (key = ""): boolean => workloadPlurals.includes(pluralOf(key))

/** The key of the topmost workload that owns an object, or else its own. */
export const workloadKeyOf = (index: ObjectIndex, key: string): string =>
  index.ancestry(key).findLast(isWorkload) ?? key

/** The workloads that pass a test, by name. One that another owns, such as a ReplicaSet, is part of its owner. */
export function workloadsIn(
  index: ObjectIndex,
  isIncluded: (object: ApiObject, key: string) => boolean,
): readonly Workload[] {
  const services: readonly Service[] = objectsOf(index, "services")
  const podsOf = groupBy(index.pods, (pod) => workloadKeyOf(index, podKey(pod)))
  const nameOf = ([, { metadata }]: readonly [string, ApiObject]): string => metadata.name
  return [...index.all]
    .filter(([key, object]) => isWorkload(key) && !isWorkload(index.ownerKey(object)) && isIncluded(object, key))
    .toSorted((a, b) => Number(nameOf(a) > nameOf(b)) - Number(nameOf(a) < nameOf(b)))
    .map(([key, object]) => {
      const { name, namespace } = object.metadata
      const holder = valueAt(object, ["spec", "jobTemplate"]) ?? object
      const written = (valueAt(holder, ["spec", "template"]) ?? object) as Pod
      const metadata = { ...written.metadata, name, namespace }
      const selects = ({ metadata: own, spec }: Service): boolean => {
        const selector = own.namespace === namespace ? fromMap(spec?.selector ?? {}) : []
        return selector.length > 0 && matches(selector, metadata.labels)
      }
      const pods = podsOf.get(key) ?? []
      // Only a Pod's status says for certain which containers are stand-ins.
      const standIn = pods.findLast((pod) => standInsOf(pod).length > 0)
      const template = { ...written, metadata, status: standIn?.status ?? {} } as Pod
      return { key, object, template, pods, standIn, services: services.filter(selects) }
    })
}

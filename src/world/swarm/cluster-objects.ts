import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { controllerOf, type ApiObject } from "../../core/api/meta.ts"
import { etcdSnapshot } from "../cluster/observe.ts"
import type { Kernel } from "../../core/sim/kernel.ts"

/** The objects in etcd at one instant. */
export class ClusterObjects {
  readonly all: readonly ApiObject[]

  constructor(kernel: Kernel) {
    this.all = (etcdSnapshot(kernel)?.changes ?? []).map(({ object }) => object as ApiObject)
  }

  ofKind<T extends ApiObject>(kind: string): readonly T[] {
    return this.all.filter((object) => object.kind === kind) as T[]
  }

  podsOwnedBy({ metadata }: ApiObject): readonly Pod[] {
    return this.ofKind<Pod>("Pod").filter((pod) => controllerOf(pod)?.uid === metadata.uid)
  }

  /** The Pods in the namespace of `object` that have all these labels. */
  podsMatching(object: ApiObject, labels: Readonly<Record<string, string>> = {}): readonly Pod[] {
    return this.ofKind<Pod>("Pod").filter(
      ({ metadata }) =>
        metadata.namespace === object.metadata.namespace &&
        Object.entries(labels).every(([key, value]) => metadata.labels?.[key] === value),
    )
  }
}

export const describe = ({ kind, metadata: { name, namespace } }: ApiObject): string =>
  `${kind} ${namespace ? `${namespace}/` : ""}${name}`

export const isTerminal = ({ status }: Pod): boolean => status.phase === "Succeeded" || status.phase === "Failed"

interface WithConditions {
  readonly status?: { readonly conditions?: readonly { readonly type: string; readonly status: string }[] }
}

export const hasCondition = ({ status }: WithConditions, type: string): boolean =>
  status?.conditions?.some((each) => each.type === type && each.status === "True") ?? false

/** The numbers in an object's status that differ from the expected ones. The API omits zeros. */
export function statusProblems(
  object: ApiObject & { readonly status?: object },
  expected: Readonly<Record<string, number | undefined>>,
): readonly string[] {
  const status = (object.status ?? {}) as Readonly<Record<string, number | undefined>>
  return Object.entries(expected)
    .filter(([field, value = 0]) => (status[field] ?? 0) !== value)
    .map(([field, value = 0]) => `${describe(object)} has ${field} ${status[field] ?? 0}, expected ${value}`)
}

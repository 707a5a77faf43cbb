import type { ReplicaSet } from "../../../core/api/kinds/apps/replica-set.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { incrementalFilter } from "../../../core/base/incremental.ts"
import { derived } from "../../../core/base/memo.ts"
import { availableAt, isActive, isTerminating } from "./pods.ts"

type Filters = Readonly<Record<"active" | "terminating" | "ready" | "labelled", (pods: readonly Pod[]) => Pod[]>>

/** Every sync counts all Pods of a ReplicaSet. These filters read each version of a Pod once. */
export const filtersOf = ({ spec }: ReplicaSet): Filters => filtersFor(spec?.template ?? noTemplate)

type Template = NonNullable<NonNullable<ReplicaSet["spec"]>["template"]>

const noTemplate: Template = {}

// The versions of a ReplicaSet share their template.
const filtersFor = derived((template: Template): Filters => {
  const labels = Object.entries(template.metadata?.labels ?? {})
  return {
    active: incrementalFilter(isActive),
    terminating: incrementalFilter(isTerminating),
    ready: incrementalFilter((pod: Pod) => availableAt(pod, 0) !== undefined),
    labelled: incrementalFilter(({ metadata }: Pod) =>
      labels.every(([key, value]) => metadata.labels?.[key] === value),
    ),
  }
})

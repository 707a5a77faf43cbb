import type { Pod } from "./types.ts"

interface Term {
  labelSelector?: { matchExpressions?: { key: string; operator: string; values?: string[] }[] }
  matchLabelKeys?: string[]
  mismatchLabelKeys?: string[]
}

/**
 * For each key in `matchLabelKeys` or `mismatchLabelKeys` of an affinity term or spread constraint, adds an expression
 * with the Pod's own value of that label to the `labelSelector`. This happens once, on creation, so that the scheduler
 * can compare Pods of the same revision. Upstream: KEPs 3243 and 3633.
 */
export function resolveLabelKeys({ metadata, spec }: Pod): void {
  const { labels = {} } = metadata
  const affinities = [spec.affinity?.podAffinity, spec.affinity?.podAntiAffinity]
  const terms = affinities.flatMap((affinity): Term[] => [
    ...(affinity?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(
      ({ podAffinityTerm }) => podAffinityTerm as Term,
    ),
    ...((affinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []) as Term[]),
  ])
  for (const { labelSelector, matchLabelKeys = [], mismatchLabelKeys = [] } of [
    ...terms,
    ...((spec.topologySpreadConstraints ?? []) as Term[]),
  ]) {
    if (!labelSelector) continue
    const expected = [
      ...matchLabelKeys.map((key) => ({ key, operator: "In" })),
      ...mismatchLabelKeys.map((key) => ({ key, operator: "NotIn" })),
    ]
    const known = expected.flatMap(({ key, operator }) =>
      Object.hasOwn(labels, key) ? [{ key, operator, values: [labels[key] as string] }] : [],
    )
    if (known.length) labelSelector.matchExpressions = [...(labelSelector.matchExpressions ?? []), ...known]
  }
}

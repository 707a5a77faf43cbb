import type { Pod } from "./types.ts"

interface Term {
  labelSelector?: { matchExpressions?: { key: string; operator: string; values?: string[] }[] }
  matchLabelKeys?: string[]
  mismatchLabelKeys?: string[]
}

/**
 * Adds the values of the Pod's own labels to selectors that list only keys (`matchLabelKeys`, `mismatchLabelKeys`).
 * This happens once, on creation, so that the scheduler compares Pods of the same revision. Upstream: KEPs 3243 and
 * 3633.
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

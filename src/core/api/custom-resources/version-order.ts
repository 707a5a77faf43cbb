const stages = ["alpha", "beta", undefined]

/**
 * Sorts v2 before v1 before v1beta2 before v1alpha1. Other names come last, alphabetically. Upstream:
 * version.CompareKubeAwareVersionStrings.
 */
export function byVersionPriority(a: string, b: string): number {
  const [left, right] = [a, b].map((name) => /^v([1-9]\d*)(?:(alpha|beta)([1-9]\d*))?$/.exec(name))
  if (!left || !right) return left ? -1 : right ? 1 : a < b ? -1 : a > b ? 1 : 0
  const ranks = [left, right].map(
    ([, major, stage, minor]) => [stages.indexOf(stage), Number(major), Number(minor ?? 0)] as const,
  )
  const [one, other] = ranks as [readonly [number, number, number], readonly [number, number, number]]
  return other[0] - one[0] || other[1] - one[1] || other[2] - one[2]
}

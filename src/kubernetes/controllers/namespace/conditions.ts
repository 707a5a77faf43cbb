import { formatTime, type Instant } from "../../../core/base/instant.ts"
import { conditionIn, type Condition } from "../conditions.ts"

/** The result of an attempt to delete a namespace's content. */
export interface DeletionResult {
  /**
   * The number of remaining objects by type. Keys have the form "plural.group", as in the condition's message: "pods.",
   * "deployments.apps".
   */
  readonly remaining: Readonly<Record<string, number>>
  /** The number of remaining objects with each finalizer. */
  readonly finalizers: Readonly<Record<string, number>>
  /** Errors for objects that should have been deleted, and for refused requests. */
  readonly errors: readonly string[]
  /** The group versions that could not be discovered, which may hold more objects. */
  readonly undiscovered?: readonly string[]
}

/**
 * The conditions of a terminating namespace, in order, each with the reason and message that it has when there is no
 * problem.
 */
const healthy: readonly (readonly [type: string, reason: string, message: string])[] = [
  ["NamespaceDeletionDiscoveryFailure", "ResourcesDiscovered", "All resources successfully discovered"],
  ["NamespaceDeletionGroupVersionParsingFailure", "ParsedGroupVersions", "All legacy kube types successfully parsed"],
  [
    "NamespaceDeletionContentFailure",
    "ContentDeleted",
    "All content successfully deleted, may be waiting on finalization",
  ],
  ["NamespaceContentRemaining", "ContentRemoved", "All content successfully removed"],
  ["NamespaceFinalizersRemaining", "ContentHasNoFinalizers", "All content-preserving finalizers finished"],
]

type UntimedCondition = Omit<Condition, "lastTransitionTime">

/** The conditions for the problems that an attempt found. */
export function problemConditions({
  remaining,
  finalizers,
  errors,
  undiscovered = [],
}: DeletionResult): readonly UntimedCondition[] {
  const listOf = (counts: Readonly<Record<string, number>>, text: (name: string, count: number) => string): string =>
    Object.entries(counts)
      .flatMap(([name, count]) => (count > 0 ? [text(name, count)] : []))
      .toSorted()
      .join(", ")
  const problems: UntimedCondition[] = []
  const stale = undiscovered.map((version) => `${version}: stale GroupVersion discovery: ${version}`).toSorted()
  if (stale.length > 0)
    problems.push({
      type: "NamespaceDeletionDiscoveryFailure",
      status: "True",
      reason: "DiscoveryFailed",
      message: `Discovery failed for some groups, ${stale.length} failing: unable to retrieve the complete list of server APIs: ${stale.join(", ")}`,
    })
  if (errors.length > 0)
    problems.push({
      type: "NamespaceDeletionContentFailure",
      status: "True",
      reason: "ContentDeletionFailed",
      message: `Failed to delete all resource types, ${errors.length} remaining: ${errors.toSorted().join(", ")}`,
    })
  if (Object.keys(remaining).length > 0)
    problems.push({
      type: "NamespaceContentRemaining",
      status: "True",
      reason: "SomeResourcesRemain",
      message: `Some resources are remaining: ${listOf(remaining, (type, count) => `${type} has ${count} resource instances`)}`,
    })
  if (Object.keys(finalizers).length > 0)
    problems.push({
      type: "NamespaceFinalizersRemaining",
      status: "True",
      reason: "SomeFinalizersRemain",
      message: `Some content in the namespace has finalizers remaining: ${listOf(finalizers, (finalizer, count) => `${finalizer} in ${count} resource instances`)}`,
    })
  return problems
}

/**
 * The updated conditions, in their existing order. lastTransitionTime changes only with the status. Returns undefined
 * if nothing changed.
 */
export function updatedConditions(
  present: readonly Condition[],
  problems: readonly UntimedCondition[],
  now: Instant,
): readonly Condition[] | undefined {
  const next = healthy.map(([type, reason, message]): Condition => {
    const desired = conditionIn(problems, type) ?? { type, status: "False", reason, message }
    const known = conditionIn(present, type)
    const since = known?.status === desired.status ? known.lastTransitionTime : formatTime(now)
    return { ...desired, ...(since === undefined ? {} : { lastTransitionTime: since }) }
  })
  const isSame = (each: Condition): boolean => {
    const known = conditionIn(present, each.type)
    return known?.status === each.status && known.reason === each.reason && known.message === each.message
  }
  if (next.every(isSame)) return undefined
  const kept = present.map((each) => conditionIn(next, each.type) ?? each)
  return [...kept, ...next.filter(({ type }) => !conditionIn(present, type))]
}

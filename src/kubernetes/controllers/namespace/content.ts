import { parseInstant, type Instant } from "../../../core/base/instant.ts"
import type { Kind } from "../../../core/api/kind.ts"
import { builtinRegistry } from "../../../core/api/kinds/index.ts"
import type { Namespace } from "../../../core/api/kinds/core/namespace.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { parseApiVersion, type ApiObject } from "../../../core/api/meta.ts"
import type { Reply } from "../runtime/contract.ts"
import type { DeletionResult } from "./conditions.ts"

const everyType = builtinRegistry.kinds.filter(
  ({ namespaced, verbs }) => namespaced && verbs.includes("deletecollection"),
)

/** A namespaced resource type. */
export type NamespacedType = Pick<Kind, "group" | "version" | "plural" | "namespaced">

/** The built-in namespaced types, in discovery order and in each group's preferred version. */
export const types: readonly Kind[] = everyType.filter(
  (kind, i) => everyType.findIndex(({ group, plural }) => group === kind.group && plural === kind.plural) === i,
)

/** The discovery paths of the API groups that are not built in, from the response to `/apis`. */
export function customVersions(groups: Reply | undefined): readonly string[] {
  const { groups: all = [] } = (groups?.body ?? {}) as {
    readonly groups?: readonly {
      readonly name: string
      readonly versions: readonly { readonly groupVersion: string }[]
    }[]
  }
  return all
    .filter(({ name }) => !builtinRegistry.kinds.some(({ group }) => group === name))
    .flatMap(({ versions }) => versions.map(({ groupVersion }) => `/apis/${groupVersion}`))
}

/** The distinct namespaced types in these discovery responses. */
export function customTypes(replies: readonly (Reply | undefined)[]): readonly NamespacedType[] {
  const all = replies.flatMap(typesIn)
  return all.filter(
    (type, i) => all.findIndex(({ group, plural }) => group === type.group && plural === type.plural) === i,
  )
}

function typesIn(reply: Reply | undefined): readonly NamespacedType[] {
  const { groupVersion = "", resources = [] } = (reply?.body ?? {}) as {
    readonly groupVersion?: string
    readonly resources?: readonly {
      readonly name: string
      readonly namespaced: boolean
      readonly verbs: readonly string[]
    }[]
  }
  // Skip cluster-scoped resources, subresources, and read-only resources such as metrics.
  return resources
    .filter(({ name, namespaced, verbs }) => namespaced && !name.includes("/") && verbs.includes("deletecollection"))
    .map(({ name }) => ({ ...parseApiVersion(groupVersion), plural: name, namespaced: true }))
}

export const isPods = ({ group, plural }: NamespacedType): boolean => group === "" && plural === "pods"

/** The response to deleting a collection: its objects as of their deletion. */
export interface Deleted {
  readonly items: readonly ApiObject[]
}

/** The objects that remain after a collection was deleted. */
export interface Remaining extends DeletionResult {
  /** The estimated seconds until they are gone; 0 if they should be gone already. */
  readonly estimate: number
}

const nothing: Remaining = { remaining: {}, finalizers: {}, errors: [], estimate: 0 }

/** The estimate for objects that are held by finalizers. */
const finalizerSeconds = 15

/**
 * The objects of one type that remain, judging by the response to the deletecollection request. Upstream instead lists
 * the type before and after deleting.
 */
export function remainingOf(kind: NamespacedType, { items }: Deleted, namespace: Namespace, now: Instant): Remaining {
  const left = items.filter(
    ({ metadata }) => (metadata.finalizers?.length ?? 0) > 0 || (metadata.deletionGracePeriodSeconds ?? 0) > 0,
  )
  if (left.length === 0) return nothing
  const finalizers: Record<string, number> = {}
  for (const { metadata } of left)
    for (const finalizer of metadata.finalizers ?? []) finalizers[finalizer] = (finalizers[finalizer] ?? 0) + 1
  const remaining = { [`${kind.plural}.${kind.group}`]: left.length }
  const grace = isPods(kind) ? graceLeft(items as readonly Pod[], namespace, now) : 0
  if (grace > 0) return { remaining, finalizers, errors: [], estimate: grace }
  if (Object.keys(finalizers).length > 0) return { remaining, finalizers, errors: [], estimate: finalizerSeconds }
  const error = `unexpected items still remain in namespace: ${namespace.metadata.name} for gvr: ${kind.group}/${kind.version}, Resource=${kind.plural}`
  return { remaining, finalizers, errors: [error], estimate: 0 }
}

/**
 * The longest grace period, in seconds, of the Pods that have not terminated, or 0 if that much time has passed since
 * the namespace was deleted.
 */
function graceLeft(pods: readonly Pod[], { metadata }: Namespace, now: Instant): number {
  const running = pods.filter(({ status }) => status?.phase !== "Succeeded" && status?.phase !== "Failed")
  const longest = running.reduce((most, { spec }) => Math.max(most, spec?.terminationGracePeriodSeconds ?? 0), 0)
  const passed = (now - (parseInstant(metadata.deletionTimestamp ?? "") ?? now)) / 1_000_000
  return passed >= longest ? 0 : longest
}

/** Sums the remaining objects of several types. */
export function sumRemaining(parts: readonly Remaining[]): Remaining {
  const sum = (counts: readonly Readonly<Record<string, number>>[]): Record<string, number> => {
    const total: Record<string, number> = {}
    for (const [name, count] of counts.flatMap((each) => Object.entries(each))) total[name] = (total[name] ?? 0) + count
    return total
  }
  return {
    remaining: sum(parts.map(({ remaining }) => remaining)),
    finalizers: sum(parts.map(({ finalizers }) => finalizers)),
    errors: parts.flatMap(({ errors }) => errors),
    estimate: Math.max(0, ...parts.map(({ estimate }) => estimate)),
  }
}

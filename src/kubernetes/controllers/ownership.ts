import { equalJson, type Json } from "../../core/base/json.ts"
import { controllerOf, keyOf, type ApiObject, type OwnerReference } from "../../core/api/meta.ts"
import { objectPath } from "../../core/api/path.ts"
import { fromObject, matches, type LabelSelector, type SelectorObject } from "../../core/api/selectors.ts"
import { incrementalFilter } from "../../core/base/incremental.ts"
import { derived, memoised } from "../../core/base/memo.ts"
import { sources, type Source, type View, type Write } from "./runtime/contract.ts"

/** The kind of a controlling owner. */
export interface ControllerKind {
  readonly apiVersion: string
  readonly kind: string
}

/** The controller owner reference to an object. */
export const controllerRefTo = (
  { apiVersion, kind }: ControllerKind,
  { metadata: { name, uid = "" } }: ApiObject,
): OwnerReference => ({ apiVersion, kind, name, uid, controller: true, blockOwnerDeletion: true })

type Selecting = ApiObject & {
  readonly spec?: { readonly selector?: SelectorObject | Readonly<Record<string, string>> }
}

/** A workload's parsed selector. An invalid or empty one matches nothing. Versions of the workload share the result. */
function selectorOf({ kind, spec }: Selecting): LabelSelector {
  if (!spec?.selector) return nothing
  // A ReplicationController's selector is a plain map.
  return kind === "ReplicationController"
    ? parsedLabels(spec.selector as Readonly<Record<string, string>>)
    : parsedSelector(spec.selector)
}

const parsedSelector = derived(({ matchLabels, matchExpressions }: SelectorObject): LabelSelector => {
  const parsed = fromObject({
    ...(matchLabels ? { matchLabels } : {}),
    ...(matchExpressions ? { matchExpressions } : {}),
  })
  return parsed.ok && parsed.value.length > 0 ? parsed.value : nothing
})
const parsedLabels = derived((matchLabels: Readonly<Record<string, string>>) => parsedSelector({ matchLabels }))

/**
 * Filters for an owner's objects, memoized by selector and owner UID so that each version of an object is read only
 * once. `mine` keeps those that it controls and selects, `lost` those that it controls but no longer selects, and
 * `chosen` all that it selects.
 */
const filtersOf = derived((selector: LabelSelector) =>
  memoised((uid) => {
    const isManaged = (object: ApiObject): boolean => controllerOf(object)?.uid === uid
    const isSelected = ({ metadata }: ApiObject): boolean => matches(selector, metadata.labels)
    return {
      mine: incrementalFilter((object: ApiObject) => isManaged(object) && isSelected(object)),
      lost: incrementalFilter((object: ApiObject) => isManaged(object) && !isSelected(object)),
      chosen: incrementalFilter(isSelected),
    }
  }, 10),
)

const nothing: LabelSelector = [{ key: "kubernetes.io/nothing", operator: "in", values: [] }]

interface Claim<T> {
  /** The objects that the owner controls and selects. */
  readonly mine: readonly T[]
  /** The writes that adopt selected orphans and release objects that no longer match. */
  readonly changes: readonly Write[]
}

/** The resource to claim, and the owner's kind. */
interface ClaimOptions<T> {
  readonly source: Source
  readonly of: ControllerKind
  /** Objects that are neither adopted nor released. */
  readonly ignore?: (object: T) => boolean
}

/**
 * Finds the objects that an owner controls and selects. Unless the owner is being deleted, objects that no longer match
 * are released, and matching orphans that are not being deleted are adopted. Upstream also re-reads the owner from the
 * API server before adopting.
 */
export function claim<T extends ApiObject>(
  owner: ApiObject,
  view: View,
  { source, of, ignore }: ClaimOptions<T>,
): Claim<T> {
  const { namespace = "", uid = "", deletionTimestamp } = owner.metadata
  const filters = filtersOf(selectorOf(owner))(uid)
  const owned = view.by<T>(source, "owner", uid)
  const mine = filters.mine(owned)
  if (deletionTimestamp !== undefined) return { mine, changes: [] }
  const released = mine.length === owned.length ? [] : filters.lost(owned).filter((object) => !ignore?.(object))
  const adopted = filters
    .chosen(view.by<T>(source, "unmanaged", namespace))
    .filter((object) => object.metadata.deletionTimestamp === undefined && !ignore?.(object))
  const patch = ({ metadata }: T, reference: Json): Write => ({
    method: "PATCH",
    path: objectPath(sources[source], namespace, metadata.name),
    body: { metadata: { uid: metadata.uid ?? "", ownerReferences: [reference] } },
    sees: { source },
  })
  const release: Json = { $patch: "delete", uid }
  return {
    mine,
    changes: [
      ...released.map((object) => patch(object, release)),
      ...adopted.map((object) => patch(object, { ...controllerRefTo(of, owner) })),
    ],
  }
}

/** The keys of the owners of this kind that controlled an object before a change, or control it now. */
export function ownersOf(
  source: Source,
  kind: string,
  view: View,
  ...objects: readonly (ApiObject | undefined)[]
): string[] {
  const keys = objects.flatMap((object) => {
    const reference = object && controllerOf(object)
    if (!object || reference?.kind !== kind) return []
    const key = `${object.metadata.namespace}/${reference.name}`
    return view.get(source, key)?.metadata.uid === reference.uid ? [key] : []
  })
  return [...new Set(keys)]
}

/** The keys of the owners that select an orphan, if it is new, was just orphaned or has new labels. */
export function adoptersOf(
  source: Source,
  view: View,
  object: ApiObject | undefined,
  before: ApiObject | undefined,
): string[] {
  if (!object || controllerOf(object) || object.metadata.deletionTimestamp !== undefined) return []
  const hasChanged =
    !before || controllerOf(before) !== undefined || !equalJson(before.metadata.labels, object.metadata.labels)
  if (!hasChanged) return []
  return view
    .inNamespace(source, object.metadata.namespace ?? "")
    .filter((owner) => matches(selectorOf(owner), object.metadata.labels))
    .map(keyOf)
}

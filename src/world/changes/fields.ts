// Compares two versions of an object, field by field.
import { isObject, type Json } from "../../core/base/json.ts"

export interface FieldDifference {
  /** Such as "spec.template.spec.containers[web].image". */
  readonly path: string
  /** Undefined if that version lacks the field. */
  readonly before: Json | undefined
  readonly after: Json | undefined
}

/** A difference in these says nothing: UIDs, versions, timestamps and copies of other fields. */
const ignoredFields: ReadonlySet<string> = new Set([
  "uid",
  "resourceVersion",
  "managedFields",
  "generation",
  "observedGeneration",
  "creationTimestamp",
  "renewTime",
  "acquireTime",
  "lastHeartbeatTime",
  "lastProbeTime",
  "lastTransitionTime",
  "lastUpdateTime",
  "kubectl.kubernetes.io/last-applied-configuration",
])

/** Users choose the keys of these mappings, so a `uid` or `generation` there is an ordinary value. */
const userMappings = /(^|\.)(data|binaryData|labels|matchLabels|selector|nodeSelector)$/

export function* differingFields(
  before: Json | undefined,
  after: Json | undefined,
  path = "",
): Iterable<FieldDifference> {
  if (before === after) return
  if (isObject(before) && isObject(after)) {
    for (const key of [...new Set([...Object.keys(before), ...Object.keys(after)])].sort())
      if (!ignoredFields.has(key) || userMappings.test(path))
        yield* differingFields(before[key], after[key], joined(path, key))
  } else if (Array.isArray(before) && Array.isArray(after)) {
    const [old, current] = pairedItems(before, after)
    for (const key of new Set([...old.keys(), ...current.keys()]))
      yield* differingFields(old.get(key), current.get(key), `${path}[${key}]`)
  } else yield { path, before, after }
}

export const joined = (path: string, key: string): string =>
  /^[\w-]+$/.test(key) ? (path === "" ? key : `${path}.${key}`) : `${path}[${key}]`

export const identifyingFields: readonly string[] = ["name", "type", "key"]

type Items = ReadonlyMap<string, Json>

function pairedItems(before: readonly Json[], after: readonly Json[]): readonly [Items, Items] {
  const [old, current] = [byName(before), byName(after)]
  return old && current ? [old, current] : [byIndex(before), byIndex(after)]
}

/**
 * Indexes list items by an identifying field: a container's name, a condition's type or a toleration's key. Undefined
 * if no such field is present and unique in every item.
 */
function byName(items: readonly Json[]): Items | undefined {
  for (const field of identifyingFields) {
    const names = items.map((item) => (isObject(item) ? item[field] : undefined))
    if (names.every((name) => typeof name === "string") && new Set(names).size === items.length)
      return new Map(items.map((item, i) => [String(names[i]), item]))
  }
  return undefined
}

const byIndex = (items: readonly Json[]): Items => new Map(items.map((item, i) => [String(i), item]))

import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { PriorityClass } from "../../../core/api/kinds/scheduling/priority-class.ts"
import type { Status } from "../../../core/api/meta.ts"
import { isFailure } from "../../../core/api/status.ts"
import { cachedList, type RequestFlow } from "../server-calls.ts"
import { lookUp } from "../lookup.ts"
import { registryRoot } from "../resources.ts"
import { isPodWrite, refuse, type AdmissionPlugin, type Attributes } from "./plugin.ts"

const classes = `${registryRoot}priorityclasses/`

/**
 * Sets each new Pod's priority from its PriorityClass, and allows at most one global default class.
 * https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/#priority
 */
export const priority: AdmissionPlugin = {
  name: "Priority",
  handles: (attributes) =>
    attributes.operation !== "DELETE" && (isPodWrite(attributes) || attributes.resource.prefix === classes),
  mutate(attributes) {
    if (!isPodWrite(attributes)) return undefined
    return attributes.operation === "CREATE" ? resolve(attributes) : keepPriority(attributes)
  },
  *validate(attributes) {
    const { object, resource } = attributes
    if (resource.prefix !== classes || !(object as PriorityClass).globalDefault) return undefined
    const other = yield* globalDefaultClass()
    return other && other.metadata.name !== object.metadata.name
      ? refuse(
          attributes,
          `PriorityClass ${other.metadata.name} is already marked as default. Only one default can exist`,
        )
      : undefined
  },
}

/** Restores the priority fields if an update omits them. Validation rejects changes to them. */
function keepPriority({ object, old }: Attributes): undefined {
  const [spec, before] = [(object as Pod).spec, (old as Pod).spec]
  if (spec.priority === undefined && before.priority !== undefined) spec.priority = before.priority
  if (spec.preemptionPolicy === undefined && before.preemptionPolicy !== undefined)
    spec.preemptionPolicy = before.preemptionPolicy
  return undefined
}

function* resolve(attributes: Attributes): RequestFlow<Status | undefined> {
  const { spec } = attributes.object as Pod
  const named = spec.priorityClassName ? yield* lookUp(classes + spec.priorityClassName) : yield* globalDefaultClass()
  if (isFailure(named)) return named
  if (!named && spec.priorityClassName)
    return refuse(attributes, `no PriorityClass with name ${spec.priorityClassName} was found`)
  const { value = 0, preemptionPolicy: policy = "PreemptLowerPriority" } = (named ?? {}) as Partial<PriorityClass>
  if (named) spec.priorityClassName = named.metadata.name
  const from = "must not be provided in pod spec; priority admission controller computed"
  if (spec.priority !== undefined && spec.priority !== value)
    return refuse(
      attributes,
      `the integer value of priority (${spec.priority}) ${from} ${value} from the given PriorityClass name`,
    )
  spec.priority = value
  if (spec.preemptionPolicy !== undefined && spec.preemptionPolicy !== policy)
    return refuse(
      attributes,
      `the string value of PreemptionPolicy (${spec.preemptionPolicy}) ${from} ${policy} from the given PriorityClass name`,
    )
  spec.preemptionPolicy = policy
  return undefined
}

/** The global default PriorityClass. If a race left several, the one with the lowest value. */
function* globalDefaultClass(): RequestFlow<PriorityClass | undefined> {
  const { objects } = yield* cachedList(classes)
  const defaults = (objects as readonly PriorityClass[]).filter(({ globalDefault }) => globalDefault)
  return defaults.reduce<PriorityClass | undefined>(
    (least, each) => (least && (least.value ?? 0) <= (each.value ?? 0) ? least : each),
    undefined,
  )
}

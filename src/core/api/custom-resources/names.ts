import { equalJson } from "../../base/json.ts"
import { formatTime, type Instant } from "../../base/instant.ts"
import { conditionOf, isTrue, type Condition, type Definition, type Names } from "./definition.ts"

type ConditionUpdate = Omit<Condition, "lastTransitionTime">

/** Returns the CRD with a condition set. Its transition time changes only if its status does. */
export function withCondition(definition: Definition, update: ConditionUpdate, now: Instant): Definition {
  const { status } = definition
  const conditions = status?.conditions ?? []
  const known = conditionOf(definition, update.type)
  const lastTransitionTime =
    known?.status === update.status && known.lastTransitionTime ? known.lastTransitionTime : formatTime(now)
  const next: Condition = { ...update, lastTransitionTime }
  return {
    ...definition,
    status: {
      ...status,
      conditions: known ? conditions.map((each) => (each === known ? next : each)) : [...conditions, next],
    } as NonNullable<Definition["status"]>,
  }
}

const empty: Names = { kind: "", plural: "" }

/**
 * The CRD after the next step towards being served, or undefined if there is none. First the names that are free in its
 * group are accepted, then the CRD becomes Established, and then its API approval condition is set. Upstream has one
 * controller in the API server for each of these steps.
 */
export function nextStep(definition: Definition, all: readonly Definition[], now: Instant): Definition | undefined {
  return named(definition, all, now) ?? established(definition, now) ?? approved(definition, now)
}

const installing: ConditionUpdate = {
  type: "Established",
  status: "False",
  reason: "Installing",
  message: "the initial names have been accepted",
}

function named(definition: Definition, all: readonly Definition[], now: Instant): Definition | undefined {
  const requested = definition.spec.names
  const accepted = definition.status?.acceptedNames ?? empty
  if (equalJson(requested, accepted)) return undefined
  const { names, conflict } = accept(requested, accepted, takenIn(definition, all))
  const update: ConditionUpdate = conflict
    ? { type: "NamesAccepted", status: "False", ...conflict }
    : { type: "NamesAccepted", status: "True", reason: "NoConflicts", message: "no conflicts found" }
  const known = conditionOf(definition, "NamesAccepted")
  if (
    equalJson(names, accepted) &&
    known?.status === update.status &&
    known.reason === update.reason &&
    known.message === update.message
  )
    return undefined
  const next = withCondition(
    { ...definition, status: { ...definition.status, acceptedNames: names } as NonNullable<Definition["status"]> },
    update,
    now,
  )
  if (isTrue(definition, "Established")) return next
  const waits = conflict
    ? (conditionOf(definition, "Established") ?? {
        type: "Established",
        status: "False",
        reason: "NotAccepted",
        message: "not all names are accepted",
      })
    : installing
  return withCondition(next, waits, now)
}

interface Taken {
  readonly resources: ReadonlySet<string>
  readonly kinds: ReadonlySet<string>
}

/** The accepted names of all CRDs in the group, including this one. */
function takenIn({ spec }: Definition, all: readonly Definition[]): Taken {
  const names = all.filter((each) => each.spec.group === spec.group).map(({ status }) => status?.acceptedNames ?? empty)
  return {
    resources: new Set(
      names.flatMap(({ plural, singular = "", shortNames = [] }) => [plural, singular, ...shortNames]),
    ),
    kinds: new Set(names.flatMap(({ kind, listKind = "" }) => [kind, listKind])),
  }
}

/**
 * Accepts each requested name that is free. For a name that is taken, it keeps the previously accepted one. Also
 * returns the last conflict.
 */
function accept(
  requested: Names,
  accepted: Names,
  { resources, kinds }: Taken,
): { readonly names: Names; readonly conflict: Pick<ConditionUpdate, "reason" | "message"> | undefined } {
  const names = { ...accepted, ...(requested.categories ? { categories: requested.categories } : {}) }
  if (!requested.categories) delete names.categories
  let conflict: Pick<ConditionUpdate, "reason" | "message"> | undefined
  const inUse = (name: string): string => `${JSON.stringify(name)} is already in use`
  const single = (field: "plural" | "singular" | "kind" | "listKind", taken: ReadonlySet<string>): void => {
    const name = requested[field] ?? ""
    if (name === (accepted[field] ?? "") || !taken.has(name)) names[field] = name
    else conflict = { reason: `${field.charAt(0).toUpperCase()}${field.slice(1)}Conflict`, message: inUse(name) }
  }
  single("plural", resources)
  single("singular", resources)
  const own = [...(accepted.shortNames ?? []), accepted.plural, accepted.singular]
  const lost = (requested.shortNames ?? []).filter((name) => !own.includes(name) && resources.has(name)).map(inUse)
  if (lost.length > 0)
    conflict = {
      reason: "ShortNamesConflict",
      message: lost.length === 1 ? (lost[0] as string) : `[${lost.join(", ")}]`,
    }
  else if (requested.shortNames) names.shortNames = requested.shortNames
  else delete names.shortNames
  single("kind", kinds)
  single("listKind", kinds)
  return { names, conflict }
}

const established = (definition: Definition, now: Instant): Definition | undefined =>
  isTrue(definition, "NamesAccepted") && !isTrue(definition, "Established")
    ? withCondition(
        definition,
        {
          type: "Established",
          status: "True",
          reason: "InitialNamesAccepted",
          message: "the initial names have been accepted",
        },
        now,
      )
    : undefined

const approval = "api-approved.kubernetes.io"

/** Sets the approval condition of a CRD in a protected Kubernetes group. The annotation has already been validated. */
function approved(definition: Definition, now: Instant): Definition | undefined {
  if (!/(^|\.)(k8s|kubernetes)\.io$/.test(definition.spec.group)) return undefined
  const text = definition.metadata.annotations?.[approval] ?? ""
  const isBypassed = text.startsWith("unapproved")
  const type = "KubernetesAPIApprovalPolicyConformant"
  const update: ConditionUpdate = isBypassed
    ? { type, status: "False", reason: "UnapprovedAnnotation", message: `not approved: ${JSON.stringify(text)}` }
    : text === ""
      ? {
          type,
          status: "False",
          reason: "MissingAnnotation",
          message: `protected groups must have approval annotation ${JSON.stringify(approval)}, see https://github.com/kubernetes/enhancements/pull/1111`,
        }
      : { type, status: "True", reason: "ApprovedAnnotation", message: `approved in ${text}` }
  const known = conditionOf(definition, type)
  return known?.status === update.status && known.message === update.message
    ? undefined
    : withCondition(definition, update, now)
}

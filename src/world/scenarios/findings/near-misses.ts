// What the learner may have made instead of an object that a check does not find.
import type { Kind } from "../../../core/api/kind.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { parseInstant } from "../../../core/base/instant.ts"
import { valueAt } from "../../../core/base/json-path.ts"
import { isNear } from "../../../core/base/spelling.ts"
import { NoValue } from "../../../core/cel/values.ts"
import type { EvalContext } from "../conditions/eval-context.ts"
import { kindOf, kinds, selected } from "../conditions/objects.ts"
import { isChecked } from "../preserve/mentions.ts"
import { observation, type Claim } from "./claim.ts"
import type { Statement } from "./contract.ts"
import { leadsTo } from "./leads.ts"
import { labelled, titleOf } from "./places.ts"
import { code, inNamespace, labelsText, listed } from "./wording.ts"
import { closestMatch } from "../../../core/api/rules/closest-match.ts"
import { parseLabelSelector } from "../../../core/api/label-parser.ts"

const workloads = ["Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "Job", "CronJob"]

/** Kinds that are mistaken for each other. A Service with the name of a Deployment is no mistake. */
const families: readonly (readonly string[])[] = [
  ["Pod", ...workloads],
  ["ConfigMap", "Secret"],
  ["Role", "ClusterRole"],
  ["RoleBinding", "ClusterRoleBinding"],
  ["ResourceQuota", "LimitRange"],
]

function kindNamed({ reader: { store } }: EvalContext, name: string): Kind | undefined {
  const kind = store && kindOf(store, name)
  return kind instanceof NoValue ? undefined : kind
}

export function objectsOf(ctx: EvalContext, kindName: string, namespace?: string): readonly ApiObject[] {
  const kind = kindNamed(ctx, kindName)
  return (kind && ctx.reader.store?.objects(kind, namespace)) ?? []
}

/** An object that the scenario began with is no attempt at the task. Timestamps have whole seconds. */
const isNew = ({ reader, startedAt, openedAt = startedAt }: EvalContext, { metadata }: ApiObject): boolean =>
  (parseInstant(metadata.creationTimestamp ?? "") ?? 0) + 1_000_000 > reader.epochMicros + openedAt

const hasNoOwner = ({ metadata }: ApiObject): boolean => !metadata.ownerReferences?.length

interface NearMiss {
  readonly sentence: string
  readonly claim: Claim
}

const nearMiss = (sentence: string, field: string, value: string): NearMiss => ({
  sentence,
  claim: observation({ field, value }),
})

function whereabouts(object: ApiObject): NearMiss {
  const { namespace = "" } = object.metadata
  return nearMiss(`${titleOf(object)} is${inNamespace(namespace)}.`, "metadata.namespace", namespace)
}

function withLabels(object: ApiObject): NearMiss {
  const labels = labelsText(object.metadata.labels)
  return nearMiss(`The labels of ${titleOf(object)} are ${labels}.`, "metadata.labels", labels)
}

const unknownKind = (name: string): Statement => ({
  found: `The cluster has no resource type ${code(name)}`,
  isSymptom: true,
})

export function missingObject(ctx: EvalContext, kindName: string, name: string, namespace: string): Statement {
  const kind = kindNamed(ctx, kindName)
  if (!kind) return unknownKind(kindName)
  const isNamesake = (object: ApiObject): boolean => object.metadata.name === name
  const elsewhere = objectsOf(ctx, kindName).filter((object) => isNamesake(object) && isNew(ctx, object))
  const relatives = (families.find((family) => family.includes(kind.kind)) ?? []).flatMap((each) =>
    objectsOf(ctx, each, namespace),
  )
  // An object that a check names belongs to another task.
  const others = objectsOf(ctx, kindName, namespace)
    .filter((object) => hasNoOwner(object) && isNew(ctx, object) && !(ctx.script && isChecked(object, ctx.script)))
    .map(({ metadata }) => metadata.name)
  // `web-1` is a sibling of `web-2`, and no misspelling of it.
  const stem = (text: string): string => text.replace(/\d+$/, "")
  const similar = others.filter(
    (other) => stem(other) !== stem(name) && (isNear(other, name) || other.includes(name) || name.includes(other)),
  )
  const newOnes = listed(others.map((other) => code(other)))
  const [closest] = [
    ...elsewhere.map(whereabouts),
    ...relatives
      .filter(isNamesake)
      .map((other) => nearMiss(`There is a ${other.kind} of that name, which is another kind.`, "kind", other.kind)),
    ...similar.map((other) => nearMiss(`There is one with a similar name, ${code(other)}.`, "metadata.name", other)),
    ...(others.length > 0 ? [nearMiss(`The new ones of that kind are: ${newOnes}.`, "metadata.name", newOnes)] : []),
  ]
  return {
    found: `There is no ${kind.kind} ${code(name)}${kind.namespaced ? inNamespace(namespace) : ""}`,
    details: closest ? [closest.sentence] : [],
    claims: [observation({ object: name }), ...(closest ? [closest.claim] : [])],
    isSymptom: true,
    leads: relatives
      .filter((each) => name.startsWith(`${each.metadata.name}-`) && each.kind === "StatefulSet")
      .flatMap((owner) => leadsTo(ctx, owner)),
  }
}

function matching(objects: readonly ApiObject[], selector: string): readonly ApiObject[] {
  const found = selected(objects, selector)
  return found instanceof NoValue ? [] : found
}

/** The workloads whose Pods would match a selector. */
export function workloadsFor(ctx: EvalContext, selector: string, namespace: string): readonly ApiObject[] {
  const podOf = (workload: ApiObject): ApiObject => ({
    ...workload,
    metadata: (valueAt(workload, ["spec", "template", "metadata"]) ?? {}) as ApiObject["metadata"],
  })
  return workloads
    .flatMap((kind) => objectsOf(ctx, kind, namespace))
    .filter((workload) => hasNoOwner(workload) && matching([podOf(workload)], selector).length > 0)
}

export function nothingSelected(ctx: EvalContext, kindName: string, selector: string, namespace: string): Statement {
  const kind = kindNamed(ctx, kindName)
  if (!kind) return unknownKind(kindName)
  const made = objectsOf(ctx, kindName).filter(
    (object) => isNew(ctx, object) && object.metadata.namespace !== "kube-system",
  )
  const owners = kind === kinds.pods ? workloadsFor(ctx, selector, namespace) : []
  // Without a selector, only the namespace that a forgotten `-n` leads to is a likely mistake.
  const elsewhere = matching(made, selector).filter(
    ({ metadata }) => selector !== "" || [namespace, metadata.namespace].includes("default"),
  )
  const parsed = parseLabelSelector(selector)
  const here = made.filter(({ metadata: { namespace: own = namespace } }) => own === namespace)
  const near = parsed.ok ? closestMatch(parsed.value, here) : undefined
  const mislabelled = near && !near.isWeak ? [near.object] : []
  const [closest] = owners.length > 0 ? [] : [...elsewhere.map(whereabouts), ...mislabelled.map(withLabels)]
  return {
    found: `There is no ${kind.kind}${labelled(selector)}${kind.namespaced ? inNamespace(namespace) : ""}`,
    details: closest ? [closest.sentence] : [],
    claims: [observation({ value: selector }), ...(closest ? [closest.claim] : [])],
    isSymptom: true,
    leads: owners.flatMap((owner) => leadsTo(ctx, owner)),
  }
}

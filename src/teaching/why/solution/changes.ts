// The differences that can be adopted from the model solution, the likeliest mistake first.
import { equalJson, type Json } from "../../../core/base/json.ts"
import { text, textAt } from "../../../core/base/json-path.ts"
import { blend, hasParts, type Difference } from "./blend.ts"
import type { Subject } from "./subjects.ts"

export interface Change extends Difference {
  readonly subject: Subject
  /** The ids of the differences that it is a part of. */
  readonly within: readonly string[]
}

/** Changes that are adopted together, such as a volume's name and the mounts that refer to it. */
export type Candidate = readonly Change[]

export const isWhole = ({ path, unit }: Change): boolean => path === "" && unit === "field"
export const isMissing = (change: Change): boolean => change.own === undefined
export const isExtra = (change: Change): boolean => change.model === undefined

/** The cluster chooses these, or a tool notes them. */
const generatedPath =
  /clusterIPs$|restartedAt|controller-uid|job-name|claimRef\.(uid|resourceVersion)|\.serviceAccount$|^spec\.(podCIDRs?|providerID)$|annotations\[(pv|volume)\./
const generatedValue = /^"(pvc-)?[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}"$|^\{[^{]*"name":"kube-api-access-/

const hasOnlyGeneratedParts = (change: Change): boolean =>
  change.field === "annotations" && hasParts(change) && partsOf([change]).length === 0

function isGenerated({ subject, path, own, model }: Change): boolean {
  if (path === "spec.clusterIP") return own !== "None" && model !== "None"
  if (path === "spec.nodeName") return subject.type === "object" && textAt(subject.own, "kind") === "Pod"
  return generatedPath.test(path) || [own, model].some((value) => generatedValue.test(JSON.stringify(value ?? null)))
}

export function changesIn(subject: Subject, within: readonly string[] = []): readonly Change[] {
  const found: Change[] = []
  blend(subject.own, subject.model, (difference) => {
    if (within.includes(difference.id)) return "split"
    const isWithin = difference.id.startsWith(within.at(-1) ?? "")
    const change = { ...difference, subject, within }
    if (isWithin && !isGenerated(change) && !hasOnlyGeneratedParts(change)) found.push(change)
    return "keep"
  })
  return found
}

/** The smaller candidates that one consists of. Empty if there are none. */
export function partsOf(candidate: Candidate): readonly Candidate[] {
  const [change] = candidate
  if (candidate.length > 1) return candidate.map((each) => [each])
  if (!change || !hasParts(change)) return []
  return changesIn(change.subject, [...change.within, change.id])
    .filter(({ id }) => /^[.[]/.test(id.slice(change.id.length)))
    .map((part) => [part])
}

/** The learner's version of a subject with these changes. Undefined if it is then deleted. */
export function withChanges(subject: Subject, changes: readonly Change[]): Json | undefined {
  const own = changes.filter((change) => change.subject === subject)
  return blend(subject.own, subject.model, ({ id }) => {
    if (own.some((change) => change.id === id)) return "adopt"
    return own.some(({ within }) => within.includes(id)) ? "split" : "keep"
  })
}

/** Whether the difference is there only because the learner has left something as it was. */
export function isUntouched({ subject, path, unit, own }: Change): boolean {
  if (equalJson(subject.opening, subject.own)) return true
  if (subject.opening === undefined) return false
  return !changesIn({ ...subject, model: subject.opening } as Subject).some(
    (edit) =>
      (path.startsWith(edit.path) || edit.path.startsWith(path)) &&
      (edit.path !== path || (edit.unit === "field" && unit !== "field") || equalJson(edit.own, own)),
  )
}

/** `words` are those of the check and of its feedback. */
export function candidatesAmong(subjects: readonly Subject[], words: ReadonlySet<string>): readonly Candidate[] {
  const groups = new Map<string, Change[]>()
  for (const change of subjects.flatMap((subject) => changesIn(subject))) {
    const { subject, id, field, unit, own, model } = change
    const isName = unit === "field" && [own, model].every((value) => value === undefined || typeof value === "string")
    const key = JSON.stringify(isName && id !== "" ? [own && model ? "" : field, own, model] : [subject.key, id])
    groups.set(key, [...(groups.get(key) ?? []), change])
  }
  return [...groups.values()]
    .map((candidate) => ({ candidate, score: likelihoodOf(candidate, words) }))
    .toSorted((a, b) => b.score - a.score)
    .map(({ candidate }) => candidate)
}

function likelihoodOf(candidate: Candidate, words: ReadonlySet<string>): number {
  const [change] = candidate
  if (!change) return 0
  const { subject, path, field, unit, own, model } = change
  // The model's whole object would also replace a valid choice, so anything smaller is tried first.
  if (path === "" && unit === "field") return model === undefined ? -4 : -1
  const isRequired = (typeof model === "string" || typeof model === "number") && words.has(String(model))
  const isFreeChoice = candidate.some((each) => each.field === "name") || /\b(labels|annotations)\b/.test(path)
  return (
    (words.has(field) && field !== "name" ? 2 : 0) +
    (isRequired ? 2 : 0) +
    (own !== undefined && model !== undefined ? 1 : 0) +
    // A file is the source of the objects that are made from it.
    (subject.type === "file" ? 2 : 0) -
    (isFreeChoice ? 3 : 0) -
    (unit === "order" ? 2 : 0)
  )
}

/** Fields that can do each other's work. */
const equivalents: readonly (readonly string[])[] = [
  ["matchLabels", "matchExpressions"],
  ["env", "envFrom"],
  ["value", "valueFrom"],
  ["command", "args"],
  ["nodeSelector", "nodeAffinity", "nodeName"],
  ["podAntiAffinity", "topologySpreadConstraints"],
  ["minAvailable", "maxUnavailable"],
  ["startupProbe", "livenessProbe"],
  ["httpGet", "tcpSocket", "exec"],
  ["namespaceSelector", "ipBlock"],
  ["patches", "images"],
  ["patches", "replicas"],
  ["configMap", "secret", "projected"],
]

/** What the learner has written for the purpose of a field that only the model solution has. */
export function substituteFor(missing: Change): Change | undefined {
  const fieldsOf = ({ path }: Change): readonly string[] => path.split(/[.[\]]/)
  const desired = fieldsOf(missing)
  const substitutes = equivalents
    .filter((fields) => fields.some((field) => desired.includes(field)))
    .flatMap((fields) => fields.filter((field) => !desired.includes(field)))
  const withParts = (change: Change): readonly Change[] => [change, ...partsOf([change]).flat().flatMap(withParts)]
  return changesIn(missing.subject)
    .filter((change) => change.own !== undefined && !isUntouched(change))
    .flatMap(withParts)
    .find((change) => fieldsOf(change).some((field) => substitutes.includes(field)))
}

/** The name that a change gives to something whose name is the learner's choice, such as a volume or a build stage. */
function newNameOf({ path, unit, own, model }: Change): string | undefined {
  if (typeof model !== "string") return undefined
  if (unit !== "line")
    return /(^metadata|(volumes|[cC]ontainers|ports)\[[^\]]*\])\.name$|[lL]abels\b/.test(path) ? model : undefined
  const [before, after] = [text(own).split(/\s+/), model.split(/\s+/)]
  const [word, more] = after.filter((each, i) => each !== before[i])
  return before.length === after.length && after.length > 1 && more === undefined ? word : undefined
}

/** Leaves out a name that is needed only because another of the model solution's parts refers to it. */
export function withoutRenamings(candidates: readonly Candidate[]): readonly Candidate[] {
  const isRenaming = (candidate: Candidate): boolean =>
    candidate
      .flatMap((change) => newNameOf(change) ?? [])
      .some((name) =>
        candidates
          .filter((other) => other !== candidate && other.every((change) => newNameOf(change) === undefined))
          .some(([change]) =>
            JSON.stringify(change?.model ?? null)
              .split(/[^\w.-]+/)
              .includes(name),
          ),
      )
  // A Role has a namespace, and a ClusterRole has none.
  const followsKind = ([change]: Candidate): boolean =>
    change?.path === "metadata.namespace" &&
    candidates.flat().some(({ subject, path }) => subject === change.subject && path === "kind")
  return candidates.filter((candidate) => !isRenaming(candidate) && !followsKind(candidate))
}

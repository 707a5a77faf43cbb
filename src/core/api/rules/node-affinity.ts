import type { INodeSelectorTerm, IPreferredSchedulingTerm } from "kubernetes-models/v1"
import { fieldErrorText, invalid } from "../field-error.ts"
import type { Pod } from "../kinds/core/pod/types.ts"
import type { ApiObject } from "../meta.ts"
import { fromMap, fromNodeExpressions, matches, requirement, type LabelSelector } from "../selectors.ts"

/** A compiled node selector term, which matches by labels and by name. An empty or invalid term matches nothing. */
interface Term {
  readonly labels: LabelSelector | undefined
  readonly names: readonly { readonly name: string; readonly mustEqual: boolean }[]
  readonly empty: boolean
  readonly errors: readonly string[]
}

/**
 * A Pod's node requirements: its node selector, and at least one of its affinity terms. Upstream: component-helpers'
 * nodeaffinity.
 */
export interface RequiredNodeAffinity {
  readonly labels: LabelSelector
  /** Undefined without required node affinity. An empty list matches nothing. */
  readonly terms: readonly Term[] | undefined
}

export function requiredNodeAffinityOf({ spec }: Pod): RequiredNodeAffinity {
  const required = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
  return {
    labels: fromMap(spec.nodeSelector ?? {}),
    terms: required ? compileTerms(required.nodeSelectorTerms ?? []) : undefined,
  }
}

export const matchesNodeAffinity = ({ labels, terms }: RequiredNodeAffinity, node: ApiObject): boolean =>
  matches(labels, node.metadata.labels) && (terms === undefined || matchesAny(terms, node))

/** Compiles terms that are ORed. Errors have field paths under `path`. */
export function compileTerms(terms: readonly INodeSelectorTerm[], path = "nodeSelectorTerms"): readonly Term[] {
  return terms.map((term, i) => compileTerm(term, `${path}[${i}]`))
}

export const matchesAny = (terms: readonly Term[], node: ApiObject): boolean =>
  terms.some((term) => matchesTerm(term, node))

/** The errors in the terms, in Kubernetes' aggregate format, or undefined. */
export function termsError(terms: readonly Term[]): string | undefined {
  const errors = terms.flatMap((term) => term.errors)
  return errors.length > 1 ? `[${errors.join(", ")}]` : errors[0]
}

export interface Preference {
  readonly term: Term
  readonly weight: number
}

/** Compiles preferred terms, skipping those that are empty or have no weight. */
export function compilePreferences(preferred: readonly IPreferredSchedulingTerm[], path = ""): readonly Preference[] {
  return preferred
    .map(({ weight, preference }, i) => ({ weight, term: compileTerm(preference, `${path}[${i}]`) }))
    .filter(({ weight, term }) => weight !== 0 && !term.empty)
}

/** The sum of the weights of the matching preferences. */
export const preferenceScore = (preferences: readonly Preference[], node: ApiObject): number =>
  preferences.reduce((sum, { term, weight }) => (matchesTerm(term, node) ? sum + weight : sum), 0)

function matchesTerm({ labels, names, empty, errors }: Term, node: ApiObject): boolean {
  if (empty || errors.length > 0) return false
  return (
    (labels === undefined || matches(labels, node.metadata.labels)) &&
    names.every(({ name, mustEqual }) => (node.metadata.name === name) === mustEqual)
  )
}

function compileTerm({ matchExpressions = [], matchFields = [] }: INodeSelectorTerm, path: string): Term {
  const errors: string[] = []
  matchExpressions.forEach((expression, i) => {
    const made = fromNodeExpressions([expression])
    if (!made.ok) errors.push(`${path}.matchExpressions[${i}].${made.error}`)
  })
  const names = matchFields.map(({ operator, values = [] }, i) => {
    const at = `${path}.matchFields[${i}]`
    if (operator !== "In" && operator !== "NotIn")
      errors.push(fieldErrorText(invalid(`${at}.operator`, operator, "not a valid selector operator")))
    else if (values.length !== 1) errors.push(fieldErrorText(invalid(`${at}.values`, values, "must have one element")))
    return { name: values[0] ?? "", mustEqual: operator === "In" }
  })
  const labels = errors.length === 0 && matchExpressions.length > 0 ? fromNodeExpressions(matchExpressions) : undefined
  return {
    labels: labels?.ok ? labels.value : undefined,
    names,
    empty: matchExpressions.length + matchFields.length === 0,
    errors,
  }
}

/** Adds an equality requirement for each label to a selector, as `matchLabelKeys` does. */
export function withLabels(selector: LabelSelector, labels: Readonly<Record<string, string>>): LabelSelector {
  const added = Object.entries(labels).flatMap(([key, value]) => {
    const made = requirement(key, "=", [value])
    return made.ok ? [made.value] : []
  })
  return [...added, ...selector].toSorted((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0))
}

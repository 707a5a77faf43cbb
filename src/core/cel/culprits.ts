// Finds the parts of a condition that are responsible for its result.
import type { Term } from "./term.ts"

/** A part of a condition that cannot be taken apart further, and lacks the value that it should have. */
export interface Culprit<S> {
  readonly term: Term<S>
  readonly desired: boolean
  /** Whether the condition could also be met in another way than by changing this part. */
  readonly hasAlternative?: boolean
  /** If any item of a list could have met this part and none came closer than another: that list, and the part for each. */
  readonly among?: { readonly list: Term<S>; readonly terms: readonly Term<S>[] }
}

/** The culprits in their written order. Empty if the condition has the desired value. */
export function culpritsOf<S>(term: Term<S>, desired: boolean): readonly Culprit<S>[] {
  if (term.value === desired) return []
  const { type } = term.node
  if (type === "not") return term.operands.flatMap((operand) => culpritsOf(operand, !desired))
  if (type === "both" || type === "either") {
    const parts = chainOf(term, type)
    return (type === "both") === desired
      ? parts.flatMap((part) => culpritsOf(part, desired))
      : ofAlternatives(parts, desired)
  }
  const isQuantifier = term.method === "all" || term.method === "exists"
  const bodies = isQuantifier ? (term.cases ?? []).map(({ body }) => body) : []
  const [list] = term.operands
  const first = bodies.find(({ value }) => value !== desired)
  if (!first || !list) return [{ term, desired }]
  const needsEvery = (term.method === "all") === desired
  return needsEvery || (bodies.length === 1 && list.node.type === "list")
    ? culpritsOf(first, desired)
    : ofClosest(list, bodies, desired)
}

/** The operands of `a && b && c`, or of the same with `||`. */
const chainOf = <S>(term: Term<S>, type: "both" | "either"): readonly Term<S>[] =>
  term.node.type === type ? term.operands.flatMap((operand) => chainOf(operand, type)) : [term]

/** How many of the first requirements of a condition are met. */
const progressOf = <S>(term: Term<S>, desired: boolean): number =>
  chainOf(term, desired ? "both" : "either").findIndex(({ value }) => value !== desired)

function closestOf<S>(terms: readonly Term<S>[], desired: boolean): readonly Term<S>[] {
  const progress = terms.map((term) => progressOf(term, desired))
  const most = progress.reduce((a, b) => Math.max(a, b), 0)
  return terms.filter((_, i) => progress[i] === most)
}

/** In `p.name != 'a' || p.ready`, the first part only says what the rest applies to. */
function isPremise<S>({ node, function: called }: Term<S>, desired: boolean): boolean {
  if (node.type === "operator") return node.operator === (desired ? "!=" : "==")
  return desired ? node.type === "not" : called === "has" || called === "exists"
}

/** Prefers the alternatives that were attempted: those that have a value, and come closest. */
function ofAlternatives<S>(parts: readonly Term<S>[], desired: boolean): readonly Culprit<S>[] {
  const options = parts.filter((part, i) => i === parts.length - 1 || !isPremise(part, desired))
  const evaluated = options.filter(({ error }) => !error)
  const closest = closestOf(evaluated.length > 0 ? evaluated : options, desired)
  if (closest.length === 1) return closest.flatMap((part) => culpritsOf(part, desired))
  return parts
    .filter((part) => closest.includes(part) || !options.includes(part))
    .flatMap((part) => culpritsOf(part, desired).slice(0, 1))
    .map((each) => ({ ...each, hasAlternative: true }))
}

/** For `list.filter(x, condition)`: what keeps out the dropped item that comes closest. */
export function culpritsOfFilter<S>(filter: Term<S>): readonly Culprit<S>[] {
  const [list] = filter.operands
  const dropped = (filter.cases ?? []).map(({ body }) => body).filter(({ value }) => value !== true)
  return list ? ofClosest(list, dropped, true) : []
}

const comparedMax = 30

function ofClosest<S>(list: Term<S>, bodies: readonly Term<S>[], desired: boolean): readonly Culprit<S>[] {
  const closest = closestOf(bodies, desired).slice(0, comparedMax)
  const [first] = closest
  if (first && progressOf(first, desired) > 0) return culpritsOf(first, desired)
  const firsts = closest.flatMap((body) => culpritsOf(body, desired).slice(0, 1))
  const culprit = firsts.find(({ term }) => !term.error) ?? firsts[0]
  if (!culprit) return []
  if (bodies.length === 1 && culprit.among) return [culprit]
  const alike = firsts.filter(({ term }) => term.node === culprit.term.node)
  return [{ ...culprit, among: { list, terms: alike.flatMap(({ term, among }) => among?.terms ?? [term]) } }]
}

/** The innermost part from which a term's error comes. */
export function originOfError<S>(term: Term<S>): Term<S> {
  // The receiver of `sets.contains(a, b)` is a namespace, which has no value either.
  const parts = [
    ...term.operands.filter(({ node }) => node.type !== "name"),
    ...(term.cases ?? []).map(({ body }) => body),
  ]
  const inner = parts.find(({ error }) => error)
  return inner ? originOfError(inner) : term
}

// Explains in plain English why a condition does not hold. It says nothing about a part that it cannot put into words.
import { textAt } from "../../../core/base/json-path.ts"
import { fuelMax } from "../../../core/cel/compile.ts"
import { culpritsOf, culpritsOfFilter, originOfError, type Culprit } from "../../../core/cel/culprits.ts"
import { Evaluation } from "../../../core/cel/program.ts"
import { Term } from "../../../core/cel/term.ts"
import type { EvalContext } from "../conditions/eval-context.ts"
import { valueIn } from "../conditions/vocabulary.ts"
import { isMarker } from "../preserve/mentions.ts"
import type { Condition } from "../script/reader.ts"
import { errorStatement, lookupOf } from "./absence.ts"
import {
  comparisonOf,
  comparisonStatement,
  countedBy,
  endpointsSoughtBy,
  expectation,
  isTooLow,
  type Comparison,
} from "./comparisons.ts"
import type { Finding, Part, Statement } from "./contract.ts"
import { missingObject } from "./near-misses.ts"
import {
  accessOf,
  callBehind,
  inputsOf,
  nounOf,
  objectOf,
  placeOf,
  shown,
  stringArguments,
  unconverted,
} from "./places.ts"
import { observation, type Claim } from "./claim.ts"
import { predicateStatement } from "./predicates.ts"
import { syncStatement } from "./sync.ts"
import { capitalized, code, listed } from "./wording.ts"
import { metricStatement } from "./metrics.ts"
import { DownloadError } from "../../../core/base/download-error.ts"

/** Each part is evaluated again for every part around it. */
const explanationFuel = 20 * fuelMax
const statementsMax = 3
/** A further statement is added only to a text that is shorter than this. */
const briefLength = 260

/** What is wrong with each part of a condition that keeps it from having the desired value. */
export function statementsOn(ctx: EvalContext, condition: Condition, desired = true): readonly Statement[] {
  try {
    const whole = Term.of(condition, new Evaluation(ctx, valueIn(ctx), explanationFuel))
    const described = culpritsOf(whole, desired).map((culprit) => ({
      ...culprit,
      statements: statementsOf(ctx, culprit),
    }))
    // To name only some alternatives would steer the learner to those, and the usual one may be missing.
    const isPartial = described.some(({ hasAlternative, statements }) => hasAlternative && statements.length === 0)
    return described.flatMap(({ hasAlternative, statements }) => (hasAlternative && isPartial ? [] : statements))
  } catch (error) {
    if (error instanceof DownloadError) throw error
    // A finding is only advice. Whatever an author's expression does to it, the run and its grade must stand.
    return []
  }
}

function statementsOf(ctx: EvalContext, culprit: Culprit<EvalContext>): readonly Statement[] {
  if (readsMarker(ctx, culprit.term)) {
    const lookups = culprit.term.operands.filter((each) => lookupOf(originOfError(each)))
    return lookups.flatMap((each) => errorStatement(ctx, each) ?? [])
  }
  if (readsHistory(culprit.term) && !lookupOf(originOfError(culprit.term))) return []
  const comparison = comparisonOf(culprit)
  const statement =
    metricStatement(ctx, culprit.term, comparison) ?? syncStatement(comparison) ?? statementOf(ctx, culprit, comparison)
  const own = statement ? [culprit.hasAlternative ? withoutExpectation(statement) : statement] : []
  const sought = tooShortList(culprit, comparison)
  return sought && !culprit.hasAlternative ? [...own, ...whyFilteredOut(ctx, sought)] : own
}

/** The list that has too few items for a part to hold. */
function tooShortList({ term }: Culprit<EvalContext>, comparison: Comparison | undefined): Part | undefined {
  if (term.error) {
    const access = accessOf(originOfError(term))
    return access?.key === 0 ? access.whole : undefined
  }
  if (comparison?.actual.method === "map" && comparison.actual.items.length === 0) return comparison.actual
  if (comparison) return isTooLow(comparison) ? countedBy(comparison) : undefined
  return term.method === "exists" ? term.operands[0] : undefined
}

/** A check reads these to learn how the cluster came to its state. They are nothing that a learner should set. */
const historyFields =
  /managedFields|metadata\.(uid|generation|creationTimestamp|ownerReferences$)|renewTime|autoHealAttemptsCount/

const readsMarker = ({ script }: EvalContext, part: Part): boolean =>
  inputsOf(part).some((input) => {
    const { object, path = "" } = placeOf(input) ?? {}
    return isMarker(textAt(object, "kind"), /^metadata\.labels\.(.+)/.exec(path)?.[1] ?? "", script)
  })

const readsHistory = (part: Part): boolean =>
  inputsOf(part).some(
    (input) => callBehind(input, "events") !== undefined || historyFields.test(placeOf(input)?.path ?? ""),
  )

function statementOf(
  ctx: EvalContext,
  culprit: Culprit<EvalContext>,
  comparison: Comparison | undefined,
): Statement | undefined {
  const { term, desired, among } = culprit
  if (term.error) {
    const statement = errorStatement(ctx, term)
    if (!statement?.found.endsWith(" is not set") || among) return statement
    if (accessOf(term) && desired) return { ...statement, should: "be `true`" }
    return comparison && placeOf(comparison.actual) ? { ...statement, should: expectation(comparison) } : statement
  }
  if (!comparison) return predicateStatement(ctx, term, desired)
  // The addresses of Pods say nothing about why a Service does not select them.
  if (!among || isAboutOneItem(among, comparison) || endpointsSoughtBy(comparison))
    return comparisonStatement(ctx, comparison)
  return culprit.hasAlternative ? undefined : noItemFits(ctx, among, comparison)
}

const withoutExpectation = (statement: Statement): Statement => ({ ...statement, should: undefined, rejected: 0 })

type Candidates = NonNullable<Culprit<EvalContext>["among"]>

/** The only object or container is the one that is meant. The only mount or variable may be there for another purpose. */
function isAboutOneItem({ list, terms }: Candidates, { actual }: Comparison): boolean {
  const key = accessOf(unconverted(actual))?.key
  if (key === undefined || callBehind(actual, "http", "file", "logs", "env")) return true
  // In a list that the check has put together, such as `command + args`, no position is the one at fault.
  if (!placeOf(list)) return typeof key !== "number" || terms.length === 1
  return terms.length === 1 && key !== "name" && key !== "kind" && /^$|containers$/.test(placeOf(list)?.path ?? "")
}

/** No single item is at fault if any of them could have had the value. */
function noItemFits(ctx: EvalContext, { list, terms }: Candidates, comparison: Comparison): Statement | undefined {
  const { actual, expected, relation, desired } = comparison
  const [place, item, key] = [placeOf(list), placeOf(actual), accessOf(unconverted(actual))?.key]
  if (!place || !item) return undefined
  const [selector = "", namespace = "default"] = stringArguments(list)
  const seeksPod =
    list.function === "pods" && selector === "" && item.path === "" && key === "name" && relation === "==" && desired
  if (seeksPod && typeof expected.json === "string") return missingObject(ctx, "Pod", expected.json, namespace)
  const isSelection = key === "name" && list.items.some(objectOf)
  if (isSelection && relation === "==" && desired) return { found: `${shown(expected)} is not among ${nounOf(place)}` }
  const field = (place.path === "" ? item.path : item.path.slice(place.path.length))
    .replaceAll(/\[.*?\]/g, "")
    .replace(/^\./, "")
  const name = field === "" ? String(key).replace(/^ip$/, "IP") : code(field)
  const should = expectation(comparison)
  if (should === undefined) return undefined
  const items = `${place.path === "" ? "" : "the entries in "}${nounOf(place)}`
  const demand =
    typeof key === "number" && field === ""
      ? `One of ${items} should ${should}`
      : `For one of ${items}, the ${name} should ${should}`
  const values = terms.flatMap((term) => comparisonOf({ term, desired })?.actual ?? []).map(shown)
  return {
    found: `${demand}. Found: ${listed(values)}`,
    claims: [observation({ field: item.path, value: values.join(" ") })],
    observed: `None of ${items} is as required. Found: ${listed(values)}`,
    leads: comparisonStatement(ctx, comparison)?.leads ?? [],
  }
}

/** Describes the item that came closest to passing a filter. */
function whyFilteredOut(ctx: EvalContext, list: Part): readonly Statement[] {
  const [source] = list.operands
  if (!source || !["filter", "map"].includes(list.method)) return []
  const [culprit] = list.method === "filter" ? culpritsOfFilter(list) : []
  if (!culprit) return whyFilteredOut(ctx, source)
  if (list.items.length === 0) return statementsOf(ctx, culprit)
  // Others have passed, and this one may be right as it is.
  return statementsOf(ctx, { term: culprit.term, desired: culprit.desired }).map(({ should, ...statement }) => ({
    ...statement,
    found: should
      ? `${statement.found}, and ${should === "not be" ? "so does not" : `would have to ${should} to`} match`
      : statement.found,
  }))
}

const rejections = ["", ", which the check does not accept", ". The check does not accept this combination"]

function sentencesOf({ found, should, rejected = 0, details = [] }: Statement): readonly string[] {
  const verdict = should === undefined ? rejections[Math.min(rejected, 2)] : `, but should ${should}`
  return [`${found.replace(/^the check's/, capitalized)}${verdict}.`, ...details]
}

/** What must not be is no answer, so it stays. */
function observationOf(statement: Statement): Statement {
  const { found, observed = found, should = "" } = statement
  const isAnswer = should.includes("`") && !should.startsWith("not")
  return { ...statement, found: observed, ...(isAnswer && { should: undefined, rejected: 1 }) }
}

/** Joins the first few statements. Undefined without any. */
export function findingFrom(statements: readonly Statement[]): Finding | undefined {
  const [first] = statements
  if (!first) return undefined
  const sentences = new Set<string>()
  const outdated = statements.flatMap((each) => each.outdated ?? [])
  const facts = statements
    .filter(({ isSecondary }, i) => i === 0 || !isSecondary)
    .map(({ found }) => found)
    .filter((fact) => !outdated.some((title) => fact.includes(title)))
  // Of two statements of one fact, the one that says what is expected is kept.
  const distinct = [...new Set(facts)]
    .flatMap((fact) => {
      const same = statements.filter(({ found }) => found === fact)
      return same.find(({ should }) => should !== undefined) ?? same.slice(0, 1)
    })
    .slice(0, statementsMax)
  const observations = new Set<string>()
  const claims: Claim[] = []
  for (const statement of distinct) {
    if ([...sentences].join(" ").length >= briefLength) break
    for (const sentence of sentencesOf(statement)) sentences.add(sentence)
    for (const sentence of sentencesOf(observationOf(statement))) observations.add(sentence)
    claims.push(...(statement.claims ?? []))
  }
  const [text, observed] = [[...sentences].join(" "), [...observations].join(" ")]
  const delay = statements.find(({ isDelay }) => isDelay)
  return {
    text,
    ...(observed !== text && { observed }),
    ...(delay && { delay: sentencesOf(delay).join(" ") }),
    symptom: first.isSymptom ? `${first.found}.` : "",
    leads: distinct.flatMap(({ leads = [] }) => leads),
    ...(claims.length > 0 && { claims }),
  }
}

// Explains in plain English why a condition does not hold. It says nothing about a part that it cannot put into words.
import { fuelMax } from "../../../core/cel/compile.ts"
import { culpritsOf, originOfError, type Culprit } from "../../../core/cel/culprits.ts"
import { Evaluation } from "../../../core/cel/program.ts"
import { Term } from "../../../core/cel/term.ts"
import { NoValue } from "../../../core/cel/values.ts"
import type { EvalContext } from "../conditions/eval-context.ts"
import { valueIn } from "../conditions/vocabulary.ts"
import type { Condition } from "../script/reader.ts"
import { errorStatement, lookupOf } from "./absence.ts"
import { comparisonOf, comparisonStatement, countedBy, expectation, isTooLow, type Comparison } from "./comparisons.ts"
import type { Finding, Part, Statement } from "./contract.ts"
import { missingObject } from "./near-misses.ts"
import { accessOf, callBehind, inputsOf, nounOf, placeOf, shown, stringArguments, unconverted } from "./places.ts"
import { predicateStatement } from "./predicates.ts"
import { code, listed } from "./wording.ts"

/** Each part is evaluated again for every part around it. */
const explanationFuel = 20 * fuelMax
const statementsMax = 3
/** A further statement is added only to a text that is shorter than this. */
const briefLength = 260

/** What is wrong with each part of a condition that keeps it from having the wanted value. */
export function statementsOn(ctx: EvalContext, condition: Condition, wanted = true): readonly Statement[] {
  try {
    const whole = Term.of(condition, new Evaluation(ctx, valueIn(ctx), explanationFuel))
    return culpritsOf(whole, wanted).flatMap((culprit) => statementsOf(ctx, culprit))
  } catch (error) {
    if (error instanceof NoValue) return []
    throw error
  }
}

function statementsOf(ctx: EvalContext, culprit: Culprit<EvalContext>): readonly Statement[] {
  if (readsHistory(culprit.term) && !lookupOf(originOfError(culprit.term))) return []
  const comparison = comparisonOf(culprit)
  const statement = statementOf(ctx, culprit, comparison)
  const own = statement ? [culprit.hasAlternative ? withoutExpectation(statement) : statement] : []
  const sought = comparison
    ? isTooLow(comparison) && countedBy(comparison.actual)
    : culprit.term.method === "exists" && culprit.term.operands[0]
  return sought ? [...own, ...whyFilteredOut(ctx, sought)] : own
}

/** A check reads these to learn how the cluster came to its state. They are nothing that a learner should set. */
const historyFields = /managedFields|metadata\.(uid|generation|creationTimestamp)|renewTime/

const readsHistory = (part: Part): boolean =>
  inputsOf(part).some(
    (input) => callBehind(input, "events") !== undefined || historyFields.test(placeOf(input)?.path ?? ""),
  )

function statementOf(
  ctx: EvalContext,
  culprit: Culprit<EvalContext>,
  comparison: Comparison | undefined,
): Statement | undefined {
  const { term, wanted, among } = culprit
  if (term.error) {
    const statement = errorStatement(ctx, term)
    const isUnset = comparison && placeOf(comparison.actual) && statement?.found.endsWith(" is not set") && !among
    return statement && isUnset ? { ...statement, should: expectation(comparison) } : statement
  }
  if (!comparison) return predicateStatement(ctx, term, wanted)
  return (among && noItemFits(ctx, among, comparison)) ?? comparisonStatement(ctx, comparison)
}

const withoutExpectation = (statement: Statement): Statement => ({ ...statement, should: undefined, rejected: 0 })

/** No single item is at fault if any of them could have had the value. */
function noItemFits(
  ctx: EvalContext,
  { list, terms }: NonNullable<Culprit<EvalContext>["among"]>,
  comparison: Comparison,
): Statement | undefined {
  const { actual, expected, relation, wanted } = comparison
  const [place, item, key] = [placeOf(list), placeOf(actual), accessOf(unconverted(actual))?.key]
  if (!place || !item || key === undefined || callBehind(actual, "http", "file", "logs", "env")) return undefined
  const [selector = "", namespace = "default"] = stringArguments(list)
  const seeksPod =
    list.function === "pods" && selector === "" && item.path === "" && key === "name" && relation === "==" && wanted
  if (seeksPod && typeof expected.json === "string") return missingObject(ctx, "Pod", expected.json, namespace)
  const isIdentity = ["name", "key", "type", "kind"].includes(String(key))
  if (terms.length === 1 && !isIdentity) return undefined
  const field = (place.path === "" ? item.path : item.path.slice(place.path.length))
    .replaceAll(/\[.*?\]/g, "")
    .replace(/^\./, "")
  const name = field === "" ? String(key) : code(field)
  const should = expectation(comparison)
  if (should === undefined) return undefined
  const items = `${place.path === "" ? "" : "the entries in "}${nounOf(place)}`
  const demand =
    typeof key === "number" && field === ""
      ? `One of ${items} should ${should}`
      : `For one of ${items}, the ${name} should ${should}`
  const values = terms.flatMap((term) => comparisonOf({ term, wanted })?.actual ?? []).map(shown)
  return {
    found: `${demand}. Found: ${listed(values)}`,
    leads: comparisonStatement(ctx, comparison)?.leads ?? [],
  }
}

/** Describes the item that a filter has dropped for the fewest reasons. It may be right as it is, so nothing is expected of it. */
function whyFilteredOut(ctx: EvalContext, list: Part): readonly Statement[] {
  const dropped = list.method === "filter" ? (list.cases ?? []).map(({ body }) => culpritsOf(body, true)) : []
  const [[culprit] = []] = dropped.filter(({ length }) => length > 0).toSorted((a, b) => a.length - b.length)
  if (!culprit) return []
  return statementsOf(ctx, culprit)
    .slice(0, 1)
    .map(({ should, ...statement }) => ({
      ...statement,
      found: should ? `${statement.found}, and would have to ${should} to match` : statement.found,
    }))
}

const rejections = ["", ", which the check does not accept", ". The check does not accept this combination"]

function sentencesOf({ found, should, rejected = 0, details = [] }: Statement): readonly string[] {
  const verdict = should === undefined ? rejections[Math.min(rejected, 2)] : `, but should ${should}`
  return [`${found}${verdict}.`, ...details]
}

/** Joins the first few statements. Undefined without any. */
export function findingFrom(statements: readonly Statement[]): Finding | undefined {
  const [first] = statements
  if (!first) return undefined
  const sentences = new Set<string>()
  // Of two statements of one fact, the one that says what is expected is kept.
  const distinct = [...new Set(statements.map(({ found }) => found))]
    .flatMap((fact) => {
      const same = statements.filter(({ found }) => found === fact)
      return same.find(({ should }) => should !== undefined) ?? same.slice(0, 1)
    })
    .slice(0, statementsMax)
  for (const statement of distinct)
    if ([...sentences].join(" ").length < briefLength)
      for (const sentence of sentencesOf(statement)) sentences.add(sentence)
  return {
    text: [...sentences].join(" "),
    symptom: first.isSymptom ? `${first.found}.` : "",
    leads: distinct.flatMap(({ leads = [] }) => leads),
  }
}

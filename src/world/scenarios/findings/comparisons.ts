// Statements about a value that differs from the expected one.
import { nameOf, numberAt, textAt } from "../../../core/base/json-path.ts"
import { equalJson, isObject } from "../../../core/base/json.ts"
import type { Culprit } from "../../../core/cel/culprits.ts"
import type { EvalContext } from "../conditions/eval-context.ts"
import { emptyList, otherKeys, sourceLeads } from "./absence.ts"
import type { Lead, Part, Statement } from "./contract.ts"
import { leadsTo } from "./leads.ts"
import { workloadsFor } from "./near-misses.ts"
import {
  accessOf,
  callBehind,
  claimAt,
  inputsOf,
  isNarrowed,
  nounOf,
  objectOf,
  placeOf,
  shown,
  stringArguments,
  titleOf,
  topicOf,
  unconverted,
} from "./places.ts"
import { notAnEndpoint, serviceReadiness, workloadReadiness } from "./readiness.ts"
import { pageText, requestOutcome, trafficOutcome } from "./requests.ts"
import { capitalized, code, itemsOf, lastLines, listed, quoteMax, valueText } from "./wording.ts"

/** What should hold between the value that a condition reads and the one that it expects. */
export interface Comparison {
  readonly actual: Part
  readonly expected: Part
  readonly relation: Relation
  readonly desired: boolean
}

/** The words for each relation if it should hold and if it should not, and the relation with its sides swapped. */
const relations = {
  "==": ["be", "not be", "=="],
  "!=": ["not be", "be", "!="],
  "<": ["be less than", "be at least", ">"],
  "<=": ["be at most", "be more than", ">="],
  ">": ["be more than", "be at most", "<"],
  ">=": ["be at least", "be less than", "<="],
  in: ["be", "not be", "includes"],
  includes: ["include", "not include", "in"],
  contains: ["contain", "not contain", undefined],
  startsWith: ["start with", "not start with", undefined],
  endsWith: ["end with", "not end with", undefined],
} as const

type Relation = keyof typeof relations

const isRelation = (name: string): name is Relation => Object.hasOwn(relations, name)

export function comparisonOf({ term, desired }: Culprit<EvalContext>): Comparison | undefined {
  const relation =
    term.node.type === "operator" ? term.node.operator : term.function === "sameImage" ? "==" : term.method
  const [left, right, more] = term.operands
  if (!left || !right || more || !isRelation(relation)) return undefined
  const swapped = inputsOf(left).length === 0 && inputsOf(right).length > 0 && relations[relation][2]
  if (swapped === undefined) return undefined
  return swapped
    ? { actual: right, expected: left, relation: swapped, desired }
    : { actual: left, expected: right, relation, desired }
}

/** "be at least 3". Undefined if the expected value is unknown. */
export function expectation({ expected, relation, desired }: Comparison): string | undefined {
  if (expected.error || expected.json === null) return undefined
  const verb = relations[relation][desired ? 0 : 1]
  const place = placeOf(expected)
  if (relation === "in" && !place && expected.items.length === 0) return undefined
  if (relation === "in") return `${verb} ${place ? `among ${nounOf(place)}` : listed(expected.items.map(shown), "or")}`
  return `${verb} ${shown(expected)}${place ? ` (${nounOf(place)})` : ""}`
}

const isEmptyList = ({ node }: Part): boolean => node.type === "list" && node.items.length === 0

/** Whether a number is lower than it should be, or a list shorter. */
export function isTooLow({ actual, expected, relation, desired }: Comparison): boolean {
  if (isEmptyList(expected)) return actual.items.length === 0
  return Number(actual.json) < Number(expected.json) || relation === (desired ? ">" : "<=") || actual.json === 0
}

/** The list whose length is compared, as in `list.size() > 2` and `list == []`. */
export function countedBy({ actual, expected }: Comparison): Part | undefined {
  if (isEmptyList(expected)) return actual
  return (actual.method || actual.function) === "size" ? actual.operands[0] : undefined
}

/** The call of `endpoints` in `pod.ip in endpoints(…).addresses`. */
export const endpointsSoughtBy = ({ actual, expected, relation, desired }: Comparison): Part | undefined =>
  relation === "in" && desired && accessOf(actual)?.key === "ip" ? callBehind(expected, "endpoints") : undefined

export function comparisonStatement(ctx: EvalContext, comparison: Comparison): Statement | undefined {
  const { actual, expected, relation, desired } = comparison
  const should = expectation(comparison)
  const list = countedBy(comparison)
  const { whole, key } = accessOf(list ?? actual) ?? {}
  const having = should?.replace(/\bbe\b/, "have")
  if (whole?.function === "endpoints" && (key === "ready" || list)) {
    const service = serviceReadiness(ctx, ...stringArguments(whole))
    return service.leads?.length && having !== "have more than 0" ? { ...service, should: having } : service
  }
  const endpoints = endpointsSoughtBy(comparison)
  if (endpoints && whole) return notAnEndpoint(ctx, objectOf(whole) ?? {}, ...stringArguments(endpoints))
  if (whole?.function === "traffic")
    return key === "p50" || key === "p99"
      ? percentileStatement(ctx, whole, actual, should)
      : trafficStatement(ctx, whole, key, comparison)
  if (whole?.function === "http" && key === "status")
    return { ...requestOutcome(ctx, whole), should: should?.replace(/\bbe\b/, "get") }
  const readiness =
    whole && key === "ready" && typeof actual.json === "number" && workloadReadiness(ctx, objectOf(whole) ?? {})
  if (readiness) return asksForEnough(whole, comparison) ? readiness : { ...readiness, should: having }
  if (list && typeof list.json !== "string") return countStatement(ctx, list, comparison)
  const names = relation === "==" && desired ? namesStatement(actual, expected) : undefined
  if (names) return names
  const place = placeOf(actual)
  if (place && relation === "includes" && isObject(actual.json))
    return desired
      ? {
          found: `${topicOf(place)} has no key ${shown(expected)}`,
          details: otherKeys(actual, stringOf(expected)),
          claims: [claimAt(place)],
        }
      : {
          found: `${topicOf(place)} has the key ${shown(expected)}`,
          should: "not",
          claims: [claimAt(place, expected.json)],
        }
  if (place && relation === "contains" && !desired)
    return {
      found: `${topicOf(place)} contains ${shown(expected)}`,
      should: "not",
      claims: [claimAt(place, expected.json)],
    }
  // The content of such a file is the answer to a question, which is the learner's to find.
  const isAnswer =
    callBehind(actual, "file")?.operands[0]?.json === "laptop" &&
    (relation !== "contains" || expected.node.type !== "value")
  if (isAnswer) return valueStatement(ctx, actual, undefined)
  return valueStatement(ctx, actual, shown(actual) === shown(expected) && should?.startsWith("not") ? "not be" : should)
}

/** For `objects.map(o, o.metadata.name) == ['a']`. */
function namesStatement({ method, items, operands: [list] }: Part, expected: Part): Statement | undefined {
  const areNames = method === "map" && items.length > 0 && items.every((item) => accessOf(item)?.key === "name")
  const place = list && areNames ? placeOf(list) : undefined
  if (!list || !place) return undefined
  return {
    found: `Among ${nounOf(place)}, the check ${isNarrowed(list) ? "matches" : "finds"} ${listed(items.map(shown))}`,
    should: `${isNarrowed(list) ? "match" : "find"} exactly ${listed(expected.items.map(shown))}`,
  }
}

const stringOf = ({ json }: Part): string => (typeof json === "string" ? json : "")

/** Whether a workload would have enough ready Pods if all were ready. */
function asksForEnough({ json }: Part, comparison: Comparison): boolean {
  const replicas = isObject(json) ? Number(json["replicas"]) : 0
  const needed = Number(comparison.expected.json)
  return isTooLow(comparison) && (comparison.relation === "==" ? replicas === needed : replicas >= Math.max(1, needed))
}

function percentileStatement(
  ctx: EvalContext,
  call: Part,
  actual: Part,
  should: string | undefined,
): Statement | undefined {
  if (numberAt(call.json, "succeeded") === 0)
    return { ...trafficOutcome(ctx, call), details: ["Without a successful request, there is no response time."] }
  const statement = valueStatement(ctx, actual, should)
  const failed = numberAt(call.json, "failed")
  if (!statement || failed === 0) return statement
  return { ...statement, details: [`That does not count ${failed} failed ${failed === 1 ? "request" : "requests"}.`] }
}

function trafficStatement(
  ctx: EvalContext,
  call: Part,
  field: unknown,
  { expected, relation, desired }: Comparison,
): Statement {
  const outcome = trafficOutcome(ctx, call)
  const rate = `${relations[relation][desired ? 0 : 1]} ${valueText(100 * Number(expected.json))}%`
  return field === "success" ? { ...outcome, details: [`The success rate should ${rate}.`] } : outcome
}

function countStatement(ctx: EvalContext, list: Part, comparison: Comparison): Statement | undefined {
  const { items } = list
  const [source, level] = list.operands
  const should = isEmptyList(comparison.expected) ? "be 0" : expectation(comparison)
  if (list.function === "violations" && source && level && items.length > 0)
    return {
      found: `${capitalized(placeOf(source)?.owner ?? "the Pod")} does not meet the Pod Security level ${shown(level)}: ${listed(items.map(shown))}`,
    }
  if (items.length === 0) return emptyList(ctx, list)
  const place = placeOf(list)
  if (!place) return valueStatement(ctx, list, undefined)
  const names = items.map((item) => titleOrValue(item))
  const counted = place.path === "" ? place.owner.replace(/^the /, "") : `entries in ${nounOf(place)}`
  const selection = callBehind(list, "pods", "readyPods")
  const [selector = "", namespace = "default"] = selection ? stringArguments(selection) : []
  const owners = selector === "" ? [place.object] : workloadsFor(ctx, selector, namespace)
  return {
    found: `The number of ${counted}${isNarrowed(list) ? " that match the check" : ""} is ${items.length}`,
    should,
    details: isTooLow(comparison) ? [] : [`Found: ${listed(names)}.`],
    isSymptom: selection !== undefined,
    claims: [claimAt(place)],
    leads: isTooLow(comparison) ? owners.flatMap((owner) => leadsTo(ctx, owner)) : [],
  }
}

function titleOrValue(part: Part): string {
  const object = objectOf(part)
  return object ? titleOf(object) : shown(part)
}

const inputsMax = 3

/** Says what a value is. Of one that the condition computes, it says what it is computed from. */
export function valueStatement(ctx: EvalContext, part: Part, should: string | undefined): Statement | undefined {
  const [request, file] = [callBehind(part, "http"), callBehind(part, "file")]
  const outcome = request && !request.error ? requestOutcome(ctx, request) : undefined
  if (outcome && !outcome.isOk) return outcome
  const filePlace = file && isObject(file.json) && !file.json["exists"] && placeOf(file)
  if (filePlace) return { found: `${topicOf(filePlace)} does not exist`, leads: sourceLeads(ctx, part) }
  const empty = part.method === "map" && part.items.length === 0 ? emptyList(ctx, part) : undefined
  if (empty) return empty
  const inputs = inputsOf(part).filter((input) => !input.error && !objectOf(input) && !input.items.some(objectOf))
  const facts = [...new Set(inputs.flatMap((input) => factOf(input) ?? []))].slice(0, inputsMax)
  if (facts.length === 0) return undefined
  const leads = inputs.slice(0, 1).flatMap((input) => stateLeads(ctx, input))
  const found = facts.join(". ")
  const claims = inputs.flatMap((input) => {
    const place = placeOf(input)
    return place && facts.includes(factOf(input) ?? "") ? [claimAt(place, unconverted(input).json)] : []
  })
  if (inputs[0] === part && should !== undefined)
    return { found, should, leads, claims, isSecondary: callBehind(part, "lease") !== undefined }
  return inputs.some(isOpaque) ? undefined : { found, rejected: facts.length, leads, claims, isSecondary: true }
}

/** A test's output, or a piece of a long text, means nothing unless it can be set against what was expected. */
function isOpaque(part: Part): boolean {
  const { node, json } = unconverted(part)
  return node.type === "name" || (typeof json === "string" && json.length > quoteMax)
}

function factOf(part: Part): string | undefined {
  const place = placeOf(part)
  const { json } = unconverted(part)
  // "The name of Pod a is a" says nothing.
  if (
    !place ||
    isNarrowed(part) ||
    (place.object && accessOf(part)?.key === "name" && ["", "metadata.name"].includes(place.path))
  )
    return undefined
  const topic = topicOf(place)
  if (typeof json !== "string")
    return `${topic} ${place.path === "" && Array.isArray(json) && !callBehind(part, "yaml") ? "are" : "is"} ${shown(part)}`
  if (json.trim() === "") return `${topic} is empty`
  if (callBehind(part, "logs")) return `${topic} ends with ${lastLines(json)}`
  if (callBehind(part, "http")) return `${topic} says ${code(pageText(json))}`
  return place.path === "" && !place.object
    ? `${topic} ${callBehind(part, "file") ? "says" : "is"} ${code(json)}`
    : `${topic} is ${shown(part)}`
}

/** A field that the learner writes explains itself. "Why?" is asked about those that the cluster writes. */
function stateLeads(ctx: EvalContext, part: Part): readonly Lead[] {
  const { path = "", object } = placeOf(part) ?? {}
  if (!object) return sourceLeads(ctx, part)
  // "Why?" would list the nodes that a DaemonSet leaves out on purpose.
  if (object["kind"] === "DaemonSet") return []
  if (callBehind(part, "lease") && textAt(object, "metadata", "namespace") === "kube-node-lease")
    return [{ type: "object", key: `nodes/${nameOf(object)}` }]
  return /^($|status|spec\.(replicas|nodeName|volumeName))/.test(path) ? leadsTo(ctx, object) : []
}

/** For `sets.contains(a, b)` and `sets.equivalent(a, b)`: what is missing, and what is too much. */
export function setStatement({ operands: [, a, b], method }: Part): Statement | undefined {
  if (!a || !b) return undefined
  const [actual, expected] = placeOf(a) ? [a, b] : [b, a]
  const place = placeOf(actual)
  const without = (all: Part, some: Part): readonly string[] =>
    method === "contains" && all === a
      ? []
      : itemsOf(all.json)
          .filter((item) => !itemsOf(some.json).some((other) => equalJson(item, other)))
          .map(valueText)
  const [missing, extra] = [without(expected, actual), without(actual, expected)]
  const faults = [
    ...(missing.length > 0 ? [`include ${listed(missing)}`] : []),
    ...(extra.length > 0 ? [`not include ${listed(extra, "or")}`] : []),
  ]
  return place && { found: `${topicOf(place)} should ${faults.join(", and should ")}`, claims: [claimAt(place)] }
}

// Statements about the functions and fields that are true or false by themselves.
import { mirrorAnnotation } from "../../../core/api/kinds/core/pod/annotations.ts"
import { conditionOf, textAt, valueAt } from "../../../core/base/json-path.ts"
import { lenientLibrary } from "../../../core/cel/lenient.ts"
import { accessFunctions, bindingsThatAllow, permissionsOf } from "../conditions/access.ts"
import type { EvalContext } from "../conditions/eval-context.ts"
import { emptyList, errorStatement, lookupOf, missingField } from "./absence.ts"
import { setStatement, valueStatement } from "./comparisons.ts"
import type { Part, Statement } from "./contract.ts"
import { leadsTo } from "./leads.ts"
import { missingObject, objectsOf } from "./near-misses.ts"
import {
  accessOf,
  kindName,
  nounOf,
  objectOf,
  placeOf,
  shown,
  stringArguments,
  titleOf,
  topicOf,
  userText,
} from "./places.ts"
import { podNotReady, workloadReadiness } from "./readiness.ts"
import { requestOutcome } from "./requests.ts"
import { capitalized, code, inNamespace, labelsText, lastLines, listed } from "./wording.ts"

export function predicateStatement(ctx: EvalContext, term: Part, desired: boolean): Statement | undefined {
  const [first, second, third] = term.operands
  const lookup = lookupOf(term)
  if (lookup) return desired ? missingObject(ctx, ...lookup) : leftover(ctx, ...lookup)
  if (!first) return undefined
  if (accessOf(term)) return flagStatement(ctx, term, first, desired)
  switch (term.function || term.method) {
    case "all":
    case "exists":
      return first.items.length === 0 ? emptyList(ctx, first) : valueStatement(ctx, first, undefined)
    case "has":
    case "hasValue":
      if (!desired) return valueStatement(ctx, first, "not be set")
      return first.error ? errorStatement(ctx, first) : missingField(ctx, first)
    case "orValue":
      return valueStatement(ctx, term, `be ${code(String(desired))}`)
    case "reaches":
      return reachability(ctx, term, desired)
    case "can":
    case "canAny":
      return permissionStatement(ctx, term, desired)
    case "hasCondition":
      return conditionStatement(ctx, term, first)
    case "runsLike":
      return second && desired ? scheduleStatement(first, second) : undefined
    case "matches":
      return (second && !desired ? forbiddenMatch(first, second) : undefined) ?? valueStatement(ctx, term, undefined)
    case "selects":
      return second && selectorStatement(first, second, desired)
    case "contains":
    case "equivalent":
      return (third && desired ? setStatement(term) : undefined) ?? valueStatement(ctx, term, undefined)
    default:
      return valueStatement(ctx, term, undefined)
  }
}

function forbiddenMatch(text: Part, pattern: Part): Statement | undefined {
  const place = placeOf(text)
  // The evaluation has already paid for this search.
  const match = lenientLibrary["find"]?.([text.value ?? "", pattern.value ?? ""], () => {})
  return place && typeof match === "string" && match.trim() !== ""
    ? { found: `${topicOf(place)} contains ${code(match)}`, should: "not" }
    : undefined
}

function leftover(ctx: EvalContext, kind: string, name: string, namespace: string): Statement {
  const object = objectsOf(ctx, kind, namespace).find(({ metadata }) => metadata.name === name)
  const title = `${kindName(kind)} ${code(name)}`
  if (object?.metadata.annotations?.[mirrorAnnotation] !== undefined)
    return { found: `The static ${title} still exists`, isSymptom: true }
  return object?.metadata.deletionTimestamp
    ? { found: `${title} is still being deleted`, isSymptom: true, leads: leadsTo(ctx, object) }
    : { found: `${title} exists${inNamespace(object?.metadata.namespace ?? "")}`, should: "not" }
}

const reachability = (ctx: EvalContext, call: Part, desired: boolean): Statement => ({
  ...requestOutcome(ctx, call),
  should: desired ? undefined : "fail",
})

function flagStatement(ctx: EvalContext, flag: Part, whole: Part, desired: boolean): Statement | undefined {
  const [object, place] = [objectOf(whole), placeOf(whole)]
  if (whole.function === "http") return reachability(ctx, whole, desired)
  if (whole.function === "file" && place && !desired) return { found: `${topicOf(place)} exists`, should: "not" }
  const is = (state: string): Statement => ({ found: `${titleOf(object ?? {})} is ${desired ? "not " : ""}${state}` })
  switch (object && accessOf(flag)?.key) {
    case "rolledOut":
      return desired ? workloadReadiness(ctx, object ?? {}) : is("fully rolled out")
    case "ready":
      return desired ? podNotReady(ctx, object ?? {}) : { ...is("ready"), should: "not be" }
    case "terminating":
      return desired ? undefined : is("terminating")
    case "unschedulable":
      return is("cordoned")
    default:
      return valueStatement(ctx, flag, `be ${code(String(desired))}`)
  }
}

function permissionStatement(ctx: EvalContext, call: Part, desired: boolean): Statement {
  const [user = "", all = "", target = "", namespace = "default", name = ""] = stringArguments(call)
  const isAllowed = (verb: string): boolean =>
    accessFunctions[call.function]?.run(ctx, user, verb, target, namespace, name) === true
  const verbs = all
    .split(",")
    .map((verb) => verb.trim())
    .filter((verb) => isAllowed(verb) !== desired)
  const action = `${listed(verbs, desired ? "or" : "and")} ${code(target)}${name && ` named ${code(name)}`}${inNamespace(namespace)}`
  const who = capitalized(userText(user))
  if (desired)
    return {
      found: `${who} is not allowed to ${action}`,
      details: grantedText(ctx, user, namespace),
      leads: [{ type: "access", user, verb: verbs[0] ?? "", target, namespace }],
    }
  const bindings = bindingsThatAllow(ctx, user, verbs.join(","), target, namespace)
  return {
    found: `${who} is allowed to ${action}`,
    should: "not be",
    details: bindings.length > 0 ? [`That comes from ${listed(bindings.map(titleOf))}.`] : [],
  }
}

/** A built-in role has too many permissions to list. */
const permissionsMax = 12

function grantedText(ctx: EvalContext, user: string, namespace: string): readonly string[] {
  const granted = permissionsOf(ctx, user, namespace).map((each) => code(each))
  if (granted.length > permissionsMax) return []
  return [
    granted.length > 0
      ? `Its bindings allow ${listed(granted)}.`
      : "No binding of its own gives it a permission there.",
  ]
}

function conditionStatement(ctx: EvalContext, call: Part, owner: Part): Statement | undefined {
  const [object, type = ""] = [objectOf(owner), stringArguments(call)[1]]
  if (!object) return undefined
  const condition = conditionOf(object, type)
  const message = textAt(condition, "message")
  return {
    found: `The condition ${code(type)} of ${titleOf(object)} is ${condition ? code(textAt(condition, "status")) : "not set"}`,
    details: message === "" ? [] : [`It reports ${lastLines(message)}.`],
    isSymptom: true,
    leads: leadsTo(ctx, object),
  }
}

function scheduleStatement(owner: Part, schedule: Part): Statement | undefined {
  const cronJob = objectOf(owner)
  if (!cronJob) return undefined
  if (valueAt(cronJob, ["spec", "suspend"]) === true) return { found: `${titleOf(cronJob)} is suspended` }
  const zone = textAt(cronJob, "spec", "timeZone")
  const own = textAt(cronJob, "spec", "schedule")
  return {
    found: `${titleOf(cronJob)} has the schedule ${code(own)}${zone && ` in ${zone}`}`,
    details: scheduleMeaning(own),
    should: `run at the same times as ${shown(schedule)} in UTC`,
  }
}

const scheduleFields = ["minute", "hour", "day of the month", "month", "day of the week"]

function scheduleMeaning(schedule: string): readonly string[] {
  const values = schedule.trim().split(/\s+/)
  if (values.length !== scheduleFields.length) return []
  const parts = scheduleFields.map((field, i) => (values[i] === "*" ? `every ${field}` : `${field} ${values[i]}`))
  return [`Yours means: ${parts.join(", ")}.`]
}

function selectorStatement(selector: Part, labels: Part, desired: boolean): Statement | undefined {
  const [place, labelled] = [placeOf(selector), placeOf(labels)]
  const text = labelsText(labels.json)
  const target =
    text === "empty" ? "an object without labels" : `the labels ${text}${labelled ? ` (${nounOf(labelled)})` : ""}`
  return (
    place && { found: `${topicOf(place)} is ${shown(selector)}`, should: `${desired ? "" : "not "}match ${target}` }
  )
}

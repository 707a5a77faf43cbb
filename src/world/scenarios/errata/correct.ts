// Applies archive/errata.yaml to tasks and incidents that nobody can edit any more: those of an archived edition, and
// the copies in exported files and recordings.
import { listAt, textAt } from "../../../core/base/json-path.ts"
import { mapStrings, type JsonObject } from "../../../core/base/json.ts"
import { errata as builtinErrata } from "./entries.ts"
import type { Change, Errata } from "./format.ts"
import { filled, match, type Values } from "./pattern.ts"

/** The students' copy of an incident has no code, so it is recognised by the steps that the generator writes. */
const incident = { timeline: ["prepare", "users", "healthy", "cause", "alert"].map((name) => ({ name })) }

/** Correcting a script again changes nothing. */
export function withErrata(
  script: JsonObject,
  errata: Pick<Errata, "tasks" | "incidents"> = builtinErrata,
): JsonObject {
  if (Array.isArray(script["tasks"]))
    return { ...script, tasks: listAt(script, "tasks").map((task) => errata.tasks.reduce(correctTask, task)) }
  return match(incident, script) ? errata.incidents.reduce(correctIncident, script) : script
}

function correctTask(task: JsonObject, erratum: Errata["tasks"][number]): JsonObject {
  if (task["name"] !== erratum.task) return task
  return erratum.check ? changeItems(task, "checks", erratum.check, erratum, {}) : changed(task, erratum, {})
}

function correctIncident(script: JsonObject, erratum: Errata["incidents"][number]): JsonObject {
  const values = match(erratum.if ?? {}, script)
  if (!values) return script
  return erratum.goal ? changeItems(script, "goals", erratum.goal, erratum, values) : changed(script, erratum, values)
}

/** Changes the items of a list that match a pattern. */
function changeItems(owner: JsonObject, field: string, pattern: JsonObject, change: Change, known: Values): JsonObject {
  const items = listAt(owner, field).map((item) => {
    const values = match(pattern, item, known)
    return values ? changed(item, change, values) : item
  })
  return items.length > 0 ? { ...owner, [field]: items } : owner
}

function changed(part: JsonObject, { replace = [], withdraw = [], advise }: Change, values: Values): JsonObject {
  const kept = withdraw.reduce(withoutRequirement, part)
  const reworded = filled(replace, values).reduce((each, { wrong, right }) => replaced(each, wrong, right), kept)
  return advise ? { ...reworded, unless: [...listAt(reworded, "unless"), ...filled(advise, values)] } : reworded
}

/** `right` may contain `wrong`, so the places that are right already are left alone. */
const replaced = (part: JsonObject, wrong: string, right: string): JsonObject =>
  mapStrings(part, (text) =>
    (right.includes(wrong) ? text.split(right) : [text]).map((piece) => piece.split(wrong).join(right)).join(right),
  )

/** A requirement is a step of the goal's test, or a term of its conditions that an entry of `unless` negates. */
function withoutRequirement(goal: JsonObject, feedback: string): JsonObject {
  const isWithdrawn = (entry: JsonObject): boolean => textAt(entry, "say").includes(feedback)
  const terms = listAt(goal, "unless")
    .filter(isWithdrawn)
    .map((entry) => ` && ${textAt(entry, "when").slice("!".length)}`)
  const kept = (field: string): JsonObject =>
    goal[field] ? { [field]: listAt(goal, field).filter((entry) => !isWithdrawn(entry)) } : {}
  return terms.reduce((rest, term) => replaced(rest, term, ""), { ...goal, ...kept("unless"), ...kept("test") })
}

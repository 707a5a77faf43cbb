import type { Mark, Row, Trace } from "./row.ts"

/**
 * Removes two effects of the recording machine's load from a trace of API writes (rows). Load affects how many writes a
 * controller needs for rapid updates of one object, and how often it tries to delete a collection in a namespace. So
 * one controller's writes to the same status, or to the same Service's endpoints, are merged into their net effect if
 * they follow each other within twice `loadMillis`. Its deletions of the same collection are merged likewise.
 */
export function netEffects(rows: readonly Row[], loadMillis: number): readonly Row[] {
  const open = new Map<string, Row>()
  const result: Row[] = []
  for (const row of rows) {
    const isMergeable = isMergeableWrite(row)
    const key = `${row.who} ${row.resource} ${row.verb === "deletecollection" ? row.object.replace(/\/.*/, "") : row.object}`
    const before = isMergeable ? open.get(key) : undefined
    if (before && row.t - before.t < 2 * loadMillis) {
      result.splice(result.indexOf(before), 1)
      const merged = { ...row, fields: netFields(before.fields, row.fields) }
      result.push(merged)
      open.set(key, merged)
    } else {
      result.push(row)
      if (isMergeable) open.set(key, row)
    }
  }
  return result
}

function isMergeableWrite({ who, verb, resource, subresource, fields }: Row): boolean {
  const isUpdate = verb === "update" && (subresource === "status" || resource.startsWith("endpoint"))
  return (
    who.startsWith("kcm:") &&
    (isUpdate || verb === "deletecollection") &&
    !fields.some((field) => field.startsWith("("))
  )
}

/**
 * Merges the changed fields of two writes. Adding a field ("+a") and then removing it ("-a") cancels out. For a
 * condition, the last value counts.
 */
function netFields(first: readonly string[], second: readonly string[]): readonly string[] {
  const fields = new Map(first.map((field) => [pathOf(field), field]))
  for (const field of second) {
    const path = pathOf(field)
    const before = fields.get(path)
    const [wasAdded, isRemoved] = [before?.startsWith("+") === true, field.startsWith("-")]
    if (wasAdded && isRemoved) fields.delete(path)
    else if (wasAdded) fields.set(path, `+${field.replace(/^[+-]/, "")}`)
    else fields.set(path, before?.startsWith("-") && field.startsWith("+") ? path : field)
  }
  // The subfields of an added field are not listed.
  const whole = [...fields.values()].filter((field) => field.startsWith("+")).map((field) => `${pathOf(field)}.`)
  return [...fields.values()].filter((field) => !whole.some((path) => pathOf(field).startsWith(path))).toSorted()
}

const pathOf = (field: string): string => field.replace(/^[+-]/, "").replace(/=.*$/, "")

/** Matches a generated name whose random suffix has been replaced by a number, such as "web-hash#1-#2". */
const generated = /[\w.-]*(?:hash#\d+)?[\w.-]*-#\d+/g

/**
 * Renumbers the simulation's Pods to match the recording. Pods of one owner are interchangeable: which is bound or
 * ready first is arbitrary, and which is removed depends on the nodes that they share with Pods of other namespaces.
 * Each Pod takes, in order, the number of a recorded Pod that was created between the same two actions (marks). From
 * its deletion on, it takes the number of the recorded Pod that was deleted.
 */
export function alignSiblings(recorded: Trace, ours: Trace): Trace {
  const [createdNames, deletedNames] = [
    namesBetween(podEventsIn(recorded, "create"), podEventsIn(ours, "create")),
    namesBetween(podEventsIn(recorded, "delete"), podEventsIn(ours, "delete")),
  ]
  const endOf = new Map(podEventsIn(ours, "delete").map(({ name, t }) => [name, t]))
  const renamed = (text: string, t: number): string =>
    text.replaceAll(generated, (name) =>
      t >= (endOf.get(name) ?? Infinity) ? (deletedNames.get(name) ?? name) : (createdNames.get(name) ?? name),
    )
  return {
    marks: ours.marks,
    rows: ours.rows.map((row) => ({
      ...row,
      object: renamed(row.object, row.t),
      text: renamed(row.text, row.t),
      fields: row.fields.map((field) => renamed(field, row.t)),
    })),
  }
}

/**
 * When a Pod was created or removed. It counts as removed once a client other than its kubelet deletes it, the
 * scheduler marks it for preemption, or the node controller updates its status (see `isMarked`).
 */
interface PodEvent {
  readonly name: string
  readonly t: number
  /** The number of the scenario's actions (marks that are not read-only commands) before this event. */
  readonly mark: number
}

/** Read-only commands do not count as actions. */
const isAction = ({ text }: Mark): boolean =>
  !/^\$ kubectl (-n \S+ )?(get|describe|rollout (status|history)) /.test(text)

/**
 * Whether the write is the scheduler setting a Pod's DisruptionTarget condition for preemption, or the node controller
 * updating its status because its node became unreachable.
 */
const isMarked = ({ who, subresource, fields }: Row): boolean =>
  (who === "scheduler" && fields.some((field) => field.startsWith("+status.conditions[DisruptionTarget]"))) ||
  (who === "kcm:node-controller" && subresource === "status")

function podEventsIn({ rows, marks }: Trace, verb: "create" | "delete"): readonly PodEvent[] {
  const events = new Map<string, PodEvent>()
  for (const row of rows) {
    const name = row.object.slice(row.object.indexOf("/") + 1)
    const isVerb =
      (row.subresource === "" && row.verb === verb && !row.who.startsWith("kubelet")) ||
      (verb === "delete" && isMarked(row))
    const isPodEvent = row.resource === "pods" && isVerb && /#\d+$/.test(name)
    if (isPodEvent && !events.has(name))
      events.set(name, { name, t: row.t, mark: marks.filter((mark) => isAction(mark) && mark.t <= row.t).length })
  }
  return [...events.values()]
}

/**
 * Maps simulated Pod names to recorded ones. It first pairs Pods of the same owner whose events lie between the same
 * two actions, then the remaining Pods of that owner.
 */
function namesBetween(recorded: readonly PodEvent[], simulated: readonly PodEvent[]): ReadonlyMap<string, string> {
  const names = new Map<string, string>()
  const free = [...recorded]
  for (const isSame of [true, false])
    for (const { name, mark } of simulated) {
      const found = names.has(name)
        ? undefined
        : free.find((each) => prefixOf(each.name) === prefixOf(name) && (!isSame || each.mark === mark))
      if (!found) continue
      free.splice(free.indexOf(found), 1)
      names.set(name, found.name)
    }
  return names
}

const prefixOf = (name: string): string => name.replace(/#\d+$/, "")

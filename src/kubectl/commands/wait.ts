import { goQuote } from "../../api/go-text.ts"
import { unreachable } from "../../base/assert.ts"
import type { ApiObject, WatchEvent } from "../../api/meta.ts"
import type { Json, JsonObject } from "../../base/json.ts"
import { micros, millis, seconds, type Micros } from "../../base/time.ts"
import { instantNow, week, type Run } from "../../command-kit/asks.ts"
import { isMissing } from "../client.ts"
import { allFlag, filenameFlags, outputFlag, selectorFlag, type Call, type Command } from "../command.ts"
import { CommandError, refuse, type Trouble } from "../../command-kit/errors.ts"
import { readManifests } from "../manifests.ts"
import { report } from "../output.ts"
import { reading } from "../printers.ts"
import { relaxedPath } from "../print/custom-columns.ts"
import { JsonPath } from "../../api/jsonpath/evaluate.ts"
import { JsonPathError } from "../../api/jsonpath/nodes.ts"
import { chosen, type Target } from "../targets.ts"
import { follow, pause, untilGone } from "../waiting.ts"

/**
 * `kubectl wait --for=…`: waits until objects meet a condition, exist or are deleted. All objects share one timeout.
 */
export const wait: Command = {
  name: "wait",
  flags: [
    ...filenameFlags,
    selectorFlag,
    outputFlag,
    allFlag,
    { name: "all-namespaces", short: "A", type: "bool" },
    { name: "field-selector", type: "text" },
    { name: "for", type: "array" },
    { name: "local", type: "bool" },
    { name: "timeout", type: "duration" },
  ],
  *run(call) {
    const goals = goalsOf(call.flags.list("for"))
    const said = call.flags.duration("timeout", seconds(30))
    const end = (yield* instantNow()) + (said < 0 ? week : said)
    if (goals.some(({ type }) => type === "create")) yield* untilThere(call, end)
    const deletes = goals.some(({ type }) => type === "delete")
    const troubles: Trouble[] = []
    const { targets, missing } = yield* targetsOf(call, deletes)
    troubles.push(...missing)
    let isOver = false
    for (const target of targets) {
      const trouble: Trouble | undefined = isOver
        ? late(target, false)
        : yield* waitOne(call, target, goals, end, said === 0)
      if (trouble) troubles.push(trouble)
      // After one object times out, all later ones time out too, whatever their state.
      isOver ||= said !== 0 && trouble?.type === "text" && trouble.message === textOf(late(target, false))
    }
    if (troubles.length > 0) throw new CommandError(troubles)
    if (targets.length === 0 && !deletes) throw refuse("no matching resources found")
  },
}

/** A parsed `--for` condition. */
type Goal =
  | { readonly type: "create" }
  | { readonly type: "delete" }
  /** `isMet` throws a CommandError if the condition can never be met. */
  | { readonly type: "state"; readonly isMet: (object: ApiObject) => boolean }

function goalsOf(conditions: readonly string[]): readonly Goal[] {
  if (conditions.length === 0) throw refuse("unrecognized condition: []")
  return conditions.map(goalOf)
}

function goalOf(text: string): Goal {
  const word = text.toLowerCase()
  if (word === "delete" || word === "create") return { type: word }
  if (text.startsWith("condition=")) {
    const [name = "", ...value] = text.slice("condition=".length).split("=")
    return {
      type: "state",
      isMet: (object) =>
        hasCondition(object, name.toLowerCase(), (value.length === 0 ? "true" : value.join("=")).toLowerCase()),
    }
  }
  if (text.startsWith("jsonpath=")) return { type: "state", isMet: fieldIs(text.slice("jsonpath=".length)) }
  throw refuse(`unrecognized condition: ${goQuote(text)}`)
}

/** Parses `{.status.phase}=Running`: a path and its expected value. Without a value, the field only has to exist. */
function fieldIs(text: string): (object: ApiObject) => boolean {
  // A filter may hold "==".
  const [path = "", said, ...more] = text.split(/(?<!=)=(?!=)/)
  const value = said?.replaceAll(/^['"]+|['"]+$/g, "")
  if (more.length > 0)
    throw refuse(
      "jsonpath wait format must be --for=jsonpath='{.status.readyReplicas}'=3 or --for=jsonpath='{.status.readyReplicas}'",
    )
  if (value === "")
    throw refuse("jsonpath wait has to have a value after equal sign, like --for=jsonpath='{.status.readyReplicas}'=3")
  if (path === "") throw refuse("jsonpath expression cannot be empty")
  const reader = reading(
    () => new JsonPath(relaxedPath(path), { allowMissingKeys: true }),
    JsonPathError,
    (why) => why,
  )
  return (object) => {
    const found = reader.find(object as unknown as Json)
    const [[first, ...more] = []] = found
    if (first === undefined) return false
    if (value === undefined) return true
    if (found.length > 1 || more.length > 0) throw refuse("given jsonpath expression matches more than one value")
    if (typeof first === "object") throw refuse("jsonpath leads to a nested object or list which is not supported")
    return String(first) === value.trim()
  }
}

interface Condition {
  readonly type?: Json
  readonly status?: Json
  readonly observedGeneration?: Json
}

/** Whether the object has a condition with that type and status, observed for its current generation. */
function hasCondition(object: ApiObject, name: string, status: string): boolean {
  const { status: { conditions = [], observedGeneration } = {} } = object as unknown as {
    status?: { conditions?: readonly Condition[]; observedGeneration?: Json }
  }
  const condition = conditions.find(({ type }) => typeof type === "string" && type.toLowerCase() === name)
  if (typeof condition?.status !== "string") return false
  const { generation } = object.metadata
  const observed = condition.observedGeneration ?? observedGeneration
  if (generation !== undefined && typeof observed === "number" && observed < generation) return false
  return condition.status.toLowerCase() === status
}

/** The polling interval while waiting for objects to be created. */
const lookEvery = millis(500)

function* untilThere(call: Call, end: number): Run<void> {
  for (;;) {
    const { targets, missing } = yield* targetsOf(call, false)
    const other = missing.filter((trouble) => !isMissing(trouble))
    if (other.length > 0) throw new CommandError(other)
    if (targets.length > 0 && missing.length === 0) return
    const left = end - (yield* instantNow())
    if (left <= 0 || !(yield* pause(Math.min(lookEvery, left) as Micros)))
      throw refuse("timed out waiting for the condition")
  }
}

type Waited = Target & { readonly object: ApiObject }

function* targetsOf(
  call: Call,
  ignoresMissing: boolean,
): Run<{ readonly targets: readonly Waited[]; readonly missing: readonly Trouble[] }> {
  const everywhere = call.flags.bool("all-namespaces") ? { ...call, namespace: "" } : call
  const found: readonly (Target & { readonly object?: ApiObject | JsonObject })[] = call.flags.given("filename")
    ? (yield* readManifests(call)).manifests.map(({ kind, namespace, name }) => ({ kind, namespace, name }))
    : yield* chosen(everywhere, call.args)
  const targets: Waited[] = []
  const missing: Trouble[] = []
  for (const { object, ...target } of found) {
    const answer = object ? undefined : yield* call.client.get(target.kind, target.namespace, target.name)
    if (!answer || answer.ok)
      targets.push({ ...target, object: (answer ? answer.body : object) as unknown as ApiObject })
    else if (!(ignoresMissing && isMissing(answer.trouble))) missing.push(answer.trouble)
  }
  return { targets, missing }
}

function* waitOne(
  call: Call,
  target: Waited,
  goals: readonly Goal[],
  end: number,
  once: boolean,
): Run<Trouble | undefined> {
  for (const goal of goals) {
    const left = (end - (yield* instantNow())) as Micros
    const result = yield* reached(call, target, goal, left, once)
    if ("trouble" in result) return result.trouble
    yield* report(call, target.kind, result.object as unknown as JsonObject, "condition met", "none")
  }
  return undefined
}

const textOf = (trouble: Trouble): string => (trouble.type === "text" ? trouble.message : "")

const late = ({ kind, name }: Target, once: boolean): Trouble => ({
  type: "text",
  message: once
    ? `condition not met for ${kind.plural}/${name}`
    : `timed out waiting for the condition on ${kind.plural}/${name}`,
})

type Reached = { readonly object: ApiObject } | { readonly trouble: Trouble }

function* reached(call: Call, target: Waited, goal: Goal, left: Micros, once: boolean): Run<Reached> {
  switch (goal.type) {
    case "create":
      return { object: target.object }
    case "delete":
      return (yield* untilGone(call, target, target.object.metadata.uid, once ? micros(0) : left))
        ? { object: target.object }
        : { trouble: late(target, once) }
    case "state":
      return yield* inState(call, target, goal.isMet, left, once)
    default:
      return unreachable(goal)
  }
}

function* inState(
  call: Call,
  target: Waited,
  isMet: (object: ApiObject) => boolean,
  left: Micros,
  once: boolean,
): Run<Reached> {
  let last = target.object
  // eslint-disable-next-line require-yield -- other waits have something to say on the way
  const judge = function* ({ type, object }: WatchEvent): Run<boolean> {
    last = object
    return type !== "DELETED" && isMet(object)
  }
  const now = yield* call.client.get(target.kind, target.namespace, target.name)
  if (!now.ok) return { trouble: now.trouble }
  try {
    if (yield* judge({ type: "MODIFIED", object: now.body as unknown as ApiObject })) return { object: last }
    if (!once && left > 0 && (yield* follow(call, target, last.metadata.resourceVersion ?? "", left, judge)))
      return { object: last }
    return { trouble: late(target, once) }
  } catch (error) {
    if (error instanceof CommandError && error.troubles[0]) return { trouble: error.troubles[0] }
    throw error
  }
}

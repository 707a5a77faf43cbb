import { yamlCharactersMax } from "../../../core/api/yaml-limits.ts"
import type { Effect, Rule } from "../../../machine/net/places.ts"
import { equalJson, isObject, type Json } from "../../../core/base/json.ts"
import { formatReason, type Reason } from "../../../core/base/reason.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { BrowserInput } from "../../../commands/browser/contract.ts"
import { browserInputFields, hasBrowser, refusalOfBrowserInput } from "../../../commands/browser/inputs.ts"
import { isHostInput, isMachineInput } from "../../../core/sim/inputs.ts"
import type { HostEntry } from "../../../core/sim/kernel-api.ts"
import type { Input } from "../../../core/sim/recording.ts"
import { isScenarioInput, type ScenarioInput } from "../../scenarios/inputs.ts"
import { actorId, hostOf, slotOf, type ActorId, type Body, type HostSpec } from "../../../core/sim/types.ts"
import {
  arrivalPatterns,
  backoffMicrosMax,
  triesMax,
  type Retry,
  isTrafficInput,
  noFlows,
  refusalOf as refusalOfTraffic,
  runningAfter,
  type RunningFlows,
  type TrafficInput,
} from "../../traffic/flows.ts"
import { bodyLengthMax, methods } from "../../traffic/methods.ts"
import { scenarioRunnerOf, hasConsole, laptopOf } from "../hosts.ts"
import { processesFor } from "../processes.ts"
import { membersAfter, refusalOf, type TopologyInput } from "../topology-inputs.ts"
import type { Topology } from "../topology.ts"
import { trafficOf } from "../../traffic/find-client.ts"
import { actorAt } from "./addresses.ts"
import { FieldReader, RecordingError } from "./fields.ts"
import { lineMax, durationMax, textsMax } from "./limits.ts"
import { milestonesShape } from "./milestones.ts"
import { scenarioInputFields, readScenarioInput } from "./scenario-inputs.ts"

/**
 * Tracks the state that a recording's inputs have produced so far: the machines, the running streams of user traffic
 * and the total amount of text. This state determines whether the next input is valid.
 */
export class InputTracker {
  readonly topology: Topology
  readonly #laptop: ActorId
  #members: readonly HostEntry[]
  #characters = 0
  #flows: RunningFlows = noFlows

  constructor(topology: Topology, hosts: readonly HostSpec[]) {
    this.topology = topology
    this.#laptop = actorId(laptopOf(topology), 1)
    this.#members = hosts.map((spec) => ({ spec, removed: false }))
  }

  /**
   * Reads an input's recipient from its `to` field. Version 2 of the recording format gives a name. Version 1 gives a
   * numeric actor ID, which depends on the order of the cluster's hosts.
   */
  recipientOf(fields: FieldReader): ActorId {
    if (typeof fields.get("to") !== "string") return fields.integer("to", 0) as ActorId
    const requireTarget = fields.text("to", 200)
    const to = actorAt(this.#members, requireTarget)
    if (to === undefined) throw new RecordingError(`${fields.pathOf("to")}: the cluster has no ${requireTarget}`)
    return to
  }

  /** The machine that `to` addresses; undefined if `to` is a process on a machine (a slot other than 0). */
  hostAt(to: ActorId): HostSpec | undefined {
    return slotOf(to) === 0 ? this.#members[hostOf(to) - 1]?.spec : undefined
  }

  /** Whether `to` accepts terminal input: it is the laptop's terminal or a machine's console. */
  isTerminal(to: ActorId): boolean {
    const spec = this.#members[hostOf(to) - 1]?.spec
    return to === this.#laptop || (spec !== undefined && slotOf(to) === 0 && hasConsole(spec))
  }

  refusalOf(input: TopologyInput): Reason | undefined {
    return refusalOf(this.#members, input)
  }

  /** Whether `to` is the traffic generator. */
  isTraffic(to: ActorId): boolean {
    return to === trafficOf(this.#members)
  }

  refusalOfTraffic(input: TrafficInput): Reason | undefined {
    return refusalOfTraffic(this.#flows, input)
  }

  /** Updates the tracked state with an accepted input. */
  accept({ body }: Input): void {
    if (isTrafficInput(body)) this.#flows = runningAfter(this.#flows, body)
    const { line, stdin, text } = body as {
      readonly line?: string
      readonly stdin?: string
      readonly text?: string | null
    }
    this.#characters += [line, stdin, text].reduce((sum, each) => sum + (each?.length ?? 0), 0)
    if (this.#characters > textsMax)
      throw new RecordingError(`inputs: exceed the limit of ${textsMax} characters of text`)
    this.#members = membersAfter(this.topology, this.#members, body)
  }
}

/** Reads the input that follows `before`. It must have a known type and an existing recipient. */
export function readInput(fields: FieldReader, tracker: InputTracker, before: Input | undefined): Input {
  const at = fields.integer("at", before?.at ?? 1, durationMax) as Micros
  const number = fields.integer("number", (before?.number ?? 0) + 1, (before?.number ?? 0) + 1)
  const to = tracker.recipientOf(fields)
  // The history hash depends on the order of a body's fields, so keep the order in which they were recorded.
  const recorded = fields.get("body") ?? null
  const author = isObject(recorded) && recorded["isByLesson"] === true && { isByLesson: true }
  const checked = { ...readBody(fields, tracker, to), ...author }
  const body = equalJson(recorded, checked as unknown as Json) ? (recorded as unknown as Body) : checked
  const after = fields.optional("after", milestonesShape)
  return { at, number, to, body, ...(after && { after }) }
}

function readBody(outer: FieldReader, tracker: InputTracker, to: ActorId): Body {
  const value = outer.get("body")
  const path = outer.pathOf("body")
  const known = bodyFields(value)
  if (!known) throw new RecordingError(`${path}.type: is not a known input type`)
  const fields = new FieldReader(path, value, ["type", "isByLesson", ...known])
  const type = fields.text("type", 40)
  const requireTarget = (isValid: boolean): void => {
    if (!isValid) throw new RecordingError(`${outer.pathOf("to")}: is not a valid target for ${type}`)
  }
  if (isHostInput({ type })) {
    const host = tracker.hostAt(to)
    requireTarget(host !== undefined)
    if (isMachineInput({ type }) || !host) return { type } as Body
    return { type, process: fields.oneOf("process", processesFor(host, type)) } as Body
  }
  if (isScenarioInput({ type })) {
    requireTarget(to === scenarioRunnerOf(tracker.topology))
    return readScenarioInput(fields, type as ScenarioInput["type"])
  }
  if (type.startsWith("browser/")) {
    const host = tracker.hostAt(to)
    requireTarget(host !== undefined && hasBrowser(host))
    return readBrowserInput(fields, type as BrowserInput["type"])
  }
  requireTarget(
    type.startsWith("terminal/")
      ? tracker.isTerminal(to)
      : type.startsWith("traffic/")
        ? tracker.isTraffic(to)
        : to === 0,
  )
  switch (type) {
    case "terminal/line":
      return {
        type,
        run: fields.text("run", runMax),
        line: fields.text("line", lineMax),
        ...optional(fields, "stdin", yamlCharactersMax),
        ...optional(fields, "shell", runMax),
      }
    case "terminal/type":
      return { type, run: fields.text("run", runMax), text: fields.text("text", yamlCharactersMax) }
    case "terminal/edited":
    case "terminal/downloaded":
      return {
        type,
        run: fields.text("run", runMax),
        text: fields.get("text") === null ? null : fields.text("text", yamlCharactersMax),
        ...(type === "terminal/edited" && fields.get("staysOpen") === true && { staysOpen: true }),
      }
    case "terminal/interrupt":
    case "terminal/eof":
      return { type, run: fields.text("run", runMax) }
    case "net/rule":
      return {
        type,
        rule: readRule(
          new FieldReader(fields.pathOf("rule"), fields.get("rule"), ["id", "from", "to", "oneWay", "effect"]),
        ),
      }
    case "net/unrule":
      return { type, id: fields.text("id", 300) }
    case "traffic/start":
    case "traffic/stop":
    case "traffic/rate":
      return readTraffic(fields, type, tracker)
    default:
      return readChange(fields, type as TopologyInput["type"], tracker)
  }
}

/** The maximum length of the ID of a terminal command (`run`) or of a shell session (`shell`). */
const runMax = 100

const optional = (fields: FieldReader, field: string, max: number): object =>
  fields.get(field) === undefined ? {} : { [field]: fields.text(field, max) }

/** The allowed fields for a body's type; undefined for an unknown type. */
function bodyFields(value: Json | undefined): readonly string[] | undefined {
  const type = isObject(value) ? value["type"] : undefined
  if (typeof type !== "string") return undefined
  if (isHostInput({ type })) return isMachineInput({ type }) ? [] : ["process"]
  return Object.hasOwn(fieldsOf, type) ? fieldsOf[type as keyof typeof fieldsOf] : undefined
}

const fieldsOf = {
  ...scenarioInputFields,
  ...browserInputFields,
  "terminal/line": ["run", "line", "stdin", "shell"],
  "terminal/interrupt": ["run"],
  "terminal/type": ["run", "text"],
  "terminal/eof": ["run"],
  "terminal/edited": ["run", "text", "staysOpen"],
  "terminal/downloaded": ["run", "text"],
  "net/rule": ["rule"],
  "net/unrule": ["id"],
  "traffic/start": [
    "id",
    "target",
    "rate",
    "arrivals",
    "retry",
    "method",
    "path",
    "body",
    "timeoutMillis",
    "from",
    "keepAlive",
    "failOn4xx",
    "retryDns",
  ],
  "traffic/stop": ["id"],
  "traffic/rate": ["id", "rate"],
  "topology/add-node": ["zone"],
  "topology/remove-node": ["node"],
  "topology/remove-zone": ["zone"],
} as const

function readBrowserInput(fields: FieldReader, type: BrowserInput["type"]): BrowserInput {
  if (type === "browser/auto-refresh") {
    const on = fields.get("on")
    if (typeof on !== "boolean") throw new RecordingError(`${fields.pathOf("on")}: must be true or false`)
    return { type, on }
  }
  if (type !== "browser/open") return { type }
  const input = { type, url: fields.text("url", lineMax), ...optional(fields, "text", lineMax) }
  if (refusalOfBrowserInput(input))
    throw new RecordingError(`${fields.pathOf("url")}: must be an http or https address within the browser's limits`)
  return input
}

function readRetry(flow: FieldReader): Retry {
  const fields = new FieldReader(flow.pathOf("retry"), flow.get("retry"), ["tries", "backoffMicros"])
  const tries = fields.integer("tries", 1, triesMax)
  return { tries, backoffMicros: fields.integer("backoffMicros", 0, backoffMicrosMax(tries)) }
}

function readTraffic(fields: FieldReader, type: TrafficInput["type"], tracker: InputTracker): Body {
  const id = fields.text("id", 100)
  const rate = (): number => fields.integer("rate", 1, Number.MAX_SAFE_INTEGER)
  const input: TrafficInput =
    type === "traffic/stop"
      ? { type, id }
      : type === "traffic/rate"
        ? { type, id, rate: rate() }
        : {
            type,
            id,
            rate: rate(),
            ...(fields.get("arrivals") !== undefined && { arrivals: fields.oneOf("arrivals", arrivalPatterns) }),
            ...(fields.get("retry") !== undefined && { retry: readRetry(fields) }),
            target: fields.text("target", 300),
            ...(fields.get("method") !== undefined && { method: fields.oneOf("method", methods) }),
            path: fields.text("path", 300),
            ...optional(fields, "body", bodyLengthMax),
            timeoutMillis: fields.integer("timeoutMillis", 1),
            from: fields.oneOf("from", ["inside", "outside"]),
            keepAlive: fields.get("keepAlive") === true,
            ...(fields.get("failOn4xx") === true && { failOn4xx: true }),
            ...(fields.get("retryDns") === true && { retryDns: true }),
          }
  for (const flag of ["failOn4xx", "retryDns"])
    if (type === "traffic/start" && (fields.get(flag) ?? true) !== true)
      throw new RecordingError(`${fields.pathOf(flag)}: must be true or absent`)
  if (type === "traffic/start" && typeof fields.get("keepAlive") !== "boolean")
    throw new RecordingError(`${fields.pathOf("keepAlive")}: must be true or false`)
  const problem = tracker.refusalOfTraffic(input)
  if (problem !== undefined) throw new RecordingError(`${fields.pathOf("type")}: ${formatReason(problem)}`)
  return input
}

function readChange(fields: FieldReader, type: TopologyInput["type"], tracker: InputTracker): Body {
  const input: TopologyInput =
    type === "topology/remove-node"
      ? { type, node: fields.text("node", 100) }
      : { type, zone: fields.text("zone", 100) }
  const problem = tracker.refusalOf(input)
  if (problem !== undefined) throw new RecordingError(`${fields.pathOf("type")}: ${formatReason(problem)}`)
  return input
}

/** The maximum number of hosts or zones on each side of a network rule. */
const endsMax = 6_000

function readRule(fields: FieldReader): Rule {
  const ends = (field: string): readonly string[] => {
    const list = fields.list(field, endsMax)
    if (list.length === 0) throw new RecordingError(`${fields.pathOf(field)}: must name at least one host or zone`)
    return list.map((end) => {
      if (typeof end !== "string" || end.length > 100)
        throw new RecordingError(`${fields.pathOf(field)}: must contain host or zone names`)
      return end
    })
  }
  const oneWay = fields.get("oneWay")
  if (oneWay !== undefined && typeof oneWay !== "boolean")
    throw new RecordingError(`${fields.pathOf("oneWay")}: must be true or false`)
  const effect = readEffect(fields.pathOf("effect"), fields.get("effect"))
  return {
    id: fields.text("id", 300),
    from: ends("from"),
    to: ends("to"),
    ...(oneWay === undefined ? {} : { oneWay }),
    effect,
  }
}

/** The maximum delay of a network rule: one hour, in microseconds. */
const delayMax = 3_600_000_000

function readEffect(path: string, value: Json | undefined): Effect {
  const fields = new FieldReader(path, value, ["type", "extraMicros", "jitterMicros", "percent", "byMicros"])
  const type = fields.oneOf("type", ["partition", "latency", "loss", "duplicate", "reorder"])
  const micros = (field: string): Micros => fields.integer(field, 0, delayMax) as Micros
  if (type === "partition") return { type }
  if (type === "latency") return { type, extraMicros: micros("extraMicros"), jitterMicros: micros("jitterMicros") }
  const percent = fields.integer("percent", 0, 100)
  return type === "reorder" ? { type, percent, byMicros: micros("byMicros") } : { type, percent }
}

import { yamlCharactersMax } from "../../api/yaml-limits.ts"
import type { Effect, Rule } from "../../net/places.ts"
import { equalJson, isObject, type Json } from "../../base/json.ts"
import { inShort, type Reason } from "../../base/reason.ts"
import type { Micros } from "../../base/time.ts"
import { isHostInput, isMachineInput } from "../../sim/inputs.ts"
import type { Member } from "../../sim/machine.ts"
import type { Input } from "../../sim/recording.ts"
import { isPlayInput, type PlayInput } from "../../scenarios/inputs.ts"
import { actorId, hostOf, slotOf, type ActorId, type Body, type HostSpec } from "../../sim/types.ts"
import {
  isTrafficInput,
  noFlows,
  refusalOf as refusalOfTraffic,
  runningAfter,
  type Running,
  type TrafficInput,
} from "../../traffic/flows.ts"
import { directorOf, hasConsole, laptopOf } from "../hosts.ts"
import { processesFor } from "../processes.ts"
import { membersAfter, refusalOf, type TopologyInput } from "../topology-inputs.ts"
import type { Topology } from "../topology.ts"
import { trafficOf } from "../../traffic/place.ts"
import { actorAt } from "./addresses.ts"
import { Reader, Refused } from "./fields.ts"
import { lineMax, momentMax, textsMax } from "./limits.ts"
import { playFields, readPlayInput } from "./play-inputs.ts"

/**
 * Tracks the machines, traffic flows and amount of text that the inputs so far have produced. They determine whether
 * the next input is valid.
 */
export class Machines {
  readonly topology: Topology
  readonly #laptop: ActorId
  #members: readonly Member[]
  #characters = 0
  #flows: Running = noFlows

  constructor(topology: Topology, hosts: readonly HostSpec[]) {
    this.topology = topology
    this.#laptop = actorId(laptopOf(topology), 1)
    this.#members = hosts.map((spec) => ({ spec, removed: false }))
  }

  /** An input's recipient, given by name (format 2) or by position among the profile's hosts (format 1). */
  recipientOf(fields: Reader): ActorId {
    if (typeof fields.get("to") !== "string") return fields.whole("to", 0) as ActorId
    const address = fields.text("to", 200)
    const to = actorAt(this.#members, address)
    if (to === undefined) throw new Refused(`${fields.at("to")}: the cluster has no ${address}`)
    return to
  }

  /** The machine that a host input is addressed to. */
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
  take({ body }: Input): void {
    if (isTrafficInput(body)) this.#flows = runningAfter(this.#flows, body)
    const { line, stdin, text } = body as {
      readonly line?: string
      readonly stdin?: string
      readonly text?: string | null
    }
    this.#characters += [line, stdin, text].reduce((sum, each) => sum + (each?.length ?? 0), 0)
    if (this.#characters > textsMax) throw new Refused(`inputs: exceed the limit of ${textsMax} characters of text`)
    this.#members = membersAfter(this.topology, this.#members, body)
  }
}

/** Reads the input that follows `before`. It must have a known type and an existing recipient. */
export function readInput(fields: Reader, machines: Machines, before: Input | undefined): Input {
  const at = fields.whole("at", before?.at ?? 1, momentMax) as Micros
  const number = fields.whole("number", (before?.number ?? 0) + 1, (before?.number ?? 0) + 1)
  const to = machines.recipientOf(fields)
  const checked = readBody(fields, machines, to)
  // The history hash depends on the order of a body's fields, so keep the order in which they were recorded.
  const recorded = fields.get("body") ?? null
  const body = equalJson(recorded, checked as unknown as Json) ? (recorded as unknown as Body) : checked
  return { at, number, to, body }
}

function readBody(outer: Reader, machines: Machines, to: ActorId): Body {
  const value = outer.get("body")
  const path = outer.at("body")
  const known = bodyFields(value)
  if (!known) throw new Refused(`${path}.type: is not a known input type`)
  const fields = new Reader(path, value, ["type", ...known])
  const type = fields.text("type", 40)
  const address = (right: boolean): void => {
    if (!right) throw new Refused(`${outer.at("to")}: is not a valid target for ${type}`)
  }
  if (isHostInput({ type })) {
    const host = machines.hostAt(to)
    address(host !== undefined)
    if (isMachineInput({ type }) || !host) return { type }
    return { type, process: fields.oneOf("process", processesFor(host, type)) } as Body
  }
  if (isPlayInput({ type })) {
    address(to === directorOf(machines.topology))
    return readPlayInput(fields, type as PlayInput["type"])
  }
  address(
    type.startsWith("terminal/")
      ? machines.isTerminal(to)
      : type.startsWith("traffic/")
        ? machines.isTraffic(to)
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
      } as Body
    case "terminal/type":
      return { type, run: fields.text("run", runMax), text: fields.text("text", yamlCharactersMax) } as Body
    case "terminal/edited":
    case "terminal/downloaded":
      return {
        type,
        run: fields.text("run", runMax),
        text: fields.get("text") === null ? null : fields.text("text", yamlCharactersMax),
      } as Body
    case "terminal/interrupt":
    case "terminal/eof":
      return { type, run: fields.text("run", runMax) } as Body
    case "net/rule":
      return {
        type,
        rule: readRule(new Reader(fields.at("rule"), fields.get("rule"), ["id", "from", "to", "oneWay", "effect"])),
      } as Body
    case "net/unrule":
      return { type, id: fields.text("id", 300) } as Body
    case "traffic/start":
    case "traffic/stop":
    case "traffic/rate":
      return readTraffic(fields, type, machines)
    default:
      return readChange(fields, type as TopologyInput["type"], machines)
  }
}

/** The maximum length of a run ID or shell ID. */
const runMax = 100

const optional = (fields: Reader, field: string, max: number): object =>
  fields.get(field) === undefined ? {} : { [field]: fields.text(field, max) }

/** The allowed fields for a body's type; undefined for an unknown type. */
function bodyFields(value: Json | undefined): readonly string[] | undefined {
  const type = isObject(value) ? value["type"] : undefined
  if (typeof type !== "string") return undefined
  if (isHostInput({ type })) return isMachineInput({ type }) ? [] : ["process"]
  return Object.hasOwn(fieldsOf, type) ? fieldsOf[type as keyof typeof fieldsOf] : undefined
}

const fieldsOf = {
  ...playFields,
  "terminal/line": ["run", "line", "stdin", "shell"],
  "terminal/interrupt": ["run"],
  "terminal/type": ["run", "text"],
  "terminal/eof": ["run"],
  "terminal/edited": ["run", "text"],
  "terminal/downloaded": ["run", "text"],
  "net/rule": ["rule"],
  "net/unrule": ["id"],
  "traffic/start": ["id", "target", "rate", "path", "timeoutMillis", "from", "keepAlive"],
  "traffic/stop": ["id"],
  "traffic/rate": ["id", "rate"],
  "topology/add-node": ["zone"],
  "topology/remove-node": ["node"],
  "topology/remove-zone": ["zone"],
} as const

function readTraffic(fields: Reader, type: TrafficInput["type"], machines: Machines): Body {
  const id = fields.text("id", 100)
  const rate = (): number => fields.whole("rate", 1, Number.MAX_SAFE_INTEGER)
  const input: TrafficInput =
    type === "traffic/stop"
      ? { type, id }
      : type === "traffic/rate"
        ? { type, id, rate: rate() }
        : {
            type,
            id,
            rate: rate(),
            target: fields.text("target", 300),
            path: fields.text("path", 300),
            timeoutMillis: fields.whole("timeoutMillis", 1),
            from: fields.oneOf("from", ["inside", "outside"]),
            keepAlive: fields.get("keepAlive") === true,
          }
  if (type === "traffic/start" && typeof fields.get("keepAlive") !== "boolean")
    throw new Refused(`${fields.at("keepAlive")}: must be true or false`)
  const problem = machines.refusalOfTraffic(input)
  if (problem !== undefined) throw new Refused(`${fields.at("type")}: ${inShort(problem)}`)
  return input
}

function readChange(fields: Reader, type: TopologyInput["type"], machines: Machines): Body {
  const input: TopologyInput =
    type === "topology/remove-node"
      ? { type, node: fields.text("node", 100) }
      : { type, zone: fields.text("zone", 100) }
  const problem = machines.refusalOf(input)
  if (problem !== undefined) throw new Refused(`${fields.at("type")}: ${inShort(problem)}`)
  return input
}

/** The maximum number of hosts or zones on each side of a network rule. */
const endsMax = 6_000

function readRule(fields: Reader): Rule {
  const ends = (field: string): readonly string[] => {
    const list = fields.list(field, endsMax)
    if (list.length === 0) throw new Refused(`${fields.at(field)}: must name at least one host or zone`)
    return list.map((end) => {
      if (typeof end !== "string" || end.length > 100)
        throw new Refused(`${fields.at(field)}: must contain host or zone names`)
      return end
    })
  }
  const oneWay = fields.get("oneWay")
  if (oneWay !== undefined && typeof oneWay !== "boolean")
    throw new Refused(`${fields.at("oneWay")}: must be true or false`)
  const effect = readEffect(fields.at("effect"), fields.get("effect"))
  return {
    id: fields.text("id", 300),
    from: ends("from"),
    to: ends("to"),
    ...(oneWay === undefined ? {} : { oneWay }),
    effect,
  }
}

/** The maximum delay of a network rule. */
const delayMax = 3_600_000_000

function readEffect(path: string, value: Json | undefined): Effect {
  const fields = new Reader(path, value, ["type", "extraMicros", "jitterMicros", "percent", "byMicros"])
  const type = fields.oneOf("type", ["partition", "latency", "loss", "duplicate", "reorder"])
  const micros = (field: string): Micros => fields.whole(field, 0, delayMax) as Micros
  if (type === "partition") return { type }
  if (type === "latency") return { type, extraMicros: micros("extraMicros"), jitterMicros: micros("jitterMicros") }
  const percent = fields.whole("percent", 0, 100)
  return type === "reorder" ? { type, percent, byMicros: micros("byMicros") } : { type, percent }
}

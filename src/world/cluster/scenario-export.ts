import { dump } from "js-yaml"
import { readDocuments } from "../../core/api/yaml.ts"
import { formatDuration, parseDuration } from "../../core/base/duration.ts"
import { equalJson, isObject, type Json, type JsonObject } from "../../core/base/json.ts"
import { text } from "../../core/base/json-path.ts"
import type { Micros } from "../../core/base/time.ts"
import { isHostInput } from "../../core/sim/inputs.ts"
import type { FaultKind } from "../scenarios/faults/index.ts"
import { faults } from "../scenarios/faults/index.ts"
import { manualStepPrefix } from "../scenarios/fault-injection.ts"
import { isIncomplete } from "../../machine/shell/index.ts"
import type { TerminalInput } from "../../machine/shell/terminal.ts"
import type { Input, Saved } from "../../core/sim/recording.ts"
import { hostOf, type HostSpec } from "../../core/sim/types.ts"
import { isTrafficInput, type TrafficInput } from "../traffic/flows.ts"
import { headStart } from "./epoch.ts"
import { hostsOf } from "./hosts.ts"
import { inputsOf } from "./recording/branch-inputs.ts"
import { defaultTopology, readTopology, type Topology } from "./topology.ts"
import { exportedCommand } from "../scenarios/script/scenario.ts"
import { isLessonScript, type WrittenScript } from "../scenarios/script/written.ts"

/** The scenario that was last started in a cluster, with everything needed to run it again. */
export interface StartedScenario {
  readonly topology: Topology
  readonly script: WrittenScript
  readonly seed: number
}

/** The scenario that was last started before the cluster was saved; undefined if there was none. */
export function startedScenarioIn(saved: Saved): StartedScenario | undefined {
  const topology = topologyOf(saved)
  const start = startIn(saved)
  return start && topology && { topology, script: start.script, seed: start.seed ?? 0 }
}

const startIn = (saved: Saved): Extract<Input["body"], { readonly type: "play/start" }> | undefined =>
  inputsUntil(saved)
    .map(({ body }) => body)
    .findLast((body) => body.type === "play/start")

const inputsUntil = (saved: Saved): readonly Input[] =>
  inputsOf(saved, saved.branch).filter(({ at }) => at <= saved.now)

function topologyOf({ topology, seed }: Saved): Topology | undefined {
  const read = readTopology({ ...topology, seed })
  return "error" in read ? undefined : read
}

interface ExportedScenario {
  readonly text: string
  /** The number of actions that a scenario cannot express. The file's header lists them. */
  readonly omitted: number
}

/** The limits on the header's list of omitted actions: the number of entries, and the characters per entry. */
const listedMax = 100
const listedLengthMax = 160

/**
 * Exports a session as a scenario file. It contains the script that was running, the faults that an instructor injected
 * by hand, and the user's commands and faults since `begunAt`, when the scenario's clock started. Running the result
 * repeats them at the same times.
 */
export function writeScenario(saved: Saved, begunAt: Micros = headStart): ExportedScenario {
  const started = startedScenarioIn(saved)
  // If the recorded "play/start" has no seed, the run was started in an existing cluster, to inject faults by hand. In
  // that case the actions before the run are exported too.
  const startedAt = startIn(saved)?.seed === undefined ? headStart : begunAt
  const topology = topologyOf(saved) ?? defaultTopology
  const script = started?.script ?? {}
  const builder = new TimelineBuilder(startedAt, hostsOf(topology), script)
  if (isLessonScript(script)) builder.leaveLesson()
  for (const input of inputsUntil(saved)) if (input.at > startedAt) builder.add(input)
  const {
    title = "What happened",
    description,
    manifests,
    timeline: _,
    goals,
    stopWhen,
    ...rest
  } = isLessonScript(script) ? setupOfLesson(script) : script
  const end = { when: `elapsed > duration('${formatDuration(wholeMillis(saved.now - startedAt))}')`, verdict: "Passed" }
  const cluster = Object.fromEntries(
    Object.entries(topology).filter(
      ([key, value]) => key === "profile" || !equalJson(value, defaultTopology[key as keyof Topology] as Json),
    ),
  )
  const spec = {
    title,
    ...nonEmpty({ description }),
    seed: started?.seed ?? 0,
    ...nonEmpty({
      cluster,
      manifests,
      ...rest,
      timeline: script.outageCost !== undefined ? builder.timeline.map(withLearnerMarked) : builder.timeline,
      goals,
      stopWhen: goals === undefined ? (stopWhen ?? [end]) : stopWhen,
    }),
  }
  return {
    text:
      omittedHeader(builder.omitted) +
      dump(
        { apiVersion: "orrery.dev/v1alpha1", kind: "Scenario", metadata: { name: "what-happened" }, spec },
        { lineWidth: 140, noRefs: true },
      ),
    omitted: builder.omitted.length,
  }
}

/** The `at` of a learner's step would count from the opening, whereas exported times count from the start. */
function withLearnerMarked(step: JsonObject): JsonObject {
  const { name, at, ...rest } = step
  if (typeof name !== "string" || !exportedCommand.test(name) || typeof at !== "string") return step
  return { name, when: `elapsed >= duration('${at}')`, byLearner: true, ...rest }
}

/** What a lesson sets up. Its goals, marks and hints are left out, because only the lesson's text can advance them. */
const setupOfLesson = ({ params, addons, manifests, traffic }: WrittenScript): JsonObject =>
  nonEmpty({ params, addons, manifests, traffic })

/** Exports what the user did since `begunAt`, when the scenario's clock started, as the steps of a solution. */
export function writeSolution(
  saved: Saved,
  begunAt: Micros,
): { readonly steps: readonly JsonObject[]; readonly omitted: readonly string[] } {
  const builder = new TimelineBuilder(begunAt, hostsOf(topologyOf(saved) ?? defaultTopology), {})
  for (const input of inputsUntil(saved)) if (input.at > begunAt) builder.add(input)
  return { steps: builder.timeline, omitted: builder.omitted }
}

/** YAML comments that list the omitted actions and their times, so that they can be repeated by hand. */
function omittedHeader(omitted: readonly string[]): string {
  if (omitted.length === 0) return ""
  const more = omitted.length > listedMax ? [`… and ${omitted.length - listedMax} more`] : []
  // A comment must fit on one line and contain only printable characters.
  const lines = [...omitted.slice(0, listedMax), ...more].map(
    (line) => `#   ${line.replace(/[\p{C}\p{Z}]+/gu, " ").slice(0, listedLengthMax)}\n`,
  )
  return `# Omitted because a scenario cannot express these actions:\n${lines.join("")}`
}

/** Drops undefined fields and empty strings, lists and objects, to keep the file readable. */
const nonEmpty = (fields: Readonly<Record<string, Json | undefined>>): JsonObject =>
  Object.fromEntries(
    Object.entries(fields).flatMap(([name, value]) =>
      value === undefined || value === "" || (typeof value === "object" && Object.keys(value ?? {}).length === 0)
        ? []
        : [[name, value]],
    ),
  )

/** A fault that has begun and not yet ended. */
interface OpenFault {
  readonly step: { fault: JsonObject }
  readonly at: Micros
}

const stepsMax = 100

/**
 * Patterns for, in order: read-only kubectl commands, lines with a second kubectl command, lines that need a shell, and
 * interactive commands.
 */
const readOnlyKubectl =
  /^((-n|--namespace)[ =]\S+\s+)?(get|describe|logs|explain|api-resources|api-versions|version|top|events|diff|attach|port-forward)\b/
const secondKubectl = /[|;&(`].*\b(kubectl|k)\s/
const needsShell = /[|;&<>$`\\]|\{\{/
const interactive = /\b(exec|run|debug)\b.*\s(-\w*i\w*|--stdin)\b/
/**
 * Patterns for, in order: shell commands without side effects, output redirection, and commands that open an editor.
 */
const readOnlyCommand =
  /^(ls|ll|cat|less|more|head|tail|grep|wc|diff|tree|find|pwd|echo|date|env|which|type|help|history|clear|watch|ping|dig|nslookup|host|journalctl|systemctl (status|is-active|cat)|crictl (ps|pods|images|logs|inspect))\b[^>;&|(`]*$/
const redirection = />|\btee\b/
const editorCommand = /^(?:vi|vim|nano|emacs|code|edit)\s+([\w./~-]+)$/

type Line = Extract<TerminalInput, { readonly type: "terminal/line" }>

/**
 * A command that the user entered, as known so far. Continuation lines and standard input may still
 * follow.
 */
interface Entry {
  line: string
  stdin: string | undefined
  readonly shell: string
  /** The machine on whose console it was entered; undefined for the laptop. */
  readonly node: string | undefined
  /** The file that the command opens in an editor. */
  readonly edits: string | undefined
  readonly step: { readonly name: string; at: string; do: JsonObject }
}

/** Builds a scenario's timeline from recorded inputs. */
class TimelineBuilder {
  readonly timeline: JsonObject[]
  /** Descriptions of the actions that could not be exported. */
  readonly omitted: string[] = []
  readonly #startedAt: Micros
  readonly #hosts: readonly HostSpec[]
  readonly #open = new Map<string, OpenFault>()
  readonly #entries = new Map<string, Entry>()
  /**
   * The shells that ran more than plain kubectl commands. Their later lines may depend on the working directory and
   * variables.
   */
  readonly #shells: string[] = []
  /**
   * The length of the timeline as the scenario runner saw it, without the steps that the export adds. The runner named
   * each manual fault after this count, and recorded inputs refer to those names.
   */
  #runnerStepCount: number

  constructor(startedAt: Micros, hosts: readonly HostSpec[], script: WrittenScript) {
    this.#startedAt = startedAt
    this.#hosts = hosts
    this.timeline = [...(script.timeline ?? [])]
    this.#runnerStepCount = this.timeline.length
  }

  /** Removes the script's steps that wait for a condition, which in a lesson is the learner's progress in its text. */
  leaveLesson(): void {
    for (const step of this.timeline.splice(0)) {
      const isTimed = "at" in step || this.timeline.some(({ name }) => name === step["after"])
      if (isTimed) this.timeline.push(step)
      else this.omitted.push(`the lesson's step ${text(step["name"])}`)
    }
  }

  add({ at, to, body }: Input): void {
    const host = this.#hosts[hostOf(to) - 1]
    const { type } = body
    const process = isHostInput(body) && "process" in body ? body.process : ""
    const name = host?.name ?? ""
    const onLaptop = host?.facts["role"] === "laptop"
    if (type === "play/fault") {
      const byHand = `${manualStepPrefix}${++this.#runnerStepCount}`
      return this.#begin(byHand, at, body.fault, byHand)
    }
    if (type === "play/recover") return this.#end(body.cue, at)
    if (type === "terminal/line") return this.#enter(at, body, onLaptop ? undefined : name)
    if (type.startsWith("terminal/")) return this.#onCommandInput(at, body as Exclude<TerminalInput, Line>)
    if (type === "net/rule") return this.#addFault("Partition", String(body.rule.from[0]), at, body.rule.id)
    if (isTrafficInput(body))
      return this.#add({
        name: `users-${this.timeline.length + 1}`,
        at: this.#since(at),
        do: { traffic: trafficActionOf(body) },
      })
    if (type === "net/unrule") return this.#end(body.id, at)
    const faultKind = kindOf(type, process)
    if (faultKind) return this.#addFault(faultKind, name, at, `${name}/${process}`)
    if (recoveryInputs.includes(type)) return this.#end(`${name}/${process}`, at)
    // Any other input is listed as omitted, except browser input and a learner's input to the scenario runner
    // ("play/…"), which are ignored.
    if (!/^(play|browser)\//.test(type)) this.#omit(at, `${type} ${process} ${name}`)
  }

  #addFault(kind: FaultKind, name: string, at: Micros, key: string): void {
    const fault = faults[kind]
    const role = text(this.#hosts.find((host) => host.name === name)?.facts["role"])
    if (fault.hits !== "machines" || !fault.roles.includes(role)) return this.#omit(at, `${kind} of ${name}`)
    this.#begin(
      `${kind.replaceAll(/(?<=[a-z])(?=[A-Z])/g, "-").toLowerCase()}-${this.timeline.length + 1}`,
      at,
      { kind, target: { names: [name] } },
      key,
    )
  }

  #begin(name: string, at: Micros, fault: JsonObject, key: string): void {
    const step = { name, at: this.#since(at), fault }
    this.#open.set(key, { step, at })
    this.#add(step)
  }

  #end(key: string, at: Micros): void {
    const open = this.#open.get(key)
    if (open) open.step.fault = { ...open.step.fault, duration: formatDuration(wholeMillis(at - open.at)) }
    else if (!this.#endScripted(key, at)) this.#omit(at, `the end of ${key}`)
    this.#open.delete(key)
  }

  /**
   * Sets the duration of a scripted fault that was ended early. Returns false if the script has no step of that name,
   * or gives the step no start time (`at`).
   */
  #endScripted(name: string, at: Micros): boolean {
    const index = this.timeline.findIndex((step) => step["name"] === name)
    const step = this.timeline[index]
    const begun = parseDuration(text(step?.["at"]))
    if (!step || begun === undefined) return false
    this.timeline[index] = {
      ...step,
      fault: { ...(step["fault"] as JsonObject), duration: formatDuration(wholeMillis(at - this.#startedAt - begun)) },
    }
    return true
  }

  #enter(at: Micros, { run, line, stdin, shell = run }: Line, node: string | undefined): void {
    const typed = line.trim()
    const [, words = ""] = /^(?:kubectl|k)\s+(.*)$/s.exec(typed) ?? []
    const [, edits] = editorCommand.exec(typed) ?? []
    if (
      typed === "" ||
      readOnlyCommand.test(typed) ||
      (readOnlyKubectl.test(words) && !secondKubectl.test(words) && !redirection.test(words))
    )
      return
    if (interactive.test(typed)) return this.#omit(at, typed)
    const entry: Entry = {
      line,
      stdin,
      shell,
      node,
      edits,
      step: { name: this.#newName(), at: this.#since(at), do: {} },
    }
    this.#entries.set(run, entry)
    // A command that opens an editor adds no step yet. `#onCommandInput` handles it when the file is saved.
    if (edits !== undefined || /^((-n|--namespace)[ =]\S+\s+)?edit\b/.test(words)) return
    if (node !== undefined) entry.step.do = this.#runAction(entry)
    else if (stdin !== undefined && words === "apply -f -")
      entry.step.do = { apply: { name: `${entry.step.name}.yaml`, text: stdin } }
    else if (stdin === undefined && words !== "" && !needsShell.test(words) && !this.#shells.includes(shell))
      entry.step.do = { kubectl: words }
    else entry.step.do = this.#runAction(entry)
    this.#add(entry.step)
  }

  readonly #newName = (): string => `line-${this.timeline.length + this.omitted.length + 1}`

  /** Handles input to a running command. */
  #onCommandInput(at: Micros, input: Exclude<TerminalInput, Line>): void {
    const entry = this.#entries.get(input.run)
    if (!entry) return
    const { step, edits } = entry
    if (input.type === "terminal/downloaded") return this.#omit(at, entry.line)
    if (input.type === "terminal/edited") {
      if (input.text === null) return
      const command =
        edits === undefined ? replacement(entry.line, input.text) : { line: `cat > ${edits}`, stdin: input.text }
      if (!command) return this.#omit(at, entry.line)
      return this.#add({
        ...step,
        name: this.#newName(),
        at: this.#since(at),
        do: this.#runAction({ ...entry, ...command }),
      })
    }
    if (input.type === "terminal/interrupt") {
      // Remove an interrupted `run` step from the timeline, because nothing would interrupt its command in a replay.
      // Other kinds of step stay.
      const index = "run" in step.do ? this.timeline.indexOf(step) : -1
      if (index < 0) return
      this.timeline.splice(index, 1)
      return this.#omit(at, `${entry.line}, until Ctrl-C`)
    }
    if (input.type === "terminal/type" && isIncomplete(entry.line))
      entry.line = `${entry.line.replace(/\n$/, "")}\n${input.text}`
    else entry.stdin = (entry.stdin ?? "") + (input.type === "terminal/type" ? input.text : "")
    // Move the step to the time of the EOF, because a command that reads all of its input acts only then.
    if (input.type === "terminal/eof") step.at = this.#since(at)
    step.do = this.#runAction(entry)
  }

  /**
   * A `run` action with the line as the user entered it, in its original shell. The first shell is the scenario's
   * default shell, so the action does not name it.
   */
  #runAction({ line, stdin, shell, node }: Pick<Entry, "line" | "stdin" | "shell" | "node">): JsonObject {
    if (!this.#shells.includes(shell)) this.#shells.push(shell)
    const number = this.#shells.indexOf(shell) + 1
    return {
      run:
        number === 1 && stdin === undefined && node === undefined
          ? line
          : {
              ...nonEmpty({ node }),
              line,
              ...(stdin === undefined ? {} : { stdin }),
              ...(number === 1 ? {} : { shell: `shell-${number}` }),
            },
    }
  }

  #add(step: JsonObject): void {
    if (this.timeline.length < stepsMax) this.timeline.push(step)
    else this.omitted.push(`${text(step["at"])}: ${text(step["name"])}, which exceeds the step limit`)
  }

  #omit(at: Micros, what: string): void {
    this.omitted.push(`${this.#since(at)}: ${what}`)
  }

  readonly #since = (at: Micros): string => formatDuration(wholeMillis(at - this.#startedAt))
}

/**
 * The command that repeats a `kubectl edit` which saved `saved`, without the fields that tie the object to one run.
 * Undefined for any other command, or if the text is not one named object.
 */
function replacement(line: string, saved: string): Pick<Entry, "line" | "stdin"> | undefined {
  const object = readDocuments(saved).documents[0]?.value
  if (!/^\s*(kubectl|k)\s.*\bedit\s/.test(line) || !isObject(object) || !isObject(object["metadata"])) return undefined
  const {
    uid: _uid,
    resourceVersion: _version,
    creationTimestamp: _created,
    generation: _generation,
    ...metadata
  } = object["metadata"]
  const { status: _status, ...rest } = object
  if (metadata["name"] === undefined) return undefined
  return { line: "kubectl replace -f -", stdin: dump({ ...rest, metadata }, { lineWidth: -1, noRefs: true }) }
}

/** Converts a traffic input to a script's `traffic` action. */
function trafficActionOf(input: TrafficInput): JsonObject {
  if (input.type !== "traffic/start") return { name: input.id, rps: input.type === "traffic/rate" ? input.rate : 0 }
  const { id: name, target: to, rate: rps, path, from, keepAlive, failOn4xx, retryDns, timeoutMillis } = input
  return {
    name,
    to,
    rps,
    ...(input.arrivals && { arrivals: input.arrivals }),
    ...(input.retry && { retry: { tries: input.retry.tries, backoff: `${input.retry.backoffMicros / 1_000}ms` } }),
    ...(input.method && { method: input.method }),
    path,
    ...(input.body !== undefined && { body: input.body }),
    from,
    keepAlive,
    ...(failOn4xx && { failOn4xx }),
    ...(retryDns && { retryDns }),
    timeout: `${timeoutMillis}ms`,
  }
}

const recoveryInputs: readonly string[] = ["host/restart", "host/resume", "process/start", "process/resume"]

/** The fault kind that is equivalent to a manual action on a machine or on one of its processes. */
function kindOf(type: string, process: string): FaultKind | undefined {
  const key = `${type} ${process}`.trim()
  return Object.hasOwn(kinds, key) ? kinds[key as keyof typeof kinds] : undefined
}

const kinds = {
  "host/crash": "NodeCrash",
  "host/hang": "KernelHang",
  "process/stop kubelet": "KubeletDown",
  "process/stop kube-apiserver": "APIUnavailable",
  "process/stop kube-scheduler": "SchedulerDown",
  "process/stop kube-controller-manager": "ControllerManagerDown",
  "process/stop cloud-controller-manager": "CloudControllerManagerDown",
  "process/stop cloud-api": "CloudAPIOutage",
  "process/stop registry": "RegistryOutage",
  "process/hang kube-proxy": "StaleProxyRules",
} as const satisfies Readonly<Record<string, FaultKind>>

const wholeMillis = (span: number): Micros => (Math.max(0, Math.floor(span / 1_000)) * 1_000) as Micros

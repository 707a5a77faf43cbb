import { RE2JS } from "re2js"
import { deepFreeze } from "../base/freeze.ts"
import { builtin, isBuiltin } from "./builtins.ts"
import { expressionOf } from "./commands/patterns.ts"
import {
  calculate,
  elementOf,
  elementsOf,
  expandPattern,
  expandText,
  expandWords,
  type Surroundings,
} from "./expand.ts"
import { leave, scriptOf, within } from "./frames.ts"
import { matches } from "./patterns.ts"
import { quoted } from "./quote.ts"
import { promptOf } from "./read.ts"
import { Fatal, TooMuch, type Assignment, type Script, type Step } from "./script.ts"
import { applyRedirects, deliver, sinksOf } from "./sinks.ts"
import {
  inheritedFrom,
  type Frame,
  type Outcome,
  type Piece,
  type ShellFiles,
  type ShellState,
  type Sinks,
} from "./state.ts"
import { atExit, heeding, replaced } from "./traps.ts"
import { assigned, environmentOf, expansionIn, localised, own, withDescriptors } from "./variables.ts"

/** A command for the shell's host to run, and the destinations of its output. */
export interface Wanted {
  readonly type: "command"
  readonly argv: readonly string[]
  readonly variables: Readonly<Record<string, string>>
  /** Its redirected input. Undefined if it reads the shell's input. */
  readonly input: string | undefined
  readonly sinks: Sinks
  readonly tested: boolean
}

/** Commands for the shell's host to run concurrently. See {@link pipelineCode}. */
export interface WantedPipeline {
  readonly type: "pipeline"
  readonly stages: readonly Script[]
  readonly sinks: Sinks
  readonly tested: boolean
}

/**
 * A background job for the shell's host to start. The shell continues once it has the job's number ({@link
 * jobStarted}).
 */
export interface WantedJob {
  readonly type: "job"
  readonly body: Script
  /** The job's source text. */
  readonly text: string
  readonly sinks: Sinks
}

/**
 * The result of advancing a shell: it needs a command run or more input, or has exited. `output` is for its own stdout
 * and stderr.
 */
export interface Progress {
  readonly state: ShellState
  readonly said: readonly Piece[]
  readonly wants:
    | Wanted
    | WantedPipeline
    | WantedJob
    | { readonly type: "exit"; readonly code: number }
    | { readonly type: "read" | "pause" }
}

/** A shell pauses after this many steps without a command, or after this much output, so that a busy loop yields. */
const stepsMax = 1_000
const saidMax = 100_000

/** Runs the script until it needs a command run, or ends. */
export function advance(
  script: Script,
  before: ShellState,
  files: ShellFiles,
  { now, process }: Pick<ShellState, "now" | "process"> = before,
): Progress {
  let state: ShellState = { ...before, now, process, startedAt: before.startedAt ?? now }
  const said: Piece[] = []
  for (let i = 0, size = 0; i < stepsMax && size < saidMax; i++) {
    const ready = heeding(state)
    const step = scriptOf(ready, script)[ready.at]
    const next = ending(
      step ? withinMemory(ready, () => take(step, { ...ready, at: ready.at + 1 }, files)) : atEnd(ready),
    )
    state = deepFreeze(next.wants.type === "read" ? { ...state, prompted: true } : next.state)
    said.push(...next.said)
    size += next.said.reduce((sum, { text }) => sum + text.length, 0)
    if (next.wants.type !== "pause") return { state, said, wants: next.wants }
  }
  return { state, said, wants: { type: "pause" } }
}

/** Handles the end of the script, or returns from a function. */
function atEnd(state: ShellState): Progress {
  const calls = state.frames.findLastIndex(({ type }) => type === "call")
  return calls < 0 ? { state, said: [], wants: { type: "exit", code: state.code } } : on(within(state, calls))
}

/** Runs the EXIT trap, if any, when the shell is about to exit. */
function ending(progress: Progress): Progress {
  const left = progress.wants.type === "exit" ? atExit(progress.state, progress.wants.code) : undefined
  return left ? on(left, {}, progress.said) : progress
}

/** Runs `go`, and turns a fatal error, such as running out of memory, into an exit. */
function withinMemory(state: ShellState, go: () => Progress): Progress {
  try {
    return go()
  } catch (error) {
    if (!(error instanceof Fatal)) throw error
    const ended = { ...state, code: error.code }
    // Only the subshell ends, unless the shell as a whole has run out of memory.
    const next: Progress =
      error instanceof TooMuch
        ? { state: ended, said: [], wants: { type: "exit", code: error.code } }
        : exit(ended, error.code)
    return { ...next, said: [{ fd: 2, text: `${state.dialect}: ${error.message}\n` }] }
  }
}

const on = (state: ShellState, fields: Partial<ShellState> = {}, said: readonly Piece[] = []): Progress => ({
  state: { ...state, ...fields },
  said,
  wants: { type: "pause" },
})

function take(step: Step, state: ShellState, files: ShellFiles): Progress {
  switch (step.type) {
    case "run":
      return simple(step, state, files)
    case "pipeline":
      return {
        state,
        said: [],
        wants: { type: "pipeline", stages: step.stages, sinks: sinksOf(state.frames), tested: step.tested },
      }
    case "job":
      return { state, said: [], wants: { type: "job", body: step.body, text: step.text, sinks: sinksOf(state.frames) } }
    case "define":
      return on(state, { functions: { ...state.functions, [step.name]: step.body }, code: 0 })
    case "jump":
      return on(state, { at: step.target })
    case "unless":
      return on(state, (state.code === 0) === step.ok ? {} : { at: step.target })
    case "code":
      return on(state, { code: step.code === "negated" ? (state.code === 0 ? 1 : 0) : step.code })
    case "capture":
      return on(state, { frames: [...state.frames, { type: "capture", slot: step.slot, text: "" }] })
    case "feed":
      return on(state, {
        frames: [...state.frames, { type: "feed", before: { input: state.input, open: state.open } }],
        input: state.captures[step.slot] ?? "",
        open: false,
      })
    case "enter":
      return on(state, {
        frames: [...state.frames, { type: "scope", before: inheritedFrom(state), end: step.end }],
      })
    case "check":
      return failsScript(state) ? exit(state, state.code) : on(state)
    case "keep success":
      return on(state, { kept: { ...state.kept, [step.slot]: 0 } })
    case "keep code":
    case "keep time":
      return on(state, { kept: { ...state.kept, [step.slot]: step.type === "keep code" ? state.code : state.now } })
    case "restore code":
      return on(state, { code: state.kept[step.slot] ?? 0 })
    case "print time":
      return printTime(state, state.now - (state.kept[step.slot] ?? 0), files)
    case "calculate":
    case "regex":
      return evaluateTest(step, state, files)
    case "redirect":
      return open(step, state, files)
    case "close":
    case "leave":
      return on(leave(state))
    default:
      return choose(step, state, files)
  }
}

/** Executes the steps that work on words: `for` loops and pattern matches. */
function choose(
  step: Extract<Step, { readonly type: "each" | "next" | "match" }>,
  state: ShellState,
  files: ShellFiles,
): Progress {
  if (step.type === "next") {
    const { words = [], next = 0 } = state.loops[step.loop] ?? {}
    const word = words[next]
    if (word === undefined) return on(state, { at: step.target })
    return on(state, {
      variables: { ...state.variables, [step.name]: word },
      loops: { ...state.loops, [step.loop]: { words, next: next + 1 } },
    })
  }
  const place = expansionIn(state, files)
  if (step.type === "each") {
    const words = step.words.flatMap((word) => expandWords(word, place.surroundings))
    return on(place.state(), { loops: { ...state.loops, [step.loop]: { words, next: 0 } } })
  }
  const word = expandText(step.word, place.surroundings)
  const found = step.patterns.some((pattern) => matches(expandPattern(pattern, place.surroundings), word))
  return on(place.state(), found ? {} : { at: step.target })
}

function evaluateTest(
  step: Extract<Step, { readonly type: "calculate" | "regex" }>,
  state: ShellState,
  files: ShellFiles,
): Progress {
  const place = expansionIn(state, files)
  const around = place.surroundings
  if (step.type === "calculate") {
    const code = calculate(step.sum, around) === 0 ? 1 : 0
    return on(place.state(), { code })
  }
  const parts = step.expression.map((part) =>
    part.quoted ? RE2JS.quote(expandText([part], around)) : expandText([part], around),
  )
  const expression = expressionOf(parts.join(""), true, false)
  if (typeof expression === "string") throw new Fatal(expression)
  if (!expression) return on(place.state(), { code: 2 })
  const [match] = expression.matchAll(expandText(step.word, around))
  around.unset("BASH_REMATCH")
  match?.forEach((group, i) => around.assign(elementOf("BASH_REMATCH", String(i)), group ?? ""))
  return on(place.state(), { code: match ? 0 : 1 })
}

/** Processor time is not simulated, so only the elapsed time is printed. */
function printTime(state: ShellState, micros: number, files: ShellFiles): Progress {
  const seconds = micros / 1_000_000
  const errors = `\nreal\t${Math.floor(seconds / 60)}m${(seconds % 60).toFixed(3)}s\n`
  return finish(state, sinksOf(state.frames), { code: state.code, output: "", errors }, true, files)
}

function open(
  { redirects }: Extract<Step, { readonly type: "redirect" }>,
  state: ShellState,
  files: ShellFiles,
): Progress {
  const place = expansionIn(state, files)
  const made = applyRedirects(
    sinksOf(state.frames),
    redirects,
    (text) => expandText(text, place.surroundings),
    state,
    withDescriptors(files, state),
  )
  const before = made.input === undefined ? undefined : { input: state.input, open: state.open }
  const reads = made.input === undefined ? {} : { input: made.input, open: false }
  const said =
    made.problem === undefined
      ? []
      : sayingOf(state, { output: "", errors: `${made.problem}\n` }, sinksOf(state.frames), files)
  return on(
    place.state(),
    { frames: [...state.frames, { type: "redirect", sinks: made.sinks, before }], ...reads },
    said,
  )
}

type Simple = Extract<Step, { type: "run" }>
type Redirected = ReturnType<typeof applyRedirects>

function simple(step: Simple, state: ShellState, plainFiles: ShellFiles): Progress {
  const { words, assignments, redirects, tested } = step
  const files = withDescriptors(plainFiles, state)
  const place = expansionIn(state, files)
  const argv = words.flatMap((word) => expandWords(word, place.surroundings))
  const expand = (text: Parameters<typeof expandText>[0]): string => expandText(text, place.surroundings)
  const made = applyRedirects(sinksOf(state.frames), redirects, expand, state, files)
  const expanded = place.state()
  if (made.problem !== undefined)
    return finish(expanded, sinksOf(state.frames), { code: 1, output: "", errors: `${made.problem}\n` }, tested, files)
  for (const assignment of assignments) assign(assignment, place.surroundings)
  const after = place.state()
  const prefix = Object.fromEntries(assignments.map(({ name }) => [name, own(after.variables, name) ?? ""]))
  const ready = argv.length === 0 ? after : { ...expanded, draws: after.draws }
  const traced = trace(ready, prefix, argv, files)
  const next =
    argv.length === 0
      ? onlyAssigned(step, traced.state, made, files)
      : run(argv, prefix, traced.state, made, tested, files)
  return traced.said.length === 0 ? next : { ...next, said: [...traced.said, ...next.said] }
}

function assign(assignment: Assignment, around: Surroundings): void {
  const { name, append } = assignment
  if (assignment.type === "text") {
    const key = assignment.index ? elementOf(name, String(calculate(assignment.index, around))) : name
    return around.assign(key, (append ? (around.variable(key) ?? "") : "") + expandText(assignment.value, around))
  }
  const values = assignment.elements.flatMap((word) => expandWords(word, around))
  if (!append) around.unset(name)
  const first = elementsOf(name, around).length
  values.forEach((value, i) => around.assign(elementOf(name, String(first + i)), value))
}

/** `set -x`. */
function trace(
  state: ShellState,
  prefix: ShellState["variables"],
  argv: readonly string[],
  files: ShellFiles,
): Pick<Progress, "state" | "said"> {
  if (!state.options.includes("xtrace")) return { state, said: [] }
  const assignments = Object.entries(prefix).map(([name, value]) => `${name}=${value && quoted([value])}`)
  const text = [...assignments, ...(argv.length > 0 ? [quoted(argv)] : [])].map((line) => `+ ${line}\n`).join("")
  return utter(state, sinksOf(state.frames), { fd: 2, text }, files)
}

/** Assignments alone have the exit code of their last command substitution. */
function onlyAssigned(
  { assignments, tested }: Simple,
  state: ShellState,
  { sinks }: Redirected,
  files: ShellFiles,
): Progress {
  const substitutes = assignments.some(
    (each) => each.type === "text" && each.value.some(({ type }) => type === "captured"),
  )
  return finish(state, sinks, { code: substitutes ? state.code : 0, output: "", errors: "" }, tested, files)
}

/** `prefix` holds the variable assignments in front of the command. */
function run(
  argv: readonly string[],
  prefix: ShellState["variables"],
  state: ShellState,
  made: Redirected,
  tested: boolean,
  files: ShellFiles,
): Progress {
  const [file = "", ...args] = argv
  const { sinks, input } = made
  const body = own(state.functions, file)
  if (body) {
    let inside = called(state, { body, tested, locals: {} }, args, made)
    for (const [name, value] of Object.entries(prefix)) inside = assigned(localised(inside, name), name, value)
    return on(inside)
  }
  if (isBuiltin(file)) {
    const reading = input === undefined ? state : { ...state, input, open: false }
    const did = builtin(argv, reading, files, { ...state.variables, ...prefix })
    if (did.type === "read") return { state, said: state.prompted ? [] : promptFor(argv), wants: { type: "read" } }
    if (did.type === "source")
      return on(called(state, { body: did.body, tested }, did.parameters.length > 0 ? did.parameters : undefined, made))
    const after = {
      ...did.state,
      prompted: false,
      ...(input === undefined ? {} : { input: state.input, open: state.open }),
    }
    if (did.type !== "exit") return finish(after, sinks, did.outcome, tested, files)
    const inSubshell = after.frames.some(({ type }) => type === "scope")
    return exit(inSubshell ? after : { ...after, exited: true }, did.code)
  }
  const command = {
    type: "command",
    argv,
    variables: { ...environmentOf(state), ...prefix },
    input,
    sinks,
    tested,
  } as const
  if (file !== "exec") return { state, said: [], wants: command }
  if (args.length > 0) return { state: replaced(state), said: [], wants: { ...command, argv: args, tested: false } }
  return on(state, { frames: [...state.frames, { type: "redirect", sinks, before: undefined }] })
}

function promptFor(argv: readonly string[]): readonly Piece[] {
  const text = promptOf(argv)
  return text === "" ? [] : [{ fd: 2, text }]
}

/** The maximum depth of function calls. */
const callsMax = 200

/** Enters a function or a sourced script, within whose frame its redirections hold. Without `args` it shares the caller's parameters. */
function called(
  state: ShellState,
  call: Omit<Extract<Frame, { readonly type: "call" }>, "type" | "before">,
  args: readonly string[] | undefined,
  { sinks, input }: Redirected,
): ShellState {
  const { at, parameters, loops, kept, captures, frames } = state
  if (frames.filter(({ type }) => type === "call").length >= callsMax) throw new TooMuch()
  return {
    ...state,
    ...(input === undefined ? {} : { input, open: false }),
    at: 0,
    parameters: args ? [parameters[0] ?? "", ...args] : parameters,
    frames: [
      ...frames,
      { ...call, type: "call", before: { at, loops, kept, captures, ...(args ? { parameters } : {}) } },
      { type: "redirect", sinks, before: input === undefined ? undefined : { input: state.input, open: state.open } },
    ],
  }
}

/** Exits the shell, or only the innermost subshell or command substitution. */
function exit(state: ShellState, code: number): Progress {
  const place = state.frames.findLastIndex(({ type }) => type === "scope")
  const scope = state.frames[place]
  if (scope?.type !== "scope") return { state, said: [], wants: { type: "exit", code } }
  return on(within(state, place + 1), { at: scope.end, code })
}

/** Resumes a shell after a command has ended, writing the command's output to its sinks. */
export function settle(
  state: ShellState,
  { sinks, tested, input }: Pick<Wanted, "sinks" | "tested"> & { readonly input?: string | undefined },
  outcome: Outcome,
  files: ShellFiles,
): Progress {
  const left = outcome.drained && input === undefined ? { ...state, input: "" } : state
  const next = ending(withinMemory(left, () => finish(left, sinks, outcome, tested, files)))
  return { ...next, state: deepFreeze(next.state) }
}

/** Records that a background job has started, and sets `$!` to its number. */
export const begun = (state: ShellState, number: number): ShellState =>
  deepFreeze({ ...state, code: 0, variables: { ...state.variables, "!": String(number) } })

/** Writes output from a running command to its sinks. */
export function utter(
  state: ShellState,
  sinks: Sinks,
  { fd, text }: Piece,
  files: ShellFiles,
): Pick<Progress, "state" | "said"> {
  const next = withinMemory(state, () => {
    const { frames, said, problem } = deliver(state, fd === 1 ? sinks.output : sinks.errors, text, files)
    return on(state, { frames }, problem === undefined ? said : [...said, { fd: 2, text: `${problem}\n` }])
  })
  return { said: next.said, state: deepFreeze(next.state) }
}

function finish(state: ShellState, sinks: Sinks, outcome: Outcome, tested: boolean, files: ShellFiles): Progress {
  const first = deliver(state, sinks.output, outcome.output, files)
  const second = deliver({ ...state, frames: first.frames }, sinks.errors, outcome.errors, files)
  const problem = first.problem ?? second.problem
  const code = problem === undefined ? outcome.code : 1
  const said = [
    ...first.said,
    ...second.said,
    ...(problem === undefined ? [] : [{ fd: 2 as const, text: `${problem}\n` }]),
  ]
  const after = { ...state, frames: second.frames, code }
  return !tested && failsScript(after) ? { ...exit(after, code), said } : on(after, {}, said)
}

/** Whether `set -e` ends the shell after the last command. */
const failsScript = ({ code, options, frames, dialect }: ShellState): boolean =>
  code !== 0 &&
  options.includes("errexit") &&
  // bash turns the option off in a command substitution.
  !frames.some((frame) => (frame.type === "call" && frame.tested) || (frame.type === "capture" && dialect === "bash"))

/** The exit code of a pipeline, from those of its commands in order. */
export const pipelineCode = ({ options }: ShellState, codes: readonly number[]): number =>
  (options.includes("pipefail") ? codes.findLast((code) => code !== 0) : codes.at(-1)) ?? 0

const sayingOf = (
  state: ShellState,
  { output, errors }: Pick<Outcome, "output" | "errors">,
  sinks: Sinks,
  files: ShellFiles,
): readonly Piece[] => [
  ...deliver(state, sinks.output, output, files).said,
  ...deliver(state, sinks.errors, errors, files).said,
]

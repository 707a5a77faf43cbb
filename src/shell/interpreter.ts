import { RE2JS } from "re2js"
import { deepFreeze } from "../base/freeze.ts"
import { builtin, isBuiltin } from "./builtins.ts"
import { compilePosixRegex } from "./commands/patterns.ts"
import {
  calculate,
  elementOf,
  elementsOf,
  expandPattern,
  expandText,
  expandWords,
  type ExpansionContext,
} from "./expand.ts"
import { popFrame, scriptOf, unwindTo } from "./frames.ts"
import { matches } from "./patterns.ts"
import { quoted } from "./quote.ts"
import { promptOf } from "./read.ts"
import { Fatal, OutOfMemory, type Assignment, type Script, type Step } from "./script.ts"
import { applyRedirects, deliver, sinksOf } from "./sinks.ts"
import {
  inheritedFrom,
  type Frame,
  type Outcome,
  type OutputChunk,
  type ShellFiles,
  type ShellState,
  type Sinks,
} from "./state.ts"
import { atExit, handlePendingSignal, replaced } from "./traps.ts"
import { assigned, environmentOf, expansionIn, localised, own, withDescriptors } from "./variables.ts"

/**
 * A command for the shell's host to run, and the destinations of its output. The host is the code that calls {@link
 * advance}: a container's process or a terminal. `tested` means that the command is part of a condition, so `set -e`
 * ignores its failure.
 */
export interface CommandRequest {
  readonly type: "command"
  readonly argv: readonly string[]
  readonly variables: Readonly<Record<string, string>>
  /** Its redirected input. Undefined if it reads the shell's input. */
  readonly input: string | undefined
  readonly sinks: Sinks
  readonly tested: boolean
}

/** A pipeline, whose stages the shell's host runs concurrently. {@link pipelineCode} combines their exit codes. */
export interface PipelineRequest {
  readonly type: "pipeline"
  readonly stages: readonly Script[]
  readonly sinks: Sinks
  readonly tested: boolean
}

/**
 * A background job for the shell's host to start. The shell continues once it has the job's number ({@link
 * jobStarted}).
 */
export interface JobRequest {
  readonly type: "job"
  readonly body: Script
  /** The job's source text. */
  readonly text: string
  readonly sinks: Sinks
}

/**
 * The result of advancing a shell. `wants` says what it needs next: a command, pipeline or job to be started, more
 * input ("read"), or only to be advanced again ("pause"). It is "exit" if the shell has ended. `output` is for the
 * shell's own stdout and stderr.
 */
export interface Progress {
  readonly state: ShellState
  readonly output: readonly OutputChunk[]
  readonly wants:
    | CommandRequest
    | PipelineRequest
    | JobRequest
    | { readonly type: "exit"; readonly code: number }
    | { readonly type: "read" | "pause" }
}

/**
 * A shell pauses after `stepsMax` steps without a command, or after `outputMax` characters of output, so that a busy
 * loop yields to its host.
 */
const stepsMax = 1_000
const outputMax = 100_000

/** Runs the script until it needs a command, pipeline or job to be started, needs more input, pauses, or ends. */
export function advance(
  script: Script,
  before: ShellState,
  files: ShellFiles,
  { now, process }: Pick<ShellState, "now" | "process"> = before,
): Progress {
  let state: ShellState = { ...before, now, process, startedAt: before.startedAt ?? now }
  const output: OutputChunk[] = []
  for (let i = 0, size = 0; i < stepsMax && size < outputMax; i++) {
    const ready = handlePendingSignal(state)
    const step = scriptOf(ready, script)[ready.at]
    const next = withExitTrap(
      step ? catchFatal(ready, () => execute(step, { ...ready, at: ready.at + 1 }, files)) : atEnd(ready),
    )
    state = deepFreeze(next.wants.type === "read" ? { ...state, prompted: true } : next.state)
    output.push(...next.output)
    size += next.output.reduce((sum, { text }) => sum + text.length, 0)
    if (next.wants.type !== "pause") return { state, output, wants: next.wants }
  }
  return { state, output, wants: { type: "pause" } }
}

/**
 * Handles the end of the running script: returns from the innermost call if there is one, and otherwise exits the
 * shell.
 */
function atEnd(state: ShellState): Progress {
  const calls = state.frames.findLastIndex(({ type }) => type === "call")
  return calls < 0 ? { state, output: [], wants: { type: "exit", code: state.code } } : proceed(unwindTo(state, calls))
}

/** Runs the EXIT trap, if any, when the shell is about to exit. */
function withExitTrap(progress: Progress): Progress {
  const left = progress.wants.type === "exit" ? atExit(progress.state, progress.wants.code) : undefined
  return left ? proceed(left, {}, progress.output) : progress
}

/** Runs `go`, and turns a fatal error, such as running out of memory, into an exit. */
function catchFatal(state: ShellState, go: () => Progress): Progress {
  try {
    return go()
  } catch (error) {
    if (!(error instanceof Fatal)) throw error
    const ended = { ...state, code: error.code }
    // Inside a subshell, a fatal error ends only that subshell. Running out of memory ends the whole shell.
    const next: Progress =
      error instanceof OutOfMemory
        ? { state: ended, output: [], wants: { type: "exit", code: error.code } }
        : exit(ended, error.code)
    return { ...next, output: [{ fd: 2, text: `${state.dialect}: ${error.message}\n` }] }
  }
}

const proceed = (
  state: ShellState,
  fields: Partial<ShellState> = {},
  output: readonly OutputChunk[] = [],
): Progress => ({
  state: { ...state, ...fields },
  output,
  wants: { type: "pause" },
})

function execute(step: Step, state: ShellState, files: ShellFiles): Progress {
  switch (step.type) {
    case "run":
      return simple(step, state, files)
    case "pipeline":
      return {
        state,
        output: [],
        wants: { type: "pipeline", stages: step.stages, sinks: sinksOf(state.frames), tested: step.tested },
      }
    case "job":
      return {
        state,
        output: [],
        wants: { type: "job", body: step.body, text: step.text, sinks: sinksOf(state.frames) },
      }
    case "define":
      return proceed(state, { functions: { ...state.functions, [step.name]: step.body }, code: 0 })
    case "jump":
      return proceed(state, { at: step.target })
    case "unless":
      return proceed(state, (state.code === 0) === step.ok ? {} : { at: step.target })
    case "code":
      return proceed(state, { code: step.code === "negated" ? (state.code === 0 ? 1 : 0) : step.code })
    case "capture":
      return proceed(state, { frames: [...state.frames, { type: "capture", slot: step.slot, text: "" }] })
    case "feed":
      return proceed(state, {
        frames: [...state.frames, { type: "feed", before: { input: state.input, open: state.open } }],
        input: state.captures[step.slot] ?? "",
        open: false,
      })
    case "enter":
      return proceed(state, {
        frames: [...state.frames, { type: "scope", before: inheritedFrom(state), end: step.end }],
      })
    case "check":
      return failsScript(state) ? exit(state, state.code) : proceed(state)
    case "keep success":
      return proceed(state, { saved: { ...state.saved, [step.slot]: 0 } })
    case "keep code":
    case "keep time":
      return proceed(state, {
        saved: { ...state.saved, [step.slot]: step.type === "keep code" ? state.code : state.now },
      })
    case "restore code":
      return proceed(state, { code: state.saved[step.slot] ?? 0 })
    case "print time":
      return printTime(state, state.now - (state.saved[step.slot] ?? 0), files)
    case "calculate":
    case "regex":
      return evaluateTest(step, state, files)
    case "redirect":
      return open(step, state, files)
    case "close":
    case "leave":
      return proceed(popFrame(state))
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
    if (word === undefined) return proceed(state, { at: step.target })
    return proceed(state, {
      variables: { ...state.variables, [step.name]: word },
      loops: { ...state.loops, [step.loop]: { words, next: next + 1 } },
    })
  }
  const place = expansionIn(state, files)
  if (step.type === "each") {
    const words = step.words.flatMap((word) => expandWords(word, place.surroundings))
    return proceed(place.state(), { loops: { ...state.loops, [step.loop]: { words, next: 0 } } })
  }
  const word = expandText(step.word, place.surroundings)
  const found = step.patterns.some((pattern) => matches(expandPattern(pattern, place.surroundings), word))
  return proceed(place.state(), found ? {} : { at: step.target })
}

function evaluateTest(
  step: Extract<Step, { readonly type: "calculate" | "regex" }>,
  state: ShellState,
  files: ShellFiles,
): Progress {
  const place = expansionIn(state, files)
  const ctx = place.surroundings
  if (step.type === "calculate") {
    const code = calculate(step.sum, ctx) === 0 ? 1 : 0
    return proceed(place.state(), { code })
  }
  const parts = step.expression.map((part) =>
    part.quoted ? RE2JS.quote(expandText([part], ctx)) : expandText([part], ctx),
  )
  const expression = compilePosixRegex(parts.join(""), true, false)
  if (typeof expression === "string") throw new Fatal(expression)
  if (!expression) return proceed(place.state(), { code: 2 })
  const [match] = expression.matchAll(expandText(step.word, ctx))
  ctx.unset("BASH_REMATCH")
  match?.forEach((group, i) => ctx.assign(elementOf("BASH_REMATCH", String(i)), group ?? ""))
  return proceed(place.state(), { code: match ? 0 : 1 })
}

/** Prints the result of `time`. CPU time is not simulated, so only the elapsed time is printed. */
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
  const redirected = applyRedirects(
    sinksOf(state.frames),
    redirects,
    (text) => expandText(text, place.surroundings),
    state,
    withDescriptors(files, state),
  )
  const before = redirected.input === undefined ? undefined : { input: state.input, open: state.open }
  const reads = redirected.input === undefined ? {} : { input: redirected.input, open: false }
  const output =
    redirected.problem === undefined
      ? []
      : outputOf(state, { output: "", errors: `${redirected.problem}\n` }, sinksOf(state.frames), files)
  return proceed(
    place.state(),
    { frames: [...state.frames, { type: "redirect", sinks: redirected.sinks, before }], ...reads },
    output,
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
  const redirected = applyRedirects(sinksOf(state.frames), redirects, expand, state, files)
  const expanded = place.state()
  if (redirected.problem !== undefined)
    return finish(
      expanded,
      sinksOf(state.frames),
      { code: 1, output: "", errors: `${redirected.problem}\n` },
      tested,
      files,
    )
  for (const assignment of assignments) assign(assignment, place.surroundings)
  const after = place.state()
  const prefix = Object.fromEntries(assignments.map(({ name }) => [name, own(after.variables, name) ?? ""]))
  const ready = argv.length === 0 ? after : { ...expanded, draws: after.draws }
  const traced = trace(ready, prefix, argv, files)
  const next =
    argv.length === 0
      ? onlyAssigned(step, traced.state, redirected, files)
      : run(argv, prefix, traced.state, redirected, tested, files)
  return traced.output.length === 0 ? next : { ...next, output: [...traced.output, ...next.output] }
}

function assign(assignment: Assignment, ctx: ExpansionContext): void {
  const { name, append } = assignment
  if (assignment.type === "text") {
    const key = assignment.index ? elementOf(name, String(calculate(assignment.index, ctx))) : name
    return ctx.assign(key, (append ? (ctx.variable(key) ?? "") : "") + expandText(assignment.value, ctx))
  }
  const values = assignment.elements.flatMap((word) => expandWords(word, ctx))
  if (!append) ctx.unset(name)
  const first = elementsOf(name, ctx).length
  values.forEach((value, i) => ctx.assign(elementOf(name, String(first + i)), value))
}

/** Prints the command to standard error if `set -x` is on. */
function trace(
  state: ShellState,
  prefix: ShellState["variables"],
  argv: readonly string[],
  files: ShellFiles,
): Pick<Progress, "state" | "output"> {
  if (!state.options.includes("xtrace")) return { state, output: [] }
  const assignments = Object.entries(prefix).map(([name, value]) => `${name}=${value && quoted([value])}`)
  const text = [...assignments, ...(argv.length > 0 ? [quoted(argv)] : [])].map((line) => `+ ${line}\n`).join("")
  return writeToSinks(state, sinksOf(state.frames), { fd: 2, text }, files)
}

/**
 * Finishes a command that has only assignments. Its exit code is that of its last command substitution, or 0 if it has
 * none.
 */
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

/**
 * Calls a function or a builtin, or else asks the host to run the command. `prefix` holds the variable assignments in
 * front of the command.
 */
function run(
  argv: readonly string[],
  prefix: ShellState["variables"],
  state: ShellState,
  redirected: Redirected,
  tested: boolean,
  files: ShellFiles,
): Progress {
  const [file = "", ...args] = argv
  const { sinks, input } = redirected
  const body = own(state.functions, file)
  if (body) {
    let inside = called(state, { body, tested, locals: {} }, args, redirected)
    for (const [name, value] of Object.entries(prefix)) inside = assigned(localised(inside, name), name, value)
    return proceed(inside)
  }
  if (isBuiltin(file)) {
    const reading = input === undefined ? state : { ...state, input, open: false }
    const result = builtin(argv, reading, files, { ...state.variables, ...prefix })
    if (result.type === "read") return { state, output: state.prompted ? [] : promptFor(argv), wants: { type: "read" } }
    if (result.type === "source")
      return proceed(
        called(
          state,
          { body: result.body, tested },
          result.parameters.length > 0 ? result.parameters : undefined,
          redirected,
        ),
      )
    const after = {
      ...result.state,
      prompted: false,
      ...(input === undefined ? {} : { input: state.input, open: state.open }),
    }
    if (result.type !== "exit") return finish(after, sinks, result.outcome, tested, files)
    const inSubshell = after.frames.some(({ type }) => type === "scope")
    return exit(inSubshell ? after : { ...after, exited: true }, result.code)
  }
  const command = {
    type: "command",
    argv,
    variables: { ...environmentOf(state), ...prefix },
    input,
    sinks,
    tested,
  } as const
  if (file !== "exec") return { state, output: [], wants: command }
  if (args.length > 0) return { state: replaced(state), output: [], wants: { ...command, argv: args, tested: false } }
  return proceed(state, { frames: [...state.frames, { type: "redirect", sinks, before: undefined }] })
}

function promptFor(argv: readonly string[]): readonly OutputChunk[] {
  const text = promptOf(argv)
  return text === "" ? [] : [{ fd: 2, text }]
}

/** The maximum depth of function calls. */
const callsMax = 200

/**
 * Enters a function or a sourced script. The call's redirections apply until it returns. If `args` is undefined, it
 * shares the caller's positional parameters.
 */
function called(
  state: ShellState,
  call: Omit<Extract<Frame, { readonly type: "call" }>, "type" | "before">,
  args: readonly string[] | undefined,
  { sinks, input }: Redirected,
): ShellState {
  const { at, parameters, loops, saved, captures, frames } = state
  if (frames.filter(({ type }) => type === "call").length >= callsMax) throw new OutOfMemory()
  return {
    ...state,
    ...(input === undefined ? {} : { input, open: false }),
    at: 0,
    parameters: args ? [parameters[0] ?? "", ...args] : parameters,
    frames: [
      ...frames,
      { ...call, type: "call", before: { at, loops, saved, captures, ...(args ? { parameters } : {}) } },
      { type: "redirect", sinks, before: input === undefined ? undefined : { input: state.input, open: state.open } },
    ],
  }
}

/** Exits the shell, or only the innermost subshell or command substitution. */
function exit(state: ShellState, code: number): Progress {
  const place = state.frames.findLastIndex(({ type }) => type === "scope")
  const scope = state.frames[place]
  if (scope?.type !== "scope") return { state, output: [], wants: { type: "exit", code } }
  return proceed(unwindTo(state, place + 1), { at: scope.end, code })
}

/** Resumes a shell after a command has ended, writing the command's output to its sinks. */
export function finishCommand(
  state: ShellState,
  { sinks, tested, input }: Pick<CommandRequest, "sinks" | "tested"> & { readonly input?: string | undefined },
  outcome: Outcome,
  files: ShellFiles,
): Progress {
  const left = outcome.drained && input === undefined ? { ...state, input: "" } : state
  const next = withExitTrap(catchFatal(left, () => finish(left, sinks, outcome, tested, files)))
  return { ...next, state: deepFreeze(next.state) }
}

/** Records that a background job has started, and sets `$!` to its number. */
export const jobStarted = (state: ShellState, number: number): ShellState =>
  deepFreeze({ ...state, code: 0, variables: { ...state.variables, "!": String(number) } })

/** Writes output from a running command to its sinks. */
export function writeToSinks(
  state: ShellState,
  sinks: Sinks,
  { fd, text }: OutputChunk,
  files: ShellFiles,
): Pick<Progress, "state" | "output"> {
  const next = catchFatal(state, () => {
    const { frames, output, problem } = deliver(state, fd === 1 ? sinks.output : sinks.errors, text, files)
    return proceed(state, { frames }, problem === undefined ? output : [...output, { fd: 2, text: `${problem}\n` }])
  })
  return { output: next.output, state: deepFreeze(next.state) }
}

function finish(state: ShellState, sinks: Sinks, outcome: Outcome, tested: boolean, files: ShellFiles): Progress {
  const first = deliver(state, sinks.output, outcome.output, files)
  const second = deliver({ ...state, frames: first.frames }, sinks.errors, outcome.errors, files)
  const problem = first.problem ?? second.problem
  const code = problem === undefined ? outcome.code : 1
  const output = [
    ...first.output,
    ...second.output,
    ...(problem === undefined ? [] : [{ fd: 2 as const, text: `${problem}\n` }]),
  ]
  const after = { ...state, frames: second.frames, code }
  return !tested && failsScript(after) ? { ...exit(after, code), output } : proceed(after, {}, output)
}

/** Whether `set -e` ends the shell after the last command. */
const failsScript = ({ code, options, frames, dialect }: ShellState): boolean =>
  code !== 0 &&
  options.includes("errexit") &&
  // `set -e` does not apply inside a function that was called as a condition or, in bash, inside a command
  // substitution.
  !frames.some((frame) => (frame.type === "call" && frame.tested) || (frame.type === "capture" && dialect === "bash"))

/** The exit code of a pipeline, from those of its commands in order. */
export const pipelineCode = ({ options }: ShellState, codes: readonly number[]): number =>
  (options.includes("pipefail") ? codes.findLast((code) => code !== 0) : codes.at(-1)) ?? 0

const outputOf = (
  state: ShellState,
  { output, errors }: Pick<Outcome, "output" | "errors">,
  sinks: Sinks,
  files: ShellFiles,
): readonly OutputChunk[] => [
  ...deliver(state, sinks.output, output, files).output,
  ...deliver(state, sinks.errors, errors, files).output,
]

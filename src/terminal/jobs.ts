import { millis, never, plus } from "../base/time.ts"
import { done, type Ended } from "../shell/commands/contract.ts"
import { writeCopies } from "../shell/commands/tee.ts"
import { feed, filters, type Reading } from "../shell/commands/index.ts"
import {
  advance,
  aliased,
  compile,
  newShell,
  subshellOf,
  type Script,
  type ShellState,
  type Wanted,
  type WantedPipeline,
} from "../shell/index.ts"
import { start } from "../sim/flows.ts"
import { idle } from "./calls.ts"
import { sendTyped } from "./answers.ts"
import { InputNeeded, surroundings } from "./commands/here.ts"
import { readsAll, readsByLine, runCommand, withoutSystemPath } from "./commands/index.ts"
import { checkWait, controlJobs, startJob } from "./job-control.ts"
import { say } from "./output.ts"
import type { Terminal, TerminalDone } from "./machine.ts"
import {
  add,
  change,
  changeShell,
  endProcess,
  isFull,
  processesMax,
  settled,
  shellOf,
  speak,
  take,
  wake,
  type Wake,
} from "./processes.ts"
import type { Doing, Process, TerminalState } from "./memory.ts"

/** So many commands are run at once; then time passes, as commands take some. */
const commandsMax = 10
const pauseMicros = millis(10)
/** How deep scripts may run scripts. */
const depthMax = 16

const reading = { dialect: "bash", pipes: "together", jobs: true } as const

/** Reads a script of a terminal's shell. */
export const compiled = (text: string, aliases: ShellState["aliases"]): Script | { readonly error: string } =>
  compile(aliased(text, aliases), reading)

/** A process goes on. */
export function goOn(at: Terminal, number: number): void {
  const process = at.state.processes.get(number)
  switch (process?.doing.type) {
    case "shell":
      return runShell(at, number)
    case "filter":
    case "tee":
    case "collect":
      return readOn(at, number)
    case "sleep":
      return endProcess(at, number, 0)
    case "later":
      return runAgain(at, number, process.doing.argv, process.doing.variables, "")
    case "wait":
      return checkWait(at, number, process.doing)
    case "flow":
      // It goes on when it is answered; but what it reads may go up its stream.
      return sendTyped(at, process.doing.flow)
    default:
    // An editor goes on when it is closed.
  }
}

/** A shell runs until it has to wait for something, or to its end. */
function runShell(at: Terminal, number: number): void {
  for (let commands = 0; commands < commandsMax; commands++) {
    const shell = shellOf(at.state, number)
    if (!shell || shell.waits) return
    if (isFull(at.state, number)) break
    const {
      state: next,
      said,
      wants,
    } = advance(shell.script, shell.state, at.machine.files(at.context, shell.state.directory), {
      now: at.context.now,
      process: number,
    })
    changeShell(at.state, number, { state: next })
    for (const piece of said) speak(at, number, piece)
    if (wants.type === "exit") return endProcess(at, number, wants.code)
    if (wants.type === "pause") break
    if (wants.type === "pipeline") return pipeline(at, number, wants)
    if (wants.type === "job") startJob(at, number, wants)
    else if (!(wants.type === "command" ? command(at, number, wants) : readLine(at.state, number))) return
  }
  if (shellOf(at.state, number)) wake(at.context, number, pauseMicros)
}

/** A shell that reads lines gets more of them; false where it has to wait. */
function readLine(state: TerminalState, number: number): boolean {
  const text = take(state, number)
  if (text === undefined) change(state, number, { hungry: true })
  const shell = shellOf(state, number)
  if (!shell || text === undefined) return false
  changeShell(state, number, {
    state: text === null ? { ...shell.state, open: false } : { ...shell.state, input: shell.state.input + text },
  })
  return true
}

/** A shell that would read what is typed. */
const isShellWithin = ([name = "", ...args]: readonly string[]): boolean =>
  ["bash", "sh"].includes(name) && args.every((arg) => arg === "-i" || arg === "-l")

/** Begins a command; false where its shell has to wait for it. */
function command(at: Terminal, number: number, wants: Wanted): boolean {
  const { variables, input } = wants
  const argv = withoutSystemPath(wants.argv)
  const shell = shellOf(at.state, number)
  const process = at.state.processes.get(number)
  if (!shell || !process) return false
  const begin = (doing: Process["doing"]): number => {
    changeShell(at.state, number, { waits: { wants, left: 1, codes: [0] } })
    return add(at.state, { run: process.run, parent: number, out: 0, from: 0, input, hungry: false, doing })
  }
  const finish = (outcome: Ended): boolean => {
    settled(at, number, outcome, { wants })
    at.context.cancel(`wake/${number}`)
    return shellOf(at.state, number) !== undefined
  }
  if (at.state.processes.size >= processesMax) {
    settled(
      at,
      number,
      done(254, "", `bash: fork: Resource temporarily unavailable (${processesMax} commands are running)\n`),
      { wants },
    )
    return false
  }
  if (isShellWithin(argv) && input === undefined && isInteractive(at.state, number))
    return finish(
      done(0, "", `${argv[0]}: nested interactive shells are not simulated: open another terminal with +\n`),
    )
  const collect: Doing = { type: "collect", argv, variables, text: "" }
  const controlled = controlJobs(at, number, argv)
  if (controlled?.type === "done") return finish(controlled)
  if (controlled) goOn(at, begin(controlled))
  else if (readsAll(argv, at.machine)) goOn(at, begin(collect))
  else if (readsByLine(argv)) goOn(at, begin({ type: "filter", argv, state: null }))
  else if (isProgram(at, argv)) callOut(at, begin({ type: "flow", flow: at.state.flows.next, variables }), argv)
  else {
    const did = attempt(at, shell.state, argv, variables, input)
    if (did?.type === "done") return finish(did)
    if (did?.type === "clear") {
      say(at, { type: "terminal/clear", run: process.run })
      return finish(done(0))
    }
    if (did) proceed(at, begin({ type: "sleep" }), did, variables)
    else goOn(at, begin(collect))
  }
  return false
}

/** Runs a command of the terminal itself. Undefined if it needs all of its input first. */
function attempt(
  at: Terminal,
  shell: ShellState,
  argv: readonly string[],
  variables: Wanted["variables"],
  input: string | undefined,
): TerminalDone | undefined {
  try {
    return (
      runCommand(argv, surroundings(at, shell, variables, input)) ??
      done(127, "", `bash: ${argv[0] ?? ""}: command not found\n`)
    )
  } catch (error) {
    if (error instanceof InputNeeded) return undefined
    throw error
  }
}

/** The process of a command goes on with what that command has come to. */
function proceed(at: Terminal, number: number, did: TerminalDone, variables: Wanted["variables"]): void {
  const { run = "", parent = 0 } = at.state.processes.get(number) ?? {}
  const directory = shellOf(at.state, parent)?.state.directory ?? "/"
  switch (did.type) {
    case "done":
      speak(at, number, { fd: 1, text: did.output })
      speak(at, number, { fd: 2, text: did.errors })
      return endProcess(at, number, did.code)
    case "script":
      return startScript(at, number, did, did.variables ?? variables, directory)
    case "sleep":
      change(at.state, number, { doing: { type: "sleep" } })
      return did.micros < never - at.context.now ? wake(at.context, number, did.micros) : undefined
    case "later":
      change(at.state, number, { doing: { type: "later", argv: did.argv, variables } })
      wake(at.context, number, did.micros)
      return speak(at, number, { fd: 1, text: did.output })
    case "tee":
      change(at.state, number, { doing: did })
      return goOn(at, number)
    case "edit": {
      const text = at.machine.files(at.context, directory).read(did.path) ?? ""
      change(at.state, number, { doing: did })
      return say(at, { type: "terminal/edit", run, name: did.path, text })
    }
    case "clear":
      return endProcess(at, number, 0)
  }
}

/** A script runs in a shell of its own, which inherits only the environment. */
function startScript(
  at: Terminal,
  number: number,
  { text, parameters, options = [], limitMicros }: Extract<TerminalDone, { readonly type: "script" }>,
  variables: Wanted["variables"],
  directory: string,
): void {
  const { state, context } = at
  let depth = -1
  for (let each = number; each > 0; each = state.processes.get(each)?.parent ?? 0) depth++
  const script = depth > depthMax ? { error: "bash: scripts are nested too deep" } : compiled(text, {})
  const fields = { dialect: "bash", open: true, options } as const
  const shell = newShell(variables, parameters, directory, { ...fields, code: "error" in script ? 2 : 0 })
  change(state, number, {
    doing: { type: "shell", script: "error" in script ? [] : script, state: shell, waits: undefined },
  })
  if ("error" in script) speak(at, number, { fd: 2, text: `${script.error}\n` })
  wake(context, number)
  const limit: Wake = { type: "process/limit", process: number }
  if (limitMicros !== undefined) context.timer(`limit/${number}`, plus(context.now, limitMicros), limit)
}

/** Whether what a process reads is typed by someone, and neither piped nor redirected. */
function isInteractive(state: TerminalState, number: number): boolean {
  const process = state.processes.get(number)
  if (!process || process.input !== undefined || process.from > 0 || shellOf(state, number)?.state.open === false)
    return false
  return process.parent === 0 ? state.runs.get(process.run)?.closed === false : isInteractive(state, process.parent)
}

const isProgram = ({ machine }: Terminal, [name = ""]: readonly string[]): boolean =>
  Object.hasOwn(machine.programs, name)

function callOut(at: Terminal, number: number, [name = "", ...argv]: readonly string[], stdin?: string): void {
  at.state.calls.set(at.state.flows.next, Object.freeze({ ...idle, process: number }))
  start(at.driver, at.state, at.context, name, {
    argv,
    ...(stdin === undefined ? {} : { stdin }),
    ...(isInteractive(at.state, number) ? { interactive: true } : {}),
  })
}

/** Each command of a pipe runs in a shell of its own, and reads what the one before it writes. */
function pipeline(at: Terminal, number: number, wants: WantedPipeline): void {
  const shell = shellOf(at.state, number)
  const process = at.state.processes.get(number)
  if (!shell || !process) return
  if (at.state.processes.size + wants.stages.length > processesMax)
    return settled(
      at,
      number,
      { code: 254, output: "", errors: "bash: fork: Resource temporarily unavailable\n" },
      { wants },
    )
  changeShell(at.state, number, { waits: { wants, left: wants.stages.length, codes: wants.stages.map(() => 0) } })
  const pipes = wants.stages.slice(1).map(() => {
    const pipe = at.state.next++
    at.state.pipes.set(pipe, Object.freeze({ text: "", written: true, read: true }))
    return pipe
  })
  wants.stages.forEach((script, i) => {
    const own = subshellOf(shell.state, { open: true })
    wake(
      at.context,
      add(at.state, {
        run: process.run,
        parent: number,
        out: pipes[i] ?? 0,
        from: pipes[i - 1] ?? 0,
        input: undefined,
        hungry: false,
        stage: i,
        doing: { type: "shell", script, state: own, waits: undefined },
      }),
    )
  })
}

function filterOf([name = "", ...args]: readonly string[]): Reading | undefined {
  const read = (Object.hasOwn(filters, name) ? filters[name] : undefined)?.(args, { dialect: "bash" })
  return read && !("type" in read) ? read : undefined
}

/** A command that reads takes what there is. */
function readOn(at: Terminal, number: number): void {
  const text = take(at.state, number)
  if (text === undefined) return change(at.state, number, { hungry: true })
  const doing = at.state.processes.get(number)?.doing
  if (doing?.type === "filter") return filterOn(at, number, doing, text)
  if (doing?.type === "tee") return teeOn(at, number, doing, text)
  if (doing?.type !== "collect") return
  if (text !== null) {
    change(at.state, number, { doing: { ...doing, text: (doing.text + text).slice(0, collectedMax) } })
    return wake(at.context, number)
  }
  collected(at, number, doing)
}

const collectedMax = 1_000_000

function collected(
  at: Terminal,
  number: number,
  { argv, variables, text }: Extract<Process["doing"], { readonly type: "collect" }>,
): void {
  if (isProgram(at, argv)) {
    change(at.state, number, { doing: { type: "flow", flow: at.state.flows.next, variables } })
    return callOut(at, number, argv, text)
  }
  runAgain(at, number, argv, variables, text)
}

/** Runs a command in the process that has waited for it. */
function runAgain(
  at: Terminal,
  number: number,
  argv: readonly string[],
  variables: Wanted["variables"],
  input: string,
): void {
  const shell = shellOf(at.state, at.state.processes.get(number)?.parent ?? 0)
  proceed(at, number, (shell && attempt(at, shell.state, argv, variables, input)) ?? done(0), variables)
}

/** Only whole lines are read, but for the last one. */
function filterOn(
  at: Terminal,
  number: number,
  doing: Extract<Process["doing"], { readonly type: "filter" }>,
  text: string | null,
): void {
  const own = filterOf(doing.argv)
  if (!own) return endProcess(at, number, 2)
  const { held = "", inner } = (doing.state ?? {}) as { readonly held?: string; readonly inner?: unknown }
  const before = inner === undefined ? own.filter.start : inner
  const all = held + (text ?? "")
  const cut = text === null ? all.length : all.lastIndexOf("\n") + 1
  const next = feed(own.filter, before, all.slice(0, cut))
  speak(at, number, { fd: 1, text: next.output })
  if (next.over !== undefined) return endProcess(at, number, next.over)
  if (text !== null) {
    change(at.state, number, { doing: { ...doing, state: { held: all.slice(cut), inner: next.state } } })
    if (at.state.processes.has(number)) wake(at.context, number)
    return
  }
  const end = own.filter.end(next.state)
  speak(at, number, { fd: 1, text: end.output })
  speak(at, number, { fd: 2, text: end.errors ?? "" })
  endProcess(at, number, end.code)
}

function teeOn(
  at: Terminal,
  number: number,
  doing: Extract<Process["doing"], { readonly type: "tee" }>,
  text: string | null,
): void {
  const parent = at.state.processes.get(number)?.parent ?? 0
  const files = at.machine.files(at.context, shellOf(at.state, parent)?.state.directory ?? "/")
  const copied = writeCopies(doing, text ?? "", files)
  const failed = doing.failed === true || copied.failed
  if (!doing.failed) speak(at, number, { fd: 2, text: copied.errors })
  if (text === null) return endProcess(at, number, failed ? 1 : 0)
  speak(at, number, { fd: 1, text })
  change(at.state, number, { doing: { ...doing, append: true, failed } })
  if (at.state.processes.has(number)) wake(at.context, number)
}

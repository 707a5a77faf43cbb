import { deepFreeze } from "../base/freeze.ts"
import type { Micros } from "../base/time.ts"
import { drop, resume } from "../sim/flows.ts"
import { hostOf, type ActorId, type Body, type Context } from "../sim/types.ts"
import { inheritedFrom, pipelineCode, settle, unwound, utter, type Piece, type ShellState } from "../shell/index.ts"
import type { LineEnded } from "../shell/terminal.ts"
import { forgetCall } from "./calls.ts"
import type { Terminal } from "./machine.ts"
import type { Doing, Process, TerminalState, Waits } from "./memory.ts"
import { say } from "./output.ts"

/** Resumes a process after something that it waited for, or ends it at its time limit. */
export interface Wake extends Body {
  readonly type: "process/wake" | "process/limit"
  readonly process: number
}

/** A pipe's buffer size. A writer blocks beyond it. */
const pipeMax = 64_000

/** The limit on concurrent processes, like a user's process limit. */
export const processesMax = 400

/** The cost of starting and ending a process. Without it, a loop of instant commands would stall the simulation. */
const processMicros = 1_000

/** Adds a process and returns its number. */
export function add(state: TerminalState, process: Process): number {
  const number = state.next++
  state.processes.set(number, deepFreeze(process))
  return number
}

/** Updates a process. Does nothing if it has ended. */
export function change(state: TerminalState, number: number, fields: Partial<Process>): void {
  const process = state.processes.get(number)
  if (process) state.processes.set(number, deepFreeze({ ...process, ...fields }))
}

export const shellOf = (
  state: TerminalState,
  number: number,
): Extract<Doing, { readonly type: "shell" }> | undefined => {
  const doing = state.processes.get(number)?.doing
  return doing?.type === "shell" ? doing : undefined
}

export function changeShell(
  state: TerminalState,
  number: number,
  fields: { readonly state?: ShellState; readonly waits?: Waits | undefined },
): void {
  const shell = shellOf(state, number)
  if (shell) change(state, number, { doing: { ...shell, ...fields } })
}

export function wake(context: Context, number: number, micros = 1): void {
  const body: Wake = { type: "process/wake", process: number }
  context.timer(`wake/${number}`, (context.now + Math.max(1, micros)) as Micros, body)
}

/** Wakes a line's processes that are waiting for input. */
export function wakeReaders(at: Terminal, run: string): void {
  for (const [number, process] of at.state.processes.clone().entries()) {
    if (process.run !== run || !process.hungry) continue
    change(at.state, number, { hungry: false })
    wake(at.context, number)
  }
}

/** Whether a shell's output pipe is full. The shell must then pause, or the readers would never get to run. */
export function isFull(state: TerminalState, number: number): boolean {
  const process = state.processes.get(number)
  if (!process) return false
  const pipe = state.pipes.get(process.out)
  return pipe ? pipe.read && pipe.text.length > pipeMax : process.parent > 0 && isFull(state, process.parent)
}

/** Writes a process's output to its pipe, its shell's sinks or the screen. */
export function speak(at: Terminal, number: number, { fd, text }: Piece): void {
  const process = at.state.processes.get(number)
  if (!process || text === "") return
  if (fd === 1 && process.out > 0) return write(at, number, process, text)
  if (process.parent === 0) return onScreen(at, process.run, fd, text)
  if (at.state.processes.get(process.parent)?.doing.type === "flow") return speak(at, process.parent, { fd, text })
  const shell = shellOf(at.state, process.parent)
  if (!shell?.waits) return
  const told = utter(
    shell.state,
    shell.waits.wants.sinks,
    { fd, text },
    at.machine.files(at.context, shell.state.directory),
  )
  changeShell(at.state, process.parent, { state: told.state })
  for (const piece of told.said) speak(at, process.parent, piece)
}

/** The amount of trailing standard error that is reported to the process that entered a line. */
const errorsMax = 500

function onScreen(at: Terminal, name: string, fd: Piece["fd"], text: string): void {
  const run = at.state.runs.get(name)
  if (run?.by !== undefined && fd !== 1)
    at.state.runs.set(name, Object.freeze({ ...run, errors: (run.errors + text).slice(-errorsMax) }))
  say(at, { type: "terminal/out", run: run?.screen ?? name, stream: fd === 1 ? "stdout" : "stderr", text })
}

function write(at: Terminal, number: number, { out, run }: Process, text: string): void {
  const pipe = at.state.pipes.get(out)
  // The reader has exited: SIGPIPE.
  if (!pipe?.read) return endProcess(at, number, 141)
  at.state.pipes.set(out, Object.freeze({ ...pipe, text: pipe.text + text }))
  wakeReaders(at, run)
}

/** Consumes a process's available input. Returns null at end of input, or undefined if there is nothing yet. */
export function take(state: TerminalState, number: number): string | null | undefined {
  const process = state.processes.get(number)
  if (!process) return null
  if (process.input !== undefined) {
    change(state, number, { input: "" })
    return process.input === "" ? null : process.input
  }
  if (process.from > 0) return takeFromPipe(state, process.from)
  if (process.parent === 0) return takeTyped(state, process.run)
  const shell = shellOf(state, process.parent)
  if (!shell) return null
  if (shell.state.input !== "") {
    changeShell(state, process.parent, { state: deepFreeze({ ...shell.state, input: "" }) })
    return shell.state.input
  }
  return shell.state.open ? take(state, process.parent) : null
}

function takeFromPipe(state: TerminalState, number: number): string | null | undefined {
  const pipe = state.pipes.get(number)
  if (!pipe || pipe.text === "") return pipe?.written ? undefined : null
  state.pipes.set(number, Object.freeze({ ...pipe, text: "" }))
  return pipe.text
}

function takeTyped(state: TerminalState, name: string): string | null | undefined {
  const run = state.runs.get(name)
  const [first, ...rest] = run?.typed ?? []
  if (!run || first === undefined) return run && !run.closed ? undefined : null
  state.runs.set(name, Object.freeze({ ...run, typed: Object.freeze(rest) }))
  return first
}

/** Ends a process, and notifies its parent and its readers. */
export function endProcess(at: Terminal, number: number, code: number): void {
  const process = at.state.processes.get(number)
  if (!process) return
  remove(at, number, process)
  if (process.parent === 0 && at.state.jobs.has(number)) return endJob(at, number, process, code)
  if (process.parent === 0) {
    const hints = code === 0 ? undefined : at.state.runs.get(process.run)?.hints
    if (hints) say(at, { type: "terminal/out", run: process.run, stream: "stderr", text: hints })
    return endRun(at, process, code)
  }
  const caller = at.state.processes.get(process.parent)?.doing
  if (caller?.type === "flow") return partEnded(at, process.parent, caller.flow, code)
  const shell = shellOf(at.state, process.parent)
  if (!shell?.waits) return
  const { wants, left, codes } = shell.waits
  const waits: Waits = { wants, left: left - 1, codes: codes.with(process.stage ?? 0, code) }
  if (waits.left > 0) return changeShell(at.state, process.parent, { waits })
  settled(at, process.parent, { code: pipelineCode(shell.state, waits.codes), output: "", errors: "" }, waits)
}

function endJob({ state, context }: Terminal, number: number, { run }: Process, code: number): void {
  const job = state.jobs.get(number)
  if (job) state.jobs.set(number, Object.freeze({ ...job, code }))
  state.runs.delete(run)
  for (const [other, { doing }] of state.processes.entries()) if (doing.type === "wait") wake(context, other)
}

/** Handles the exit of one of a command's concurrent children. The first failure terminates the others. */
function partEnded(at: Terminal, parent: number, flow: number, code: number): void {
  const others = [...at.state.processes.clone().entries()].filter(([, process]) => process.parent === parent)
  if (code === 0 && others.length > 0) return
  for (const [number, process] of others) remove(at, number, process)
  resume(at.driver, at.state, at.context, flow, code)
}

/** Completes the command that a shell was waiting for. The shell then continues or exits. */
export function settled(
  at: Terminal,
  number: number,
  outcome: Parameters<typeof settle>[2],
  { wants }: Pick<Waits, "wants">,
): void {
  const shell = shellOf(at.state, number)
  if (!shell) return
  const next = settle(shell.state, wants, outcome, at.machine.files(at.context, shell.state.directory))
  changeShell(at.state, number, { state: next.state, waits: undefined })
  for (const piece of next.said) speak(at, number, piece)
  if (next.wants.type === "exit") endProcess(at, number, next.wants.code)
  else wake(at.context, number, processMicros)
}

/** Removes a process and all its descendants. */
function remove(at: Terminal, number: number, { run, out, from, doing }: Process): void {
  for (const [other, process] of at.state.processes.clone().entries())
    if (process.parent === number) remove(at, other, process)
  at.state.processes.delete(number)
  at.context.cancel(`wake/${number}`)
  at.context.cancel(`limit/${number}`)
  if (doing.type === "flow") {
    drop(at.driver, at.state, at.context, doing.flow)
    forgetCall(at, doing.flow)
  }
  const [written, read] = [at.state.pipes.get(out), at.state.pipes.get(from)]
  if (written) at.state.pipes.set(out, Object.freeze({ ...written, written: false }))
  if (read) at.state.pipes.set(from, Object.freeze({ ...read, text: "", read: false }))
  for (const pipe of [out, from])
    if (at.state.pipes.get(pipe)?.read === false && !at.state.pipes.get(pipe)?.written) at.state.pipes.delete(pipe)
  wakeReaders(at, run)
}

/** The exit code of a command that was ended by SIGINT. */
const interruptedExit = 130

/** Ends a line, and saves its named shell's state for the next line. */
function endRun(at: Terminal, { run, doing }: Process, exit: number): void {
  const { shell: name, by, errors = "", typed = [], closed } = at.state.runs.get(run) ?? {}
  at.state.runs.delete(run)
  const session = at.state.sessions.get(run)
  const exited = doing.type === "shell" && doing.state.exited === true
  if (session) at.state.sessions.set(run, deepFreeze({ ...session, pending: typed, isLast: session.isLast || exited }))
  const left = doing.type === "shell" ? unwound(doing.state) : undefined
  if (name === undefined || !left) return endLine(at, { run, exit, by, errors })
  // A real shell would close its window at the next failure.
  const options = left.options.filter((option) => option !== "errexit")
  at.state.shells.set(name, deepFreeze({ ...inheritedFrom(left), options, code: exit }))
  // Input that came with the line was not typed, and Ctrl-C discards what was.
  const unread = closed || exit === interruptedExit ? "" : typed.join("")
  endLine(at, { run, exit, by, errors }, left.directory, unread)
}

/** Reports the end of a line to the user, and to the process that entered it. */
export function endLine(
  at: Terminal,
  { run, exit, errors, by }: Omit<LineEnded, "type"> & { readonly by: number | undefined },
  directory?: string,
  unread = "",
): void {
  const { state, context } = at
  const hasJobs = state.runs.values().some(({ screen }) => screen === run)
  say(at, {
    type: "terminal/end",
    run,
    exit,
    ...(directory === undefined ? {} : { directory }),
    ...(hasJobs ? { jobs: true } : {}),
    ...(unread === "" ? {} : { unread }),
  })
  const told: LineEnded = { type: "line/ended", run, exit, errors }
  if (by === undefined) return
  // Another machine may be in another shard, which cannot be reached within a microsecond.
  const delayMicros = hostOf(by as ActorId) === context.host ? 1 : 1_000
  context.send(by as ActorId, 0, (context.now + delayMicros) as Micros, told)
}

/** Ctrl-C: terminates all of a line's processes. */
export function interrupt(at: Terminal, run: string): void {
  for (const { run: own, doing } of at.state.processes.values())
    if (own === run && doing.type === "wait" && doing.foreground)
      for (const job of doing.processes) endProcess(at, job, interruptedExit)
  const top = [...at.state.processes.entries()].find(([, process]) => process.run === run && process.parent === 0)
  if (top) return endProcess(at, top[0], interruptedExit)
  const waiting = at.state.runs.get(run)
  if (!waiting) return
  at.state.runs.delete(run)
  endLine(at, { run, exit: interruptedExit, by: waiting.by, errors: waiting.errors })
}

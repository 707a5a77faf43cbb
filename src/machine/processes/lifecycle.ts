// Output, and the end of commands and processes. They are one subject because a write to a closed pipe ends the writer.
import { done } from "../shell/commands/contract.ts"
import { timedOutCode } from "../shell/commands/launchers.ts"
import { write } from "../shell/descriptors.ts"
import { finishCommand, pipelineCode, signalNumber, unwound, writeOutput, type OutputChunk } from "../shell/index.ts"
import type { Descriptors, Outcome } from "../shell/state.ts"
import { cancelTimers, wake, type Host } from "./host.ts"
import { appendInput, closeInput, tooMuchInput, unreadLength } from "./input.ts"
import { processesWhere, update, updateShell, type Process, type ProcessTable } from "./table.ts"
import { spend, stepsOfText, stepsOfWaiting } from "./work.ts"

/** A pipe's buffer size. A shell that writes to a fuller pipe pauses. */
const pipeMax = 64_000

export const signalExit = (signal: string): number => 128 + signalNumber(signal)

/** The exit code of GNU's `timeout` when the time is up. SIGKILL ends `timeout` itself too. */
export const gnuTimeoutExit = (signal: string): number => (signal === "KILL" ? signalExit(signal) : timedOutCode)

export function isPipeFull(table: ProcessTable, id: number): boolean {
  const process = table.active.get(id)
  if (process?.pipeTo === undefined) return process !== undefined && isPipeFull(table, process.parent)
  const reader = table.active.get(process.pipeTo)
  return reader !== undefined && unreadLength(reader) > pipeMax
}

/** Whether a process's foreground command writes to its session's output, without a pipe or a redirection. */
export function writesSessionOutput(table: ProcessTable, id: number): boolean {
  const process = table.active.get(id)
  if (!process || process.pipeTo !== undefined) return false
  const output = process.foreground?.descriptors[1]
  return (
    (!output || output.type === "inherited") && (process.parent === 0 || writesSessionOutput(table, process.parent))
  )
}

/** Writes to a descriptor that a process was started with: its pipe, its parent's descriptor, or its session's output. */
export function writeProcessOutput(host: Host, id: number, chunk: OutputChunk): void {
  const process = host.table.active.get(id)
  if (!process || chunk.text === "") return
  const { background, shell, pipeTo, parent } = process
  const redirected = background && !chunk.first && write(shell, background[chunk.fd], chunk.text, host.files("/"))
  for (const each of redirected ? redirected.output : [chunk]) {
    if (each.first) host.output(process, each)
    else if (each.fd === 1 && pipeTo !== undefined) writeToPipe(host, id, pipeTo, each.text)
    else if (parent === 0) host.output(process, each)
    else (background ? writeProcessOutput : writeCommandOutput)(host, parent, each)
  }
}

function writeToPipe(host: Host, id: number, reader: number, text: string): void {
  if (!host.table.active.has(reader)) return exitProcess(host, id, signalExit("PIPE"))
  if (appendInput(host, reader, text)) return
  writeProcessOutput(host, id, { fd: 2, text: `${host.dialect}: write error: ${tooMuchInput}\n` })
  exitProcess(host, id, 1)
}

/** Writes output from a process's foreground command, through that command's redirections. */
export function writeCommandOutput(host: Host, id: number, chunk: OutputChunk): void {
  const { foreground, shell } = host.table.active.get(id) ?? {}
  if (!foreground || !shell || chunk.text === "") return
  spend(host, id, stepsOfText(chunk.text))
  if (chunk.fd === 2) host.onCommandError?.(id, chunk.text)
  const { state, output, failed } = writeOutput(shell, foreground.descriptors, chunk, host.files(shell.directory))
  if (state !== shell) update(host.table, id, { shell: state })
  for (const each of output) writeProcessOutput(host, id, each)
  if (failed && chunk.fd === 1) completeCommand(host, id, done(1))
}

/** Ends a foreground command that had to be waited for. The shell then continues or exits. */
export function completeCommand(host: Host, id: number, outcome: Outcome): void {
  if (!host.table.active.get(id)?.foreground) return
  spend(host, id, stepsOfWaiting)
  const micros = host.reap()
  if (applyOutcome(host, id, outcome)) wake(host, id, micros + (host.takeIoWait?.() ?? 0))
}

/** Ends a foreground command. Returns false if the process has ended with it. */
export function applyOutcome(host: Host, id: number, outcome: Outcome): boolean {
  const { foreground, shell } = host.table.active.get(id) ?? {}
  if (!foreground || !shell) return false
  spend(host, id, stepsOfText(outcome.output ?? ""))
  if (outcome.errors) host.onCommandError?.(id, outcome.errors)
  host.onCommandEnded?.(id, outcome.code)
  stopForeground(host, id)
  const next = finishCommand(shell, foreground, outcome, host.files(shell.directory))
  update(host.table, id, { shell: next.state })
  for (const chunk of next.output) writeProcessOutput(host, id, chunk)
  if (next.wants.type === "exit") exitAfterIo(host, id, next.wants.code)
  return next.wants.type !== "exit" && host.table.active.has(id)
}

/** Ends a process as soon as its accesses to files have finished. */
export function exitAfterIo(host: Host, id: number, code: number): void {
  const ioWait = host.takeIoWait?.() ?? 0
  if (ioWait === 0) return exitProcess(host, id, code)
  update(host.table, id, { activity: { type: "exit", code } })
  wake(host, id, ioWait)
}

/** Kills whatever a process is waiting for. Its background jobs continue. */
export function stopForeground(host: Host, id: number): void {
  const { table } = host
  const activity = table.active.get(id)?.activity
  if (activity) {
    for (const [child] of processesWhere(table, ({ parent, background }) => parent === id && !background))
      removeProcess(host, child)
    host.abortProgram(id)
  }
  update(table, id, { foreground: undefined, activity: undefined, needsInput: false })
}

/** Removes a process and its foreground descendants, without reporting an exit code. Its parent adopts its jobs. */
export function removeProcess(host: Host, id: number): void {
  const { table } = host
  stopForeground(host, id)
  const process = table.active.get(id)
  if (!process) return
  host.onRemove?.(id)
  table.active.delete(id)
  cancelTimers(host, id)
  const outer = process.background ?? table.active.get(process.parent)?.foreground?.descriptors
  for (const [job, { background = {}, pipeTo = process.pipeTo }] of processesWhere(
    table,
    ({ parent }) => parent === id,
  ))
    update(table, job, { parent: process.parent, pipeTo, background: through(background, outer, pipeTo !== undefined) })
  for (const [job, { owner }] of table.jobs.clone().entries()) if (owner === String(id)) table.jobs.delete(job)
  const { pipeTo } = process
  if (pipeTo !== undefined && processesWhere(table, (other) => other.pipeTo === pipeTo).length === 0)
    closeInput(host, pipeTo)
}

/** Expresses a job's descriptors in terms of its new parent's. A command substitution does not wait for a job. */
const through = (descriptors: Descriptors, outer: Descriptors | undefined, isPiped: boolean): Descriptors =>
  Object.fromEntries(
    Object.entries(descriptors).map(([fd, descriptor]) => {
      const next =
        descriptor.type === "inherited" && !(isPiped && descriptor.fd === 1) ? outer?.[descriptor.fd] : undefined
      return [fd, next && next.type !== "capture" ? next : descriptor]
    }),
  )

/** Ends a process, and reports its exit code to whatever waits for it. */
export function exitProcess(host: Host, id: number, ownCode: number): void {
  const { table } = host
  const process = table.active.get(id)
  if (!process) return
  const code = process.timedOutCode ?? ownCode
  removeProcess(host, id)
  if (process.background) onJobExit(host, id, code)
  else if (process.parent === 0) onLeaderExit(host, process, code)
  else onChildExit(host, id, process, code)
}

function onLeaderExit(host: Host, leader: Process, code: number): void {
  const leavesJobs = processesWhere(host.table, ({ session }) => session === leader.session).length > 0
  if (leavesJobs) host.context.changed()
  host.onSessionExit(leader, code)
}

function onJobExit(host: Host, id: number, code: number): void {
  const job = host.table.jobs.get(id)
  if (job) host.table.jobs.set(id, Object.freeze({ ...job, code }))
  for (const [waiter] of processesWhere(host.table, ({ activity }) => activity?.type === "wait")) wake(host, waiter)
}

function onChildExit(host: Host, id: number, child: Process, code: number): void {
  const parent = host.table.active.get(child.parent)
  if (!parent) return
  const { activity, foreground, shell } = parent
  // What the child buffered but did not read stays available to its parent.
  if (!child.stdin && !(foreground?.type === "command" && foreground.input !== undefined))
    updateShell(host.table, child.parent, { input: unwound(child.shell).input + shell.input })
  if (activity?.type === "program") return host.onChildExit?.(child.parent, code)
  if (activity?.type !== "pipeline") return completeCommand(host, child.parent, done(code))
  const codes = activity.codes.with(activity.stages.indexOf(id), code)
  if (codes.every((each) => each !== null)) completeCommand(host, child.parent, done(pipelineCode(shell, codes)))
  else update(host.table, child.parent, { activity: { ...activity, codes } })
}

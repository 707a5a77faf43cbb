// Standard input: pipes, redirections, endless devices and what the user types.
import { fileTextOf } from "../../core/base/binary-text.ts"
import { endlessDeviceOf, type EndlessDevice } from "../shell/devices.ts"
import { withAppended } from "../shell/input-buffer.ts"
import { wake, type Host } from "./host.ts"
import { processesWhere, update, updateShell, type Process, type ProcessTable } from "./table.ts"

/** The most input, in characters, that can be waiting for one process or that one command can collect. */
export const inputMax = 16_000_000
export const tooMuchInput = `more than ${inputMax} characters of unread input are not simulated`
/** How much one read of an endless device returns. */
const deviceChunkBytes = 1_024

/** Random bytes come from a stream of their own, so reading them changes no other random choice. */
export const readDevice = ({ context }: Host, device: EndlessDevice, bytes = deviceChunkBytes): string =>
  device === "zero"
    ? "\0".repeat(bytes)
    : fileTextOf(Array.from({ length: bytes }, () => String.fromCharCode(context.draw("/dev/urandom", 256))).join(""))

/**
 * Consumes the available input of a process's foreground command or, without one, of its shell. Returns null at the end
 * of the input. If there is nothing yet, it returns undefined, and the process is woken when there is.
 */
export function takeInput(host: Host, id: number): string | null | undefined {
  const text = take(host, id)
  if (text === undefined) update(host.table, id, { needsInput: true })
  return text
}

function take(host: Host, id: number): string | null | undefined {
  const { table } = host
  const process = table.active.get(id)
  if (!process) return null
  const { foreground, shell } = process
  const redirected = foreground?.type === "command" ? foreground.input : undefined
  const device = endlessDeviceOf(redirected ?? shell.input)
  if (device) return readDevice(host, device)
  if (foreground?.type === "command" && redirected !== undefined) {
    update(table, id, { foreground: { ...foreground, input: "" } })
    return redirected === "" ? null : redirected
  }
  const { input, inputFile } = shell.inputFile ? withAppended(shell, host.files("/")) : shell
  if (input === "") return shell.open ? takeQueued(host, id) : null
  updateShell(table, id, { input: "", inputFile })
  return input
}

function takeQueued(host: Host, id: number): string | null | undefined {
  const { stdin, parent = 0 } = host.table.active.get(id) ?? {}
  if (!stdin) return take(host, parent)
  const [first, ...chunks] = stdin.chunks
  if (first === undefined) return stdin.open ? undefined : null
  update(host.table, id, { stdin: { ...stdin, chunks } })
  return first
}

/** Adds the available input to what a shell has already buffered. Returns false if the shell must wait. */
export function fillBuffer(host: Host, id: number): boolean {
  const text = takeQueued(host, id)
  const input = host.table.active.get(id)?.shell.input ?? ""
  if (text === undefined) update(host.table, id, { needsInput: true })
  else updateShell(host.table, id, text === null ? { open: false } : { input: input + text })
  return text !== undefined
}

export const unreadLength = ({ stdin }: Process): number =>
  stdin?.chunks.reduce((sum, chunk) => sum + (chunk?.length ?? 1), 0) ?? 0

/**
 * Adds to a process's input. Null is Ctrl-D. A line that was `typed` stays a chunk of its own, so that a command which
 * reads one line leaves the next for the shell. Returns false if too much is unread.
 */
export function appendInput(host: Host, id: number, text: string | null, typed = false): boolean {
  const process = host.table.active.get(id)
  if (!process?.stdin || text === "") return true
  if (unreadLength(process) + (text?.length ?? 1) > inputMax) return false
  const { chunks, open } = process.stdin
  const last = chunks.at(-1)
  const merges = !typed && typeof last === "string" && text !== null
  update(host.table, id, { stdin: { chunks: merges ? chunks.with(-1, last + text) : [...chunks, text], open } })
  wakeReaders(host, process.session)
  return true
}

export function closeInput(host: Host, id: number): void {
  const process = host.table.active.get(id)
  if (!process?.stdin) return
  update(host.table, id, { stdin: { ...process.stdin, open: false } })
  wakeReaders(host, process.session)
}

function wakeReaders(host: Host, name: string): void {
  for (const [id] of processesWhere(host.table, ({ session, needsInput }) => session === name && needsInput === true)) {
    update(host.table, id, { needsInput: false })
    wake(host, id)
  }
}

/** Whether a process's foreground command reads its session's input, rather than a pipe or a file. */
export function readsSessionInput(table: ProcessTable, id: number): boolean {
  const process = table.active.get(id)
  if (!process?.shell.open || process.background) return false
  if (process.foreground?.type === "command" && process.foreground.input !== undefined) return false
  return process.parent === 0 || (!process.stdin && readsSessionInput(table, process.parent))
}

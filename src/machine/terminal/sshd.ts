// The server's side of ssh. A session runs its lines one after another, each under the session's name.
import { deepFreeze } from "../../core/base/freeze.ts"
import type { ExecUp } from "../net/exec.ts"
import type { HttpRequest } from "../net/http.ts"
import { end, push, respond, type Delivery, type Handle } from "../net/rpc.ts"
import { linesOf } from "../shell/commands/filter.ts"
import { isIncomplete } from "../shell/index.ts"
import type { TerminalInput } from "../shell/terminal.ts"
import type { Terminal } from "./machine.ts"
import type { SshSession } from "./types.ts"
import type { SshDown, SshEdited, SshLogin } from "./network/ssh.ts"
import { isExamHost, loginPrompt, loginShell } from "./logins.ts"

/** Sends the terminal an input, as a local user would. */
type Enter = (input: TerminalInput) => void

const interruptKey = "\x03"
const pendingMax = 20_000

const nameOf = ({ connection, stream }: Handle): string => `ssh/${connection}/${stream}`

function update({ state }: Terminal, name: string, fields: Partial<SshSession>): void {
  const session = state.sessions.get(name)
  if (session) state.sessions.set(name, deepFreeze({ ...session, ...fields }))
}

/** Handles deliveries on connections to the ssh port. */
export function serveSsh(
  terminal: Terminal,
  delivery: Extract<Delivery, { readonly handle: Handle }>,
  enter: Enter,
): void {
  const { state, context } = terminal
  const { handle } = delivery
  const name = nameOf(handle)
  if (delivery.type === "cancelled") {
    forget(terminal, name)
    return enter({ type: "terminal/interrupt", run: name })
  }
  if (delivery.type === "upload") {
    for (const item of delivery.items) receive(terminal, name, item as ExecUp | SshEdited, enter)
    return
  }
  const { command, tty, user } = ((delivery.payload as HttpRequest).body ?? {}) as Partial<SshLogin>
  // Anything but an ssh client only gets the server's greeting.
  if (typeof command !== "string")
    return respond(context, state.net, handle, deepFreeze({ status: 400, headers: {}, body: "SSH-2.0-OpenSSH\n" }))
  respond(context, state.net, handle, deepFreeze({ status: 101, headers: {}, body: "" }), "more")
  state.sessions.set(
    name,
    deepFreeze({
      handle,
      tty: tty === true,
      ...(user && { user }),
      pending: [],
      partialLine: "",
      busy: command !== "",
      isLast: command !== "",
    }),
  )
  if (isExamHost(context)) state.shells.set(name, deepFreeze(loginShell(terminal, user ?? "root")))
  if (command === "") prompt(terminal, name)
  else enter({ type: "terminal/line", run: name, line: command, shell: name })
}

function receive(terminal: Terminal, name: string, item: ExecUp | SshEdited, enter: Enter): void {
  const session = terminal.state.sessions.get(name)
  if (!session) return
  if (item.type === "edited") return enter({ ...item, type: "terminal/edited", run: name })
  if (item.type === "stdin" && item.text === interruptKey && session.tty) {
    update(terminal, name, { pending: [], partialLine: "" })
    return session.busy ? enter({ type: "terminal/interrupt", run: name }) : prompt(terminal, name)
  }
  // Input that can hold no further commands stays whole, as in a pipe. Line by line, `cat > FILE` takes quadratic time.
  const isOnlyInput = session.isLast && !session.tty
  const lines = item.type === "eof" ? [null] : isOnlyInput ? [item.text] : linesOf(item.text)
  if (terminal.state.runs.has(name)) return lines.forEach((line) => enter(typedFor(name, line)))
  if (session.pending.length + lines.length > pendingMax) {
    send(terminal, name, { type: "out", text: `more than ${pendingMax} lines of commands at once are not simulated\n` })
    return close(terminal, name, 1)
  }
  update(terminal, name, { pending: [...session.pending, ...lines] })
  if (!session.busy) nextLine(terminal, name, enter)
}

const typedFor = (run: string, text: string | null): TerminalInput =>
  text === null ? { type: "terminal/eof", run } : { type: "terminal/type", run, text }

/** Handles the end of a session's line. */
export function sessionLineEnded(terminal: Terminal, name: string, code: number, enter: Enter): void {
  if (terminal.state.sessions.get(name)?.isLast) return close(terminal, name, code)
  update(terminal, name, { busy: false })
  prompt(terminal, name)
  nextLine(terminal, name, enter)
}

/** Starts the next complete command. The lines after it are its input; those that it does not read come back when it ends. */
function nextLine(terminal: Terminal, name: string, enter: Enter): void {
  const session = terminal.state.sessions.get(name)
  if (!session) return
  let line = session.partialLine
  for (const [i, text] of session.pending.entries()) {
    if (text === null) return close(terminal, name, terminal.state.shells.get(name)?.code ?? 0)
    line += text
    if (isIncomplete(line.replace(/\n$/, ""))) {
      if (session.tty && i === session.pending.length - 1) send(terminal, name, { type: "out", text: "> " })
      continue
    }
    update(terminal, name, { pending: [], partialLine: "", busy: true })
    enter({ type: "terminal/line", run: name, line: line.replace(/(^|;)\s*logout\s*$/, "$1exit"), shell: name })
    const rest = session.pending.slice(i + 1)
    if (terminal.state.runs.has(name)) rest.forEach((each) => enter(typedFor(name, each)))
    else update(terminal, name, { pending: rest })
    return
  }
  update(terminal, name, { pending: [], partialLine: line })
}

function prompt(terminal: Terminal, name: string): void {
  if (!terminal.state.sessions.get(name)?.tty) return
  const { state, context, machine } = terminal
  const shell = state.shells.get(name) ?? machine.shell(context.hostName)
  send(terminal, name, { type: "out", text: loginPrompt(context, shell) })
}

function send({ state, context }: Terminal, name: string, item: SshDown): void {
  const session = state.sessions.get(name)
  if (session) push(context, state.net, session.handle, deepFreeze([item]))
}

function close(terminal: Terminal, name: string, code: number): void {
  const session = terminal.state.sessions.get(name)
  if (!session) return
  send(terminal, name, { type: "exit", code })
  end(terminal.context, terminal.state.net, session.handle)
  forget(terminal, name)
}

function forget({ state }: Terminal, name: string): void {
  state.sessions.delete(name)
  state.shells.delete(name)
}

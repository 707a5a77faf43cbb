// The server's side of ssh. A session runs its lines one after another, each under the session's name.
import { deepFreeze } from "../base/freeze.ts"
import type { ExecUp } from "../net/exec.ts"
import type { HttpRequest } from "../net/http.ts"
import { end, push, respond, type Delivery, type Handle } from "../net/rpc.ts"
import { linesOf } from "../shell/commands/filter.ts"
import { isBegun } from "../shell/index.ts"
import type { TerminalInput } from "../shell/terminal.ts"
import type { Terminal } from "./machine.ts"
import type { SshSession } from "./memory.ts"
import type { SshDown, SshEdited, SshLogin } from "./network/ssh.ts"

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
export function serveSsh(at: Terminal, delivery: Extract<Delivery, { readonly handle: Handle }>, enter: Enter): void {
  const { state, context } = at
  const { handle } = delivery
  const name = nameOf(handle)
  if (delivery.type === "cancelled") {
    forget(at, name)
    return enter({ type: "terminal/interrupt", run: name })
  }
  if (delivery.type === "upload") {
    for (const item of delivery.items) receive(at, name, item as ExecUp | SshEdited, enter)
    return
  }
  const { command, tty } = ((delivery.payload as HttpRequest).body ?? {}) as Partial<SshLogin>
  // Anything but an ssh client only gets the server's greeting.
  if (typeof command !== "string")
    return respond(context, state.net, handle, deepFreeze({ status: 400, headers: {}, body: "SSH-2.0-OpenSSH\n" }))
  respond(context, state.net, handle, deepFreeze({ status: 101, headers: {}, body: "" }), "more")
  state.sessions.set(
    name,
    deepFreeze({ handle, tty: tty === true, pending: [], begun: "", busy: command !== "", isLast: command !== "" }),
  )
  if (command === "") prompt(at, name)
  else enter({ type: "terminal/line", run: name, line: command, shell: name })
}

function receive(at: Terminal, name: string, item: ExecUp | SshEdited, enter: Enter): void {
  const session = at.state.sessions.get(name)
  if (!session) return
  if (item.type === "edited") return enter({ type: "terminal/edited", run: name, text: item.text })
  if (item.type === "stdin" && item.text === interruptKey && session.tty) {
    update(at, name, { pending: [], begun: "" })
    return session.busy ? enter({ type: "terminal/interrupt", run: name }) : prompt(at, name)
  }
  const lines = item.type === "eof" ? [null] : linesOf(item.text)
  if (at.state.runs.has(name)) return lines.forEach((line) => enter(typedFor(name, line)))
  update(at, name, { pending: [...session.pending, ...lines].slice(0, pendingMax) })
  if (!session.busy) nextLine(at, name, enter)
}

const typedFor = (run: string, text: string | null): TerminalInput =>
  text === null ? { type: "terminal/eof", run } : { type: "terminal/type", run, text }

/** Handles the end of a session's line. */
export function sessionLineEnded(at: Terminal, name: string, code: number, enter: Enter): void {
  if (at.state.sessions.get(name)?.isLast) return close(at, name, code)
  update(at, name, { busy: false })
  prompt(at, name)
  nextLine(at, name, enter)
}

/** Starts the next complete command. The lines after it are its input; those that it does not read come back when it ends. */
function nextLine(at: Terminal, name: string, enter: Enter): void {
  const session = at.state.sessions.get(name)
  if (!session) return
  let line = session.begun
  for (const [i, text] of session.pending.entries()) {
    if (text === null) return close(at, name, at.state.shells.get(name)?.code ?? 0)
    line += text
    if (isBegun(line.replace(/\n$/, ""))) {
      if (session.tty) send(at, name, { type: "out", text: "> " })
      continue
    }
    update(at, name, { pending: [], begun: "", busy: true })
    enter({ type: "terminal/line", run: name, line: line.replace(/(^|;)\s*logout\s*$/, "$1exit"), shell: name })
    const rest = session.pending.slice(i + 1)
    if (at.state.runs.has(name)) rest.forEach((each) => enter(typedFor(name, each)))
    else update(at, name, { pending: rest })
    return
  }
  update(at, name, { pending: [], begun: line })
}

function prompt(at: Terminal, name: string): void {
  if (!at.state.sessions.get(name)?.tty) return
  const { hostName } = at.context
  const { directory, variables } = at.state.shells.get(name) ?? at.machine.shell(hostName)
  send(at, name, { type: "out", text: `root@${hostName}:${directory === variables["HOME"] ? "~" : directory}# ` })
}

function send({ state, context }: Terminal, name: string, item: SshDown): void {
  const session = state.sessions.get(name)
  if (session) push(context, state.net, session.handle, deepFreeze([item]))
}

function close(at: Terminal, name: string, code: number): void {
  const session = at.state.sessions.get(name)
  if (!session) return
  send(at, name, { type: "exit", code })
  end(at.context, at.state.net, session.handle)
  forget(at, name)
}

function forget({ state }: Terminal, name: string): void {
  state.sessions.delete(name)
  state.shells.delete(name)
}

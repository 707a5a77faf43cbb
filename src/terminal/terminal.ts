import { isExchange } from "../net/exchange.ts"
import { listen, receive } from "../net/rpc.ts"
import { isBegun, newShell } from "../shell/index.ts"
import type { TerminalInput } from "../shell/terminal.ts"
import type { FlowTimer } from "../sim/flows.ts"
import type { Body, Program } from "../sim/types.ts"
import { answer, disconnect, driverOf, hand, hear, passInterrupt, sendAgain, tell, type Patience } from "./answers.ts"
import { beginTerminal } from "./initial-state.ts"
import { note } from "./calls.ts"
import { compiled, goOn } from "./jobs.ts"
import type { Machine, Terminal } from "./machine.ts"
import type { Calling, Run, TerminalState } from "./memory.ts"
import { hearNetwork } from "./network/answers.ts"
import { sshPort } from "./network/ssh.ts"
import { say, type SessionLineEnded } from "./output.ts"
import { accept } from "./ports.ts"
import { serveSsh, sessionLineEnded } from "./sshd.ts"
import { pasteHints } from "./paste-hint.ts"
import { add, endLine, endProcess, interrupt, shellOf, wakeReaders, type Wake } from "./processes.ts"

/** The limits on running lines and on saved shells. */
const runsMax = 100
const shellsMax = 50
/** The length of the history. */
const enteredMax = 500
/** The limit on unread typed input, in characters. */
const typedMax = 1_000_000

/** The exit code of `timeout`. */
const timedOut = 124

type Line = Extract<TerminalInput, { readonly type: "terminal/line" }>

/** A machine's terminal. It runs lines in shells, and its commands use the network. */
export function terminalOn(machine: Machine): Program {
  const driver = driverOf(machine)
  const terminal: Program<TerminalState> = {
    name: "terminal",
    start: beginTerminal,
    handle: (state, body, context) => handle({ state, context, machine, driver }, body),
  }
  return terminal as Program
}

function handle(at: Terminal, body: Body): void {
  // The first ssh client starts the console, as with socket activation.
  if (body.type === "terminal/sshd") return void listen(at.context, sshPort)
  if (body.type === "ssh/line ended") {
    const { session, code } = body as SessionLineEnded
    return sessionLineEnded(at, session, code, (input) => entered(at, input))
  }
  if (body.type === "process/limit") return endProcess(at, (body as Wake).process, timedOut)
  if (isExchange(body)) {
    const accepted = accept(at, body)
    return accepted && tell(at, accepted.flow, [accepted.connection])
  }
  if (body.type.startsWith("terminal/")) return entered(at, body as TerminalInput | Patience)
  if (body.type === "process/wake") return goOn(at, (body as Wake).process)
  if (body.type === "flow/wake") return answer(at, (body as FlowTimer).flow, null)
  const heard = hearNetwork(at, body)
  if (heard) return answer(at, heard.flow, heard.result)
  const deliveries = receive(at.context, at.state.net, body) ?? []
  // Handle broken connections first, so that a program whose call failed does not reuse the connection.
  for (const delivery of deliveries) if (delivery.type === "broken") disconnect(at.state, delivery.connection)
  for (const delivery of deliveries)
    if ("tag" in delivery) hear(at, delivery.tag as number, delivery)
    else if ("handle" in delivery) serveSsh(at, delivery, (input) => entered(at, input))
}

function entered(at: Terminal, input: TerminalInput | Patience): void {
  switch (input.type) {
    case "terminal/line":
      return enter(at, input)
    case "terminal/interrupt":
      return passInterrupt(at, input.run) ? undefined : interrupt(at, input.run)
    case "terminal/type":
      return typed(at, input.run, input.text)
    case "terminal/eof":
      return typed(at, input.run, null)
    case "terminal/edited":
      return edited(at, input.run, input.text)
    case "terminal/downloaded":
      return downloaded(at, input.run, input.text)
    case "terminal/patience":
      return hand(at, input.flow, [])
    case "terminal/again":
      return sendAgain(at, input.flow)
  }
}

function enter(at: Terminal, { run, line, stdin, shell, by }: Line): void {
  if (at.state.runs.size >= runsMax || at.state.runs.has(run)) {
    at.context.because({ say: "terminal/line", about: { run, line }, read: [] })
    say(at, {
      type: "terminal/out",
      run,
      stream: "stderr",
      text: `bash: fork: Resource temporarily unavailable (${runsMax} commands are running)\n`,
    })
    return endLine(at, { run, exit: 254, by, errors: "too many commands are running" })
  }
  const record: Run = {
    shell,
    typed: stdin === undefined ? [] : [stdin],
    closed: stdin !== undefined || shell === undefined,
    begun: undefined,
    by,
    errors: "",
  }
  at.state.runs.set(run, Object.freeze(record))
  if (shell !== undefined && stdin === undefined && isBegun(line)) return ask(at, run, `${line}\n`)
  begin(at, run, line)
}

/** Prompts with "> " for the rest of an incomplete line. */
function ask(at: Terminal, run: string, begun: string): void {
  const record = at.state.runs.get(run)
  if (record) at.state.runs.set(run, Object.freeze({ ...record, begun }))
  say(at, { type: "terminal/out", run, stream: "stdout", text: "> " })
}

function begin(at: Terminal, run: string, line: string): void {
  at.context.because({ say: "terminal/line", about: { run, line: line.trimEnd() }, read: [] })
  const record = at.state.runs.get(run)
  const hints = pasteHints(line)
  if (record && hints !== "") at.state.runs.set(run, Object.freeze({ ...record, hints }))
  const name = record?.shell
  if (name !== undefined) at.state.entered = Object.freeze([...at.state.entered.slice(1 - enteredMax), line.trimEnd()])
  const own = (name === undefined ? undefined : at.state.shells.get(name)) ?? at.machine.shell(at.context.hostName)
  const script = compiled(line, own.aliases)
  const shell = newShell(own.variables, ["bash"], own.directory, {
    dialect: "bash",
    open: true,
    ...own,
  })
  if (name !== undefined && !at.state.shells.has(name) && at.state.shells.size >= shellsMax)
    at.state.shells.delete(at.state.shells.keys()[0] ?? "")
  const problem = "error" in script ? script.error : undefined
  const number = add(at.state, {
    run,
    parent: 0,
    out: 0,
    from: 0,
    input: undefined,
    hungry: false,
    doing: {
      type: "shell",
      script: "error" in script ? [] : script,
      state: problem === undefined ? shell : { ...shell, code: 2 },
      waits: undefined,
    },
  })
  if (problem !== undefined) say(at, { type: "terminal/out", run, stream: "stderr", text: `${problem}\n` })
  goOn(at, number)
}

/** Handles typed text, or end of input. An incomplete line gets it first. */
function typed(at: Terminal, run: string, text: string | null): void {
  const record = at.state.runs.get(run)
  if (!record || record.closed) return
  if (record.begun !== undefined) return goesOn(at, run, record.begun, text)
  if (record.typed.reduce((sum, each) => sum + (each?.length ?? 1), text?.length ?? 1) > typedMax) return
  at.state.runs.set(run, Object.freeze({ ...record, typed: Object.freeze([...record.typed, text]) }))
  wakeReaders(at, run)
}

function goesOn(at: Terminal, run: string, begun: string, text: string | null): void {
  const line = begun + (text ?? "")
  if (text !== null && line.length <= typedMax && isBegun(line)) return ask(at, run, line)
  const record = at.state.runs.get(run)
  if (record) at.state.runs.set(run, Object.freeze({ ...record, begun: undefined }))
  begin(at, run, line)
}

/** Handles a closed editor by writing the file or resuming kubectl. */
function edited(at: Terminal, run: string, text: string | null): void {
  for (const [number, { run: own, parent, doing }] of at.state.processes.clone().entries()) {
    if (own !== run) continue
    if (doing.type === "edit") {
      const problem =
        text === null
          ? undefined
          : at.machine.files(at.context, shellOf(at.state, parent)?.state.directory ?? "/").write(doing.path, text)
      if (problem !== undefined)
        say(at, { type: "terminal/out", run, stream: "stderr", text: `${doing.path}: ${problem}\n` })
      return endProcess(at, number, problem === undefined ? 0 : 1)
    }
    if (doing.type !== "flow" || !at.state.calls.get(doing.flow)?.editing) continue
    note(at.state, doing.flow, { editing: false })
    return answer(at, doing.flow, text)
  }
}

/** Resumes the command that is waiting for a download, with its text or a failure. */
function downloaded(at: Terminal, run: string, text: string | null): void {
  const isWaiting = ([, { process, downloading }]: readonly [number, Calling]): boolean =>
    downloading === true && at.state.processes.get(process)?.run === run
  const [flow] = [...at.state.calls.entries()].find(isWaiting) ?? []
  if (flow === undefined) return
  note(at.state, flow, { downloading: false })
  answer(at, flow, text ?? { problem: "the page could not download it" })
}

import { instant } from "../base/instant.ts"
import { unreachable } from "../base/assert.ts"
import { deepFreeze } from "../base/freeze.ts"
import type { Json, JsonObject } from "../base/json.ts"
import { plus, seconds } from "../base/time.ts"
import type { ExecUp } from "../net/exec.ts"
import { ownAddress } from "../net/host-network.ts"
import type { HttpResponse } from "../net/http.ts"
import { call, cancel, hangUp, stream, upload, type Delivery } from "../net/rpc.ts"
import { dial } from "../net/sockets.ts"
import { withDescriptors } from "../shell/index.ts"
import { resume, type FlowDriver } from "../sim/flows.ts"
import type { Body } from "../sim/types.ts"
import { isUrl, type Ask, type Request, type Told } from "./asks.ts"
import { isSameEndpoint, note, payloadOf, serverOf, tlsOf } from "./calls.ts"
import { answerFile } from "./files.ts"
import type { Machine, Terminal } from "./machine.ts"
import type { Calling, Process, TerminalState } from "./memory.ts"
import { activateSsh, askNetwork } from "./network/answers.ts"
import type { NetworkAsk } from "./network/asks.ts"
import { say } from "./output.ts"
import { listenOn, reply } from "./ports.ts"
import { sendRpc } from "./rpc.ts"
import { add, change, endProcess, processesMax, shellOf, speak, take, wake } from "./processes.ts"

export type Patience = Body & { readonly type: "terminal/patience" | "terminal/again"; readonly flow: number }

const requestTimeout = seconds(64)
/** client-go retries a response with Retry-After at most ten times. */
const attemptsMax = 11
/**
 * Enough for a manifest of 200 documents, deleting and waiting for a thousand Pods, or a watch of several days. Beyond
 * it the command fails with an error.
 */
const resultsMax = 10_000

/** The flow driver for a machine's network programs. */
export function driverOf(machine: Machine): FlowDriver<Ask | NetworkAsk, TerminalState> {
  const driver: FlowDriver<Ask | NetworkAsk, TerminalState> = {
    bodies: Object.fromEntries(Object.entries(machine.programs).map(([name, { run }]) => [name, run])),
    resultsMax,
    flows: ({ flows }) => flows,
    ask: (state, context, flow, ask) => answerTo({ state, context, machine, driver }, flow, ask),
    done: (state, context, flow, _record, exit) =>
      endProcess({ state, context, machine, driver }, state.calls.get(flow)?.process ?? 0, exit as number),
    spent(state, context, flow) {
      const at: Terminal = { state, context, machine, driver }
      const process = state.calls.get(flow)?.process ?? 0
      speak(at, process, { fd: 2, text: `error: gave up after ${resultsMax} steps\n` })
      endProcess(at, process, 1)
    },
  }
  return driver
}

/** Resumes a program with the result that it is waiting for. */
export const answer = ({ driver, state, context }: Terminal, flow: number, result: unknown): void =>
  resume(driver, state, context, flow, result)

function answerTo(at: Terminal, flow: number, ask: Ask | NetworkAsk): { readonly now: unknown } | "later" {
  const calling = at.state.calls.get(flow)
  switch (ask.type) {
    case "http":
      send(at, flow, ask.request, "call", 1)
      return "later"
    case "watch":
      send(at, flow, ask.request, "stream", 1)
      return "later"
    case "rpc": {
      if (calling?.connection) hangUp(at.context, at.state.net, calling.connection)
      const handle = sendRpc(at.context, at.state.net, ask, flow)
      const watch = ask.streams ? handle : null
      note(at.state, flow, { connection: handle.connection, awaitsRpc: true, watch, told: [], watchOver: false })
      return "later"
    }
    case "next":
      if (!calling || calling.told.length === 0) return listen(at, flow, ask.withinMicros)
      note(at.state, flow, { told: [] })
      return { now: calling.told }
    case "unwatch":
      if (calling?.watch) cancel(at.context, at.state.net, calling.watch)
      note(at.state, flow, { watch: null, told: [], watchOver: false })
      return { now: null }
    case "upload":
      note(at.state, flow, { uploading: ask.text === null, tty: ask.tty === true })
      if (ask.text === null) sendTyped(at, flow)
      else if (calling?.watch)
        upload(at.context, at.state.net, calling.watch, [{ type: "stdin", text: ask.text }, { type: "eof" }])
      return { now: null }
    case "send":
      if (calling?.watch) upload(at.context, at.state.net, calling.watch, deepFreeze([ask.item]))
      return { now: null }
    case "listen":
      return { now: listenOn(at, flow, ask.port) }
    case "reply":
      reply(at, ask.connection, ask.result)
      return { now: null }
    case "activate ssh":
      activateSsh(at.context, ask.address)
      return { now: null }
    case "operation":
      return { now: at.machine.perform?.(at.context, ask.operation, ask.args) ?? null }
    case "input":
      return readInput(at, flow)
    case "exchange":
    case "echo":
    case "question":
      return askNetwork(at, flow, ask)
    case "instant":
      return { now: instant(at.context.epochMicros + at.context.now) }
    default:
      return calling ? answerHere(at, flow, calling, ask) : { now: null }
  }
}

function readInput({ state }: Terminal, flow: number): { readonly now: string | null } | "later" {
  const process = state.calls.get(flow)?.process ?? 0
  const text = take(state, process)
  note(state, flow, { prompting: text === undefined })
  if (text !== undefined) return { now: text }
  change(state, process, { hungry: true })
  return "later"
}

/** Forwards a command's available input. The command is woken when there is more. */
export function sendTyped(at: Terminal, flow: number): void {
  const calling = at.state.calls.get(flow)
  if (calling?.prompting) {
    const input = readInput(at, flow)
    return input === "later" ? undefined : answer(at, flow, input.now)
  }
  if (!calling?.uploading || !calling.watch) return
  const items: ExecUp[] = []
  let text = take(at.state, calling.process)
  for (; typeof text === "string"; text = take(at.state, calling.process)) items.push({ type: "stdin", text })
  if (text === null) items.push({ type: "eof" })
  upload(at.context, at.state.net, calling.watch, Object.freeze(items))
  if (text === null) note(at.state, flow, { uploading: false })
  else change(at.state, calling.process, { hungry: true })
}

/**
 * Forwards Ctrl-C to the remote terminal that a line is connected to. Returns false if there is none, or if the
 * previous Ctrl-C got no response; the line should then be interrupted locally.
 */
export function passInterrupt(at: Terminal, run: string): boolean {
  const [flow, calling] =
    [...at.state.calls.entries()].find(
      ([, { process, tty, uploading, watch }]) =>
        tty && uploading && watch !== null && at.state.processes.get(process)?.run === run,
    ) ?? []
  if (flow === undefined || !calling?.watch || calling.interrupted) return false
  note(at.state, flow, { interrupted: true })
  upload(
    at.context,
    at.state.net,
    calling.watch,
    Object.freeze([Object.freeze({ type: "stdin", text: "\x03" } satisfies ExecUp)]),
  )
  return true
}

/** Handles the requests that the machine serves locally. */
function answerHere(
  at: Terminal,
  flow: number,
  { process: number }: Calling,
  ask: Exclude<
    Ask,
    { readonly type: "http" | "watch" | "next" | "unwatch" | "upload" | "instant" | "send" | "listen" | "reply" }
  >,
): { readonly now: unknown } | "later" {
  const process = at.state.processes.get(number)
  const run = process?.run ?? ""
  switch (ask.type) {
    case "out":
      speak(at, number, { fd: ask.stream === "stdout" ? 1 : 2, text: ask.text })
      return { now: null }
    case "document":
      say(at, {
        type: "terminal/document",
        run,
        index: ask.index,
        status: ask.status as unknown as JsonObject | null,
      })
      return { now: null }
    case "file":
    case "folder":
    case "keep": {
      if (ask.type === "file" && isUrl(ask.path) && canDownload(at, run)) {
        note(at.state, flow, { downloading: true })
        say(at, { type: "terminal/download", run, url: ask.path })
        return "later"
      }
      const shell = shellOf(at.state, process?.parent ?? 0)?.state
      const files = at.machine.files(at.context, shell?.directory ?? "/")
      return { now: answerFile(ask, shell ? withDescriptors(files, shell) : files) }
    }
    case "variable": {
      const variables = process?.doing.type === "flow" ? process.doing.variables : {}
      return { now: (Object.hasOwn(variables, ask.name) ? variables[ask.name] : undefined) ?? null }
    }
    case "recall":
      return { now: (at.context.disk.read(cacheKey(ask.key)) as Json | undefined) ?? null }
    case "remember":
      at.context.disk.write(cacheKey(ask.key), ask.value)
      return { now: null }
    case "edit":
      if (
        process?.doing.type === "flow" &&
        (process.doing.variables["KUBE_EDITOR"] ?? process.doing.variables["EDITOR"])
      )
        speak(at, number, { fd: 2, text: "other editors are not simulated: opening the built-in editor\n" })
      note(at.state, flow, { editing: true })
      say(at, { type: "terminal/edit", run, name: ask.name, text: ask.text })
      return "later"
    case "together":
      return process ? runTogether(at, number, process, ask.commands) : { now: null }
    default:
      return unreachable(ask)
  }
}

/** Runs each command as a child process of the requester, with empty input. */
function runTogether(
  at: Terminal,
  parent: number,
  { run, doing }: Process,
  commands: readonly (readonly string[])[],
): { readonly now: number } | "later" {
  if (doing.type !== "flow") return { now: 1 }
  if (at.state.processes.size + commands.length > processesMax) {
    speak(at, parent, { fd: 2, text: "error: too many commands are running\n" })
    return { now: 1 }
  }
  const name = at.state.flows.running.get(doing.flow)?.name ?? ""
  for (const argv of commands)
    wake(
      at.context,
      add(at.state, {
        run,
        parent,
        out: 0,
        from: 0,
        input: "",
        hungry: false,
        doing: { type: "collect", argv: [name, ...argv], variables: doing.variables, text: "" },
      }),
    )
  return "later"
}

/** kubectl's cache is stored outside the file system, because it is not text and should not be listed. */
const cacheKey = (key: string): string => `kubectl-cache/${key}`

function send(at: Terminal, flow: number, request: Request, how: "call" | "stream", attempts: number): void {
  const { connection: known = "", endpoint } = at.state.calls.get(flow) ?? {}
  const isOpen = known !== "" && isSameEndpoint(endpoint, request.endpoint)
  if (known !== "" && !isOpen) hangUp(at.context, at.state.net, known)
  const [host, port] = serverOf(request.endpoint)
  // Without a kubeconfig, kubectl tries localhost.
  const address = host === "localhost" ? ownAddress(at.context) : host
  const connection = isOpen ? known : dial(at.context, at.state.net, address, port, undefined, tlsOf(request.endpoint))
  const within = request.withinMicros ?? requestTimeout
  const payload = deepFreeze(payloadOf(request))
  const handle = (how === "call" ? call : stream)(at.context, at.state.net, connection, payload, flow, within)
  note(at.state, flow, {
    connection,
    endpoint: request.endpoint,
    request,
    attempts,
    ...(how === "stream" ? { watch: handle, told: [], watchOver: false } : {}),
  })
}

export function sendAgain(at: Terminal, flow: number): void {
  const calling = at.state.calls.get(flow)
  if (calling?.request) send(at, flow, calling.request, calling.watch ? "stream" : "call", calling.attempts + 1)
}

function listen(at: Terminal, flow: number, within: number): { readonly now: Told } | "later" {
  if (at.state.calls.get(flow)?.watchOver !== false) return { now: "over" }
  note(at.state, flow, { listening: true })
  const patience: Patience = { type: "terminal/patience", flow }
  at.context.timer(
    `patience/${flow}`,
    plus(at.context.now, Math.max(1, within) as ReturnType<typeof seconds>),
    patience,
  )
  return "later"
}

/** Resumes a command that is waiting for its watch with these items. */
export function hand(at: Terminal, flow: number, told: Told): void {
  at.context.cancel(`patience/${flow}`)
  note(at.state, flow, { listening: false })
  answer(at, flow, told)
}

/** Delivers stream items to a command, or buffers them until it requests them. */
export function tell(at: Terminal, flow: number, items: readonly unknown[]): void {
  const calling = at.state.calls.get(flow)
  if (calling?.listening) hand(at, flow, items as Told)
  else if (calling) note(at.state, flow, { told: deepFreeze([...calling.told, ...items]) })
}

/** Only a line that a user typed into a shell on the laptop has a page that can download for it. */
function canDownload({ state, context }: Terminal, name: string): boolean {
  const run = state.runs.get(name)
  const isTyped = run?.shell !== undefined && run.by === undefined && !run.closed
  return !context.firstRelease && context.hostName === "laptop" && isTyped && !state.sessions.has(name)
}

export function disconnect(state: TerminalState, connection: string): void {
  for (const [flow, calling] of state.calls.clone().entries())
    if (calling.connection === connection) note(state, flow, { connection: "" })
}

export function hear(at: Terminal, flow: number, delivery: Extract<Delivery, { readonly tag: unknown }>): void {
  const calling = at.state.calls.get(flow)
  if (!calling) return
  if (calling.awaitsRpc && (delivery.type === "response" || delivery.type === "failed")) {
    // The connection is not one that a later HTTP request could use.
    const isOpen = delivery.type === "response" && delivery.more
    if (!isOpen && calling.connection !== "") hangUp(at.context, at.state.net, calling.connection)
    note(at.state, flow, { awaitsRpc: false, ...(isOpen ? {} : { connection: "", watch: null }) })
    return answer(at, flow, delivery.type === "failed" ? { error: delivery.error } : { response: delivery.payload })
  }
  switch (delivery.type) {
    case "response":
      return answered(at, flow, calling, delivery.payload as HttpResponse)
    case "chunk":
      if (calling.interrupted) note(at.state, flow, { interrupted: false })
      return tell(at, flow, delivery.items)
    case "ended":
      return watchEnded(at, flow, calling)
    case "failed":
      if (calling.watch && calling.request === null) return watchEnded(at, flow, calling)
      note(at.state, flow, { request: null, watch: null })
      return answer(at, flow, { error: delivery.error })
    default:
      return unreachable(delivery)
  }
}

function answered(at: Terminal, flow: number, { attempts }: Calling, response: HttpResponse): void {
  const patience = response.headers["retry-after"]
  if (patience !== undefined && attempts < attemptsMax && (response.status === 429 || response.status >= 500)) {
    const again: Patience = { type: "terminal/again", flow }
    at.context.timer(`again/${flow}`, plus(at.context.now, seconds(Number(patience))), again)
    return
  }
  note(at.state, flow, { request: null })
  answer(at, flow, response)
}

function watchEnded(at: Terminal, flow: number, { listening }: Calling): void {
  note(at.state, flow, { watch: null, watchOver: true })
  if (listening) hand(at, flow, "over")
}

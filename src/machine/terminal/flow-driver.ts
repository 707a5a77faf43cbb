import { wake } from "../processes/host.ts"
import { inputMax, takeInput } from "../processes/input.ts"
import { completeCommand, removeProcess, writeCommandOutput } from "../processes/lifecycle.ts"
import { add, commandOf, commandScript, processesWhere, update } from "../processes/table.ts"
import { done } from "../shell/commands/contract.ts"
import { instant } from "../../core/base/instant.ts"
import { unreachable } from "../../core/base/assert.ts"
import { deepFreeze } from "../../core/base/freeze.ts"
import type { Json } from "../../core/base/json.ts"
import { plus, seconds } from "../../core/base/time.ts"
import type { ExecUp } from "../net/exec.ts"
import { resolveHost } from "../net/host-names.ts"
import { ownAddress } from "../net/host-network.ts"
import type { HttpResponse } from "../net/http.ts"
import { call, cancel, hangUp, stream, upload, type Delivery } from "../net/rpc.ts"
import { dial } from "../net/sockets.ts"
import { isStdinPath, newShell, withDescriptors } from "../shell/index.ts"
import { interruptFlow, resume, start, type FlowDriver } from "../../core/sim/flows.ts"
import type { Context } from "../../core/sim/types.ts"
import { isUrl, type Effect, type FileProblem, type Request, type StreamBatch } from "./effects.ts"
import { forgetCall, idle, isSameEndpoint, updateCall, payloadOf, serverOf, tlsOf } from "./calls.ts"
import { performFileEffect } from "./files.ts"
import type { Machine, ProgramArgs, Terminal } from "./machine.ts"
import type { CallState, ProgramState, TerminalState } from "./types.ts"
import { asksForAaaa } from "../net/address-families.ts"
import { directoryIn, standInsMakeCalls } from "../net/directory.ts"
import { activateSsh, startNetworkRequest } from "./network/driver.ts"
import type { NetworkEffect } from "./network/effects.ts"
import { kubectlEditor } from "./editors.ts"
import { environmentOf } from "./environment.ts"
import { emit } from "./output.ts"
import { listenOn, reply } from "./ports.ts"
import { sendRpc } from "./rpc.ts"
import { withListing } from "./listings.ts"
import { isWorkstation, localCopyOf, offlinePath } from "./downloads.ts"

export type CallTimer = { readonly type: "terminal/patience" | "terminal/again"; readonly flow: number }

declare module "../../core/sim/types.ts" {
  interface Messages {
    terminalCalls: CallTimer
  }
}

const requestTimeout = seconds(64)
/** client-go retries a response with Retry-After at most ten times. */
const attemptsMax = 11
/**
 * The maximum number of results that one command's generator flow (see `core/sim/flows.ts`) may store, one for each effect
 * that it yields. This is enough for a manifest of 2,000 documents, deleting and waiting for a thousand Pods, or a watch
 * of several days. Beyond it the command fails with an error.
 */
const resultsMax = 30_000

/**
 * The flow driver for a machine's network programs, such as kubectl and curl. It performs the effects that they yield.
 */
export const driverOf = (
  machine: Machine,
  terminalOf: (state: TerminalState, context: Context) => Terminal,
): FlowDriver<Effect | NetworkEffect, TerminalState> => ({
  bodies: Object.fromEntries(Object.entries(machine.programs).map(([name, { run }]) => [name, run])),
  resultsMax,
  flows: ({ flows }) => flows,
  request: (state, context, flow, request) => perform(terminalOf(state, context), flow, request),
  done(state, context, flow, { name }, result) {
    const [terminal, process] = [terminalOf(state, context), state.calls.get(flow)?.process ?? 0]
    if (typeof result === "number") return completeCommand(terminal.host, process, done(result))
    forgetCall(terminal, flow)
    startProgram(terminal, process, name, result as ProgramArgs)
  },
  onLimitExceeded(state, context, flow) {
    const outcome = done(1, "", `error: gave up after ${resultsMax} steps\n`)
    completeCommand(terminalOf(state, context).host, state.calls.get(flow)?.process ?? 0, outcome)
  },
})

/** Starts a network program as the foreground command of a process. */
export function startProgram(
  { driver, state, context }: Terminal,
  process: number,
  name: string,
  args: ProgramArgs,
): void {
  const flow = state.flows.next
  update(state.processes, process, { activity: { type: "program", state: { flow } satisfies ProgramState } })
  state.calls.set(flow, Object.freeze({ ...idle, process }))
  start(driver, state, context, name, args)
}

/** Resumes a program with the result that it is waiting for. */
export const resumeFlow = ({ driver, state, context }: Terminal, flow: number, result: unknown): void =>
  resume(driver, state, context, flow, result)

/** Interrupts a program that has asked for this signal, and abandons its request. Returns false if it has not asked. */
export function signalFlow(terminal: Terminal, flow: number, signal: string): boolean {
  const { driver, state, context } = terminal
  const { caught, process = 0, requestCount = 0 } = state.calls.get(flow) ?? {}
  if (!caught?.includes(signal)) return false
  forgetCall(terminal, flow)
  state.calls.set(flow, Object.freeze({ ...idle, process, requestCount: requestCount + 1 }))
  interruptFlow(driver, state, context, flow)
  return true
}

function perform(
  terminal: Terminal,
  flow: number,
  request: Effect | NetworkEffect,
): { readonly now: unknown } | "later" {
  const callState = terminal.state.calls.get(flow)
  switch (request.type) {
    case "http":
      send(terminal, flow, request.request, "call", 1)
      return "later"
    case "watch":
      send(terminal, flow, request.request, "stream", 1)
      return "later"
    case "rpc": {
      if (callState?.connection) hangUp(terminal.context, terminal.state.net, callState.connection)
      const handle = sendRpc(terminal.context, terminal.state.net, request, flow)
      const watch = request.streams ? handle : null
      updateCall(terminal.state, flow, {
        connection: handle.connection,
        awaitsRpc: true,
        watch,
        unreadItems: [],
        watchOver: false,
      })
      return "later"
    }
    case "next":
      if (!callState || callState.unreadItems.length === 0) return waitForItems(terminal, flow, request.withinMicros)
      updateCall(terminal.state, flow, { unreadItems: [] })
      return { now: callState.unreadItems }
    case "unwatch":
      if (callState?.watch) cancel(terminal.context, terminal.state.net, callState.watch)
      updateCall(terminal.state, flow, { watch: null, unreadItems: [], watchOver: false })
      return { now: null }
    case "upload":
      updateCall(terminal.state, flow, { uploading: request.text === null, tty: request.tty === true })
      if (request.text === null) sendTyped(terminal, flow)
      else if (callState?.watch)
        upload(terminal.context, terminal.state.net, callState.watch, [
          { type: "stdin", text: request.text },
          { type: "eof" },
        ])
      return { now: null }
    case "send":
      if (callState?.watch) upload(terminal.context, terminal.state.net, callState.watch, deepFreeze([request.item]))
      return { now: null }
    case "listen":
      return { now: listenOn(terminal, flow, request) }
    case "reply":
      reply(terminal, request.connection, request.result)
      return { now: null }
    case "catch":
      updateCall(terminal.state, flow, { caught: deepFreeze(request.signals) })
      return { now: null }
    case "activate ssh":
      activateSsh(terminal.context, request.address)
      return { now: null }
    case "asks for AAAA":
      return { now: asksForAaaa(terminal.context) }
    case "directory":
      return { now: standInsMakeCalls(terminal.context) ? directoryIn(terminal.context.fabric) : null }
    case "has musl":
      return { now: false }
    case "operation":
      return { now: terminal.machine.perform?.(terminal.context, request.operation, request.args) ?? null }
    case "environment":
      return { now: environmentOf(terminal, callState?.process ?? 0) }
    case "input":
      return readInput(terminal, flow)
    case "exchange":
    case "datagram":
    case "echo":
    case "question":
    case "local":
      return startNetworkRequest(terminal, flow, request)
    case "instant":
      return { now: instant(terminal.context.epochMicros + terminal.context.now) }
    default:
      return callState ? performLocally(terminal, flow, callState, request) : { now: null }
  }
}

function readInput({ state, host }: Terminal, flow: number): { readonly now: string | null } | "later" {
  const text = takeInput(host, state.calls.get(flow)?.process ?? 0)
  updateCall(state, flow, { prompting: text === undefined })
  return text === undefined ? "later" : { now: text }
}

/** Reads standard input to its end, for a program that opens /dev/stdin. */
function readInputFile({ state, host }: Terminal, flow: number): { readonly now: string | FileProblem } | "later" {
  const { process = 0, inputFile = "" } = state.calls.get(flow) ?? {}
  let all = inputFile
  let text = takeInput(host, process)
  for (; typeof text === "string" && all.length <= inputMax; text = takeInput(host, process)) all += text
  const isTooLong = all.length > inputMax
  const isWaiting = text === undefined && !isTooLong
  updateCall(state, flow, { inputFile: isWaiting ? all : undefined })
  return isWaiting ? "later" : { now: isTooLong ? { problem: "file too large" } : all }
}

/**
 * Passes the available standard input to a command that waits on an "input" effect (`prompting`), or forwards it on the
 * command's stream after an "upload" effect (`uploading`). The command is woken when more input arrives.
 */
export function sendTyped(terminal: Terminal, flow: number): void {
  const callState = terminal.state.calls.get(flow)
  if (callState?.prompting || callState?.inputFile !== undefined) {
    const input = callState.prompting ? readInput(terminal, flow) : readInputFile(terminal, flow)
    return input === "later" ? undefined : resumeFlow(terminal, flow, input.now)
  }
  if (!callState?.uploading || !callState.watch) return
  const items: ExecUp[] = []
  let text = takeInput(terminal.host, callState.process)
  for (; typeof text === "string"; text = takeInput(terminal.host, callState.process))
    items.push({ type: "stdin", text })
  if (text === null) items.push({ type: "eof" })
  upload(terminal.context, terminal.state.net, callState.watch, Object.freeze(items))
  if (text === null) updateCall(terminal.state, flow, { uploading: false })
}

/**
 * Forwards Ctrl-C to the remote terminal that a command line (`run`) is connected to, as with `kubectl exec -it`.
 * Returns false if there is none, or if the previous Ctrl-C got no response; the line should then be interrupted
 * locally.
 */
export function passInterrupt(terminal: Terminal, run: string): boolean {
  const [flow, callState] =
    [...terminal.state.calls.entries()].find(
      ([, { process, tty, uploading, watch }]) =>
        tty && uploading && watch !== null && terminal.state.processes.active.get(process)?.session === run,
    ) ?? []
  if (flow === undefined || !callState?.watch || callState.interrupted) return false
  updateCall(terminal.state, flow, { interrupted: true })
  upload(
    terminal.context,
    terminal.state.net,
    callState.watch,
    Object.freeze([Object.freeze({ type: "stdin", text: "\x03" } satisfies ExecUp)]),
  )
  return true
}

/** Performs the effects that need no network, such as output, files, variables and the editor. */
function performLocally(
  terminal: Terminal,
  flow: number,
  { process: number }: CallState,
  request: Exclude<
    Effect,
    {
      readonly type:
        | "http"
        | "watch"
        | "next"
        | "unwatch"
        | "upload"
        | "instant"
        | "send"
        | "listen"
        | "reply"
        | "catch"
    }
  >,
): { readonly now: unknown } | "later" {
  const { session: run = "", shell } = terminal.state.processes.active.get(number) ?? {}
  const variables = commandOf(terminal.state.processes, number)?.variables ?? {}
  switch (request.type) {
    case "out":
      writeCommandOutput(terminal.host, number, { fd: request.stream === "stdout" ? 1 : 2, text: request.text })
      return { now: null }
    case "listed":
      if (terminal.state.runs.get(run)?.by === undefined)
        terminal.state.listings = withListing(terminal.state.listings ?? [], {
          ...request.listing,
          at: terminal.context.now,
        })
      return { now: null }
    case "document":
      emit(terminal, {
        type: "terminal/document",
        run,
        index: request.index,
        status: request.status,
      })
      return { now: null }
    case "file":
    case "folder":
    case "keep": {
      if (request.type === "file" && isStdinPath(request.path)) return readInputFile(terminal, flow)
      const copy =
        request.type === "file" &&
        isUrl(request.path) &&
        (localCopyOf(request.path, terminal.host.files("/"), terminal.context) ??
          terminal.machine.standInAt?.(request.path))
      if (copy) {
        writeCommandOutput(terminal.host, number, { fd: 2, text: copy.notice })
        return { now: copy.text }
      }
      if (request.type === "file" && isUrl(request.path) && canDownload(terminal, run)) {
        updateCall(terminal.state, flow, { downloading: true })
        emit(terminal, { type: "terminal/download", run, url: request.path })
        return "later"
      }
      const files = terminal.machine.files(terminal.context, shell?.directory ?? "/", shell)
      return { now: performFileEffect(request, shell ? withDescriptors(files, shell) : files) }
    }
    case "executable":
      return { now: terminal.host.files(shell?.directory ?? "/").permissions?.allows(request.path, "execute") ?? null }
    case "variable":
      return { now: (Object.hasOwn(variables, request.name) ? variables[request.name] : undefined) ?? null }
    case "recall":
      return { now: (terminal.context.disk.read(cacheKey(request.key)) as Json | undefined) ?? null }
    case "remember":
      terminal.context.disk.write(cacheKey(request.key), request.value)
      return { now: null }
    case "edit": {
      const { name, text, isOpen } = request
      const editor =
        request.editor ?? kubectlEditor({ env: variables, files: terminal.host.files(shell?.directory ?? "/") })
      if (!request.editor && !editor.program)
        writeCommandOutput(terminal.host, number, {
          fd: 2,
          text: "editors other than vi, vim and nano are not simulated: opening the built-in editor\n",
        })
      updateCall(terminal.state, flow, { editing: true })
      if (!isOpen) emit(terminal, { type: "terminal/edit", run, name, text, editor })
      return "later"
    }
    case "together":
      return runTogether(terminal, number, flow, request.commands)
    default:
      return unreachable(request)
  }
}

/**
 * Runs the requesting program once for each argument list in `commands`, concurrently. Each is a child process of
 * `parent`, with empty input.
 */
function runTogether(
  { state, host }: Terminal,
  parent: number,
  flow: number,
  commands: readonly (readonly string[])[],
): { readonly now: number } | "later" {
  const [process, command] = [state.processes.active.get(parent), commandOf(state.processes, parent)]
  const refusal = host.whyCannotFork(commands.length, false)
  if (!process || !command || refusal !== undefined) {
    writeCommandOutput(host, parent, { fd: 2, text: refusal ?? "" })
    return { now: 1 }
  }
  const name = state.flows.running.get(flow)?.name ?? ""
  const { session, jobOwner } = process
  const shell = newShell(command.variables, ["bash"], process.shell.directory, { dialect: "bash" })
  const stdin = { chunks: [], open: false }
  for (const argv of commands)
    wake(
      host,
      add(state.processes, {
        parent,
        session,
        jobOwner,
        script: commandScript([name, ...argv]),
        shell,
        stdin,
        execsLast: true,
      }),
    )
  return "later"
}

/** Handles the exit of one of a program's concurrent children. The first failure terminates the others. */
export function onChildExit(terminal: Terminal, id: number, flow: number, code: number): void {
  const others = processesWhere(terminal.state.processes, ({ parent, background }) => parent === id && !background)
  if (code === 0 && others.length > 0) return
  for (const [other] of others) removeProcess(terminal.host, other)
  resumeFlow(terminal, flow, code)
}

/** kubectl's cache is stored outside the file system, because it is not text and should not be listed. */
const cacheKey = (key: string): string => `kubectl-cache/${key}`

function send(terminal: Terminal, flow: number, request: Request, how: "call" | "stream", attempts: number): void {
  const { connection: known = "", endpoint } = terminal.state.calls.get(flow) ?? {}
  const isOpen = known !== "" && isSameEndpoint(endpoint, request.endpoint)
  if (known !== "" && !isOpen) hangUp(terminal.context, terminal.state.net, known)
  const [host, port] = serverOf(request.endpoint)
  // "localhost" means this machine. kubectl tries it when there is no kubeconfig.
  const address = host === "localhost" ? ownAddress(terminal.context) : resolveHost(terminal.context, host)
  const tls = { ...(host !== "localhost" && host !== address && { serverName: host }), ...tlsOf(request.endpoint) }
  const connection = isOpen ? known : dial(terminal.context, terminal.state.net, address, port, undefined, tls)
  const within = request.withinMicros ?? requestTimeout
  const payload = deepFreeze(payloadOf(request))
  const handle = (how === "call" ? call : stream)(
    terminal.context,
    terminal.state.net,
    connection,
    payload,
    flow,
    within,
  )
  updateCall(terminal.state, flow, {
    connection,
    endpoint: request.endpoint,
    request,
    attempts,
    ...(how === "stream" ? { watch: handle, unreadItems: [], watchOver: false } : {}),
  })
}

export function sendAgain(terminal: Terminal, flow: number): void {
  const callState = terminal.state.calls.get(flow)
  if (callState?.request)
    send(terminal, flow, callState.request, callState.watch ? "stream" : "call", callState.attempts + 1)
}

function waitForItems(terminal: Terminal, flow: number, within: number): { readonly now: StreamBatch } | "later" {
  if (terminal.state.calls.get(flow)?.watchOver !== false) return { now: "over" }
  updateCall(terminal.state, flow, { listening: true })
  const delay: CallTimer = { type: "terminal/patience", flow }
  terminal.context.timer(
    `patience/${flow}`,
    plus(terminal.context.now, Math.max(1, within) as ReturnType<typeof seconds>),
    delay,
  )
  return "later"
}

/** Resumes a command that is waiting for its watch with these items. */
export function resumeWithItems(terminal: Terminal, flow: number, items: StreamBatch): void {
  terminal.context.cancel(`patience/${flow}`)
  updateCall(terminal.state, flow, { listening: false })
  resumeFlow(terminal, flow, items)
}

/** Delivers stream items to a command, or buffers them until it requests them. */
export function deliverItems(terminal: Terminal, flow: number, items: readonly unknown[]): void {
  const callState = terminal.state.calls.get(flow)
  if (callState?.listening) resumeWithItems(terminal, flow, items)
  else if (callState)
    updateCall(terminal.state, flow, { unreadItems: deepFreeze([...callState.unreadItems, ...items]) })
}

/**
 * Whether the browser page can download a URL for this command line. That needs a line that a user entered in a shell
 * on the laptop or a workstation, not over ssh and not with its input already supplied.
 */
function canDownload({ state, context }: Terminal, name: string): boolean {
  const run = state.runs.get(name)
  const isTyped = run?.shell !== undefined && run.by === undefined && !run.closed
  return (
    (context.hostName === "laptop" || isWorkstation(context)) &&
    context.disk.read(offlinePath) === undefined &&
    isTyped &&
    !state.sessions.has(name)
  )
}

export function disconnect(state: TerminalState, connection: string): void {
  for (const [flow, callState] of state.calls.clone().entries())
    if (callState.connection === connection) updateCall(state, flow, { connection: "" })
}

export function onReply(
  terminal: Terminal,
  flow: number,
  delivery: Extract<Delivery, { readonly tag: unknown }>,
): void {
  const callState = terminal.state.calls.get(flow)
  if (!callState) return
  if (callState.awaitsRpc && (delivery.type === "response" || delivery.type === "failed")) {
    // Close an RPC's connection unless more responses follow, because a later HTTP request could not reuse it.
    const isOpen = delivery.type === "response" && delivery.more
    if (!isOpen && callState.connection !== "") hangUp(terminal.context, terminal.state.net, callState.connection)
    updateCall(terminal.state, flow, { awaitsRpc: false, ...(isOpen ? {} : { connection: "", watch: null }) })
    return resumeFlow(
      terminal,
      flow,
      delivery.type === "failed" ? { error: delivery.error } : { response: delivery.payload },
    )
  }
  switch (delivery.type) {
    case "response":
      return onResponse(terminal, flow, callState, delivery.payload as HttpResponse)
    case "chunk":
      if (callState.interrupted) updateCall(terminal.state, flow, { interrupted: false })
      return deliverItems(terminal, flow, delivery.items)
    case "ended":
      return watchEnded(terminal, flow, callState)
    case "failed":
      if (callState.watch && callState.request === null) return watchEnded(terminal, flow, callState)
      updateCall(terminal.state, flow, { request: null, watch: null })
      return resumeFlow(terminal, flow, { error: delivery.error })
    default:
      return unreachable(delivery)
  }
}

function onResponse(terminal: Terminal, flow: number, { attempts }: CallState, response: HttpResponse): void {
  const delay = response.headers["retry-after"]
  if (delay !== undefined && attempts < attemptsMax && (response.status === 429 || response.status >= 500)) {
    const again: CallTimer = { type: "terminal/again", flow }
    terminal.context.timer(`again/${flow}`, plus(terminal.context.now, seconds(Number(delay))), again)
    return
  }
  updateCall(terminal.state, flow, { request: null })
  resumeFlow(terminal, flow, response)
}

function watchEnded(terminal: Terminal, flow: number, { listening }: CallState): void {
  updateCall(terminal.state, flow, { watch: null, watchOver: true })
  if (listening) resumeWithItems(terminal, flow, "over")
}

// Connects a handler to the process that runs it.
import type { Directory, DirectoryEntry } from "../../../../core/api/calls/directory.ts"
import { deepFreeze } from "../../../../core/base/freeze.ts"
import { Table } from "../../../../core/base/table.ts"
import type { Micros } from "../../../../core/base/time.ts"
import { replyToDatagram, isDatagram, isTextPayload, type Datagram } from "../../../net/datagram.ts"
import { addToDirectory, directoryIn } from "../../../net/directory.ts"
import { sourcePortOf } from "../../../net/host-network.ts"
import { tapOf, type ProxyDecision } from "../../../net/packet-tap.ts"
import type { Body, Context } from "../../../../core/sim/types.ts"
import type { FileSystem } from "../../files/filesystem.ts"
import { absolute } from "../../../shell/state.ts"
import { withWorkingDirectory } from "../../../shell/working-directory.ts"
import { delayOf, otherProtocol, type Call, type Lookup } from "../calls.ts"
import {
  asWorker,
  respondToRequest,
  exitWith,
  filesOf,
  bindPort,
  lockFile,
  loopbackMark,
  refuseRequest,
  portBinding,
  writeOutput,
  type Outcome,
  type ProcessConfig,
} from "../contract.ts"
import { beginRequest, onRequestEvent, requesterOf, type Request } from "../requests.ts"
import type { ContainerProcesses } from "../process-table.ts"
import {
  clientOf,
  http,
  killedBySigterm,
  loopback,
  portOf,
  type Handler,
  type Incoming,
  type IncomingHttp,
  type Server,
} from "./handler.ts"
import type { WorkerAccount } from "../../security.ts"
import { containerClock } from "../../impairments.ts"
import { finishAt } from "../../resources/cpu.ts"
import { compute, hold } from "../usage.ts"

export interface HandlerState {
  started: boolean
  memory: unknown
  ports: readonly number[]
  /** Those of them that refuse connections from outside the Pod. */
  loopbackPorts?: readonly number[]
  /** The account that it has switched to. */
  account?: WorkerAccount
  /** When the work that it has queued is done. */
  busyUntil?: Micros
  /** Calls in flight. They take their numbers from the runs, which use the same network code. */
  readonly calls: Table<number, { readonly tag: unknown; readonly request: Request }>
}

export const newHandlerState = (): HandlerState => ({
  started: false,
  memory: undefined,
  ports: Object.freeze([]),
  calls: new Table(),
})

interface Host {
  readonly config: ProcessConfig
  readonly processes: ContainerProcesses
  readonly startedAt: Micros
  readonly handling: HandlerState
}

interface HandlerTimer {
  readonly type: "server/timer"
  readonly tag: unknown
}

declare module "../../../../core/sim/types.ts" {
  interface Messages {
    serverProcess: HandlerTimer
  }
}

/** More calls at once are refused, as when nginx runs out of connections. This also ends a proxy loop. */
const callsMax = 512

/** Linux's range of ephemeral ports. */
const ephemeral = { first: 32_768, count: 28_232 }

/** A server for the duration of one event. */
export class ServerProcess implements Server<unknown, unknown> {
  readonly #handler: Handler<unknown, unknown>
  readonly #host: Host
  readonly #context: Context
  readonly respond: (request: Incoming, result: Outcome["result"]) => void
  #files: FileSystem | undefined

  constructor(handler: Handler<unknown, unknown>, host: Host, context: Context, respond: ServerProcess["respond"]) {
    this.#handler = handler
    this.#host = host
    this.#context = context
    this.respond = respond
  }

  /** Passes an event to the handler; false if it is not for the handler. */
  hear(body: Body): boolean {
    const handler = this.#handler
    const { handling } = this.#host
    if (body.type === "server/start") {
      handling.started = true
      handler.start(this)
    } else if (body.type.startsWith("signal/") && !handling.started) this.exit(killedBySigterm)
    else if (body.type === "signal/term") handler.terminate(this)
    else if (body.type === "signal/hup") handler.reload?.(this)
    else if (body.type === "server/timer") handler.timer?.(this, body.tag)
    else if (isDatagram(body) && body.passage) this.#onDatagram(body)
    else {
      const number = requesterOf(body) ?? 0
      const call = handling.calls.get(number)
      if (!call) return false
      this.#advance(number, call.tag, onRequestEvent(this.#context, this.config, number, call.request, body))
    }
    return true
  }

  /** Handles a connection to one of the server's ports. */
  accept(request: Incoming): void {
    const handler = this.#handler
    const isLocalOnly = this.#host.handling.loopbackPorts?.includes(portOf(request))
    if (isLocalOnly && this.clientOf(request) !== loopback) return this.refuse(request)
    if (handler.accepts?.(this, request) === false) return this.refuse(request)
    if (request.type === "container/get") {
      if (handler.http) return handler.http(this, request)
      return this.respond(
        request,
        http(otherProtocol, `Orrery: this server speaks ${handler.protocol}; HTTP is not simulated\n`),
      )
    }
    if (request.type === "container/request") {
      if (handler.protocol === request.protocol || handler.protocol === "any") return handler.request?.(this, request)
      if (request.protocol === "text" && !handler.http)
        return this.respond(request, { type: "said", text: `Orrery: ${handler.protocol} over nc is not simulated\n` })
      return this.respond(request, http(400, ""))
    }
    if (request.type === "container/connect" && request.serverName !== undefined && handler.handshake) {
      const tls = handler.handshake(this, portOf(request), request.serverName)
      return respondToRequest(this.#context, request, { type: "connected", tls })
    }
    const health = handler.health?.(this) ?? "unimplemented"
    respondToRequest(this.#context, request, { type: request.type === "container/health" ? health : "connected" })
  }

  get config(): ProcessConfig {
    return this.#host.config
  }

  get files(): FileSystem {
    const { account } = this.#host.handling
    return (this.#files ??= account
      ? this.filesAs(account)
      : withWorkingDirectory(filesOf(this.#context, this.config), this.config.directory))
  }

  switchUser(account: WorkerAccount): void {
    this.#host.handling.account = Object.freeze(account)
    this.#files = undefined
  }

  lock(path: string): boolean {
    return lockFile(this.#context, this.config, absolute(this.config.directory, path))
  }

  filesAs(account: WorkerAccount): FileSystem {
    return withWorkingDirectory(filesOf(this.#context, asWorker(this.config, account)), this.config.directory)
  }

  get now(): Micros {
    return this.#context.now
  }

  get uptimeMicros(): number {
    return this.now - this.#host.startedAt
  }

  get clock(): number {
    return containerClock(this.#context, this.config.container)
  }

  get memory(): unknown {
    return this.#host.handling.memory
  }

  set memory(value: unknown) {
    if (value !== this.memory) this.#context.changed()
    this.tally(value)
  }

  tally(memory: unknown): void {
    this.#host.handling.memory = deepFreeze(memory)
  }

  writeLogFile(path: string, text: string): string | undefined {
    return this.#context.bookkeeping(() => this.files.write(path, text))
  }

  log(text: string): void {
    writeOutput(this.#context, this.config, text)
  }

  reportRoute(decision: ProxyDecision): void {
    tapOf(this.#context)?.proxied(this.#context, decision)
  }

  exit(code: number, text = ""): void {
    this.log(text)
    exitWith(this.#context, this.config, code)
  }

  listen(ports: readonly number[], isLoopbackOnly = false): number | undefined {
    const { handling } = this.#host
    for (const port of ports) {
      if (!handling.ports.includes(port)) {
        if (!bindPort(this.#context, this.config, port)) return port
        handling.ports = Object.freeze([...handling.ports, port])
      }
      const { loopbackPorts = [] } = handling
      if (isLoopbackOnly === loopbackPorts.includes(port)) continue
      const mark = loopbackMark(portBinding(this.config.address, port))
      if (isLoopbackOnly) this.#context.bind(mark)
      else this.#context.unbind(mark)
      handling.loopbackPorts = Object.freeze(
        isLoopbackOnly ? [...loopbackPorts, port] : loopbackPorts.filter((each) => each !== port),
      )
    }
    return undefined
  }

  listenUdp(port: number): boolean {
    return this.#context.bind(`udp/${this.config.address}:${port}`)
  }

  #onDatagram(datagram: Datagram): void {
    const { payload, port, passage, flow } = datagram
    if (!isTextPayload(payload)) return
    const client = `${passage?.client}:${sourcePortOf(flow)}`
    const text = this.#handler.datagram?.(this, { port, text: payload.text, client })
    if (text !== undefined) replyToDatagram(this.#context, datagram, Object.freeze({ id: payload.id, text }))
  }

  refuse(request: Incoming): void {
    refuseRequest(this.#context, request)
  }

  draw(below: number): number {
    return this.#context.draw("server", below)
  }

  hold(bytes: number): void {
    this.#context.changed()
    hold(this.#context, this.config, bytes)
  }

  work(cpuMicros: number): number {
    const { handling } = this.#host
    handling.busyUntil = finishAt(this.#context, this.config, handling.busyUntil ?? this.now, cpuMicros)
    return handling.busyUntil - this.now
  }

  charge(cpuMicros: number): void {
    compute(this.#context, this.config, cpuMicros)
  }

  input(text: string): void {
    this.#handler.input?.(this, text)
  }

  call(call: Call | Lookup, tag: unknown): void {
    if (this.#host.handling.calls.size >= callsMax)
      return this.#handler.called?.(this, tag, { type: "failed", address: call.host, why: "refused" })
    const number = this.#host.processes.next++
    this.#advance(number, tag, beginRequest(this.#context, this.config, number, call))
  }

  after(name: string, micros: number, tag: unknown): void {
    const timer: HandlerTimer = deepFreeze({ type: "server/timer", tag })
    this.#context.timer(`server/${name}`, (this.now + delayOf(micros)) as Micros, timer)
  }

  inBackground(name: string, micros: number, tag: unknown): void {
    const timer: HandlerTimer = deepFreeze({ type: "server/timer", tag })
    this.#context.backgroundTimer(`server/${name}`, (this.now + delayOf(micros)) as Micros, timer)
  }

  get directory(): Directory {
    return directoryIn(this.#context.fabric)
  }

  addToDirectory(entry: DirectoryEntry): void {
    addToDirectory(this.#context, entry)
  }

  isProbe(request: IncomingHttp): boolean {
    if (/^kube-(probe|lifecycle)/.test(request.agent)) return true
    const { execs } = this.#host.processes
    return this.clientOf(request) === loopback && execs.values().some(({ caller }) => caller.isProbeOrHook)
  }

  clientOf(request: Incoming): string {
    return clientOf(request, this.config.address)
  }

  clientPortOf({ passage }: Incoming): number {
    return ephemeral.first + ((passage?.flow ?? this.now) % ephemeral.count)
  }

  #advance(number: number, tag: unknown, next: ReturnType<typeof onRequestEvent>): void {
    const { calls } = this.#host.handling
    if (!("code" in next)) return calls.set(number, deepFreeze({ tag, request: next }))
    calls.delete(number)
    if (next.called) this.#handler.called?.(this, tag, next.called)
  }
}

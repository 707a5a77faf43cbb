import { apiServer } from "../../kubernetes/apiserver/apiserver.ts"
import { securePort } from "../../kubernetes/apiserver/config.ts"
import type { AuditEntry } from "../../kubernetes/apiserver/audit.ts"
import type { ApiObject, WatchEvent } from "../../core/api/meta.ts"
import type { Json } from "../../core/base/json.ts"
import { Table } from "../../core/base/table.ts"
import { deepFreeze } from "../../core/base/freeze.ts"
import { millis, seconds, type Micros } from "../../core/base/time.ts"
import { fabric } from "../../machine/net/fabric.ts"
import type { HttpRequest, HttpResponse } from "../../machine/net/http.ts"
import { call, cancel, receive, stream, type Handle } from "../../machine/net/rpc.ts"
import { dial, noSockets, type Sockets } from "../../machine/net/sockets.ts"
import type { Observer, Setup } from "../../core/sim/kernel-api.ts"
import { actorId, type Context, type HostId, type HostSpec, type Program } from "../../core/sim/types.ts"
import { World, type WorldCheckpoint } from "../../core/sim/world.ts"
import { etcd } from "../../kubernetes/etcd/etcd.ts"

/** The state of a test client that sends scripted requests and records the responses. */
interface ScriptedState {
  readonly net: Sockets
  readonly server: string
  readonly received: Table<number, Received>
  readonly handles: Table<number, Handle>
  connection: string
}

export interface Received {
  readonly at: Micros
  readonly n: number
  readonly what: "response" | "events" | "ended" | "failed"
  readonly value: unknown
}

type ClientCommand =
  | { readonly type: "request"; readonly n: number; readonly request: HttpRequest; readonly watch: boolean }
  | { readonly type: "cancel"; readonly n: number }

declare module "../../core/sim/types.ts" {
  interface Messages {
    testApiClient: ClientCommand
  }
}

const client: Program<ScriptedState> = {
  name: "client",
  start: (_, config) => ({
    net: noSockets(),
    server: (config as { readonly server?: string }).server ?? "10.0.0.10",
    received: new Table(),
    handles: new Table(),
    connection: "",
  }),
  handle(state, body, context) {
    for (const delivery of receive(context, state.net, body) ?? []) {
      const record = (n: unknown, what: Received["what"], value: unknown): void =>
        state.received.set(state.received.size, deepFreeze({ at: context.now, n: n as number, what, value }))
      if (delivery.type === "response") record(delivery.tag, "response", delivery.payload)
      else if (delivery.type === "chunk") record(delivery.tag, "events", delivery.items)
      else if (delivery.type === "ended") record(delivery.tag, "ended", null)
      else if (delivery.type === "failed") record(delivery.tag, "failed", delivery.error)
      else if (delivery.type === "broken" && state.connection === delivery.connection) state.connection = ""
    }
    handleCommand(state, context, body as ClientCommand)
  },
}

export const scriptedClient: Program = client

/** The input that makes the scripted client send a request. */
export function requestOf(
  n: number,
  method: HttpRequest["method"],
  path: string,
  body?: Json,
  type = method !== "PATCH"
    ? "application/json"
    : Array.isArray(body)
      ? "application/json-patch+json"
      : "application/strategic-merge-patch+json",
): ClientCommand {
  const request: HttpRequest = {
    method,
    path,
    headers: { "content-type": type },
    user: admin,
    ...(body === undefined ? {} : { body }),
  }
  return deepFreeze({ type: "request", n, request, watch: false })
}

/** The responses that the client on that host received, oldest first. */
export function responsesOf(world: World, host: HostId): readonly HttpResponse[] {
  const state = world.kernels[0]?.hosts[host - 1]?.actors[1]?.state as ScriptedState | undefined
  return (state?.received?.values() ?? [])
    .filter(({ what }) => what === "response")
    .map(({ value }) => value as HttpResponse)
}

function handleCommand(state: ScriptedState, context: Context, command: ClientCommand): void {
  if (command.type === "cancel") {
    const handle = state.handles.get(command.n)
    if (handle) cancel(context, state.net, handle)
  }
  if (command.type !== "request") return
  if (state.connection === "") state.connection = dial(context, state.net, state.server, securePort)
  const send = command.watch ? stream : call
  state.handles.set(command.n, send(context, state.net, state.connection, command.request, command.n, seconds(60)))
}

const serverHost = 1 as HostId
const clientHost = 2 as HostId

export interface ApiWorldOptions {
  readonly seed?: number
  readonly config?: Json
  readonly observer?: Observer
  readonly program?: Program
  readonly strict?: boolean
  /** Other programs to run on the API server's host. */
  readonly beside?: readonly (readonly [program: Program, config: Json])[]
  /** Whether to run until the server has created its namespaces. */
  readonly booted?: boolean
}

export const admin = Object.freeze({
  name: "kubernetes-admin",
  groups: Object.freeze(["system:masters", "system:authenticated"]),
})

/** A control plane of etcd and an API server, and a client on another host in the same rack. */
export class ApiWorld {
  readonly world: World
  readonly #setup: Setup
  #requestCount = 0

  constructor({
    seed = 1,
    config = {},
    observer,
    program = apiServer,
    strict = true,
    beside: sidecars = [],
    booted = true,
  }: ApiWorldOptions = {}) {
    const host = (name: string, address: string, ...programs: [string, Json][]): HostSpec => ({
      name,
      facts: { address, zone: "zone-a" },
      units: programs.map(([unit, settings]) => ({
        name: unit,
        program: unit,
        config: settings,
        restartMicros: millis(500),
      })),
      fsyncMicros: millis(1),
      startMicros: 0 as Micros,
      bootMicros: millis(800),
    })
    this.#setup = {
      seed,
      epochMicros: 1_767_268_800_000_000,
      hosts: [
        host(
          "control-plane",
          "10.0.0.10",
          ["etcd", {}],
          ["kube-apiserver", config],
          ...sidecars.map(([{ name }, settings]): [string, Json] => [name, settings]),
        ),
        host("other", "10.0.0.2", ["client", {}]),
      ],
      programs: {
        etcd,
        "kube-apiserver": program,
        client,
        ...Object.fromEntries(sidecars.map(([each]) => [each.name, each])),
      },
      fabric: fabric(),
      strict,
    }
    this.world = new World(this.#setup, observer ? { observer } : {})
    if (booted) this.run(3)
  }

  /** An independent copy of the simulation, resumed from a checkpoint. */
  fork(from: WorldCheckpoint, observer?: Observer): World {
    return new World(this.#setup, { from, ...(observer ? { observer } : {}) })
  }

  /** Makes the client send a request. Returns the number under which its responses are recorded. */
  send(
    method: HttpRequest["method"],
    path: string,
    body?: unknown,
    options: {
      readonly type?: string
      readonly at?: Micros
      readonly user?: HttpRequest["user"]
      readonly headers?: HttpRequest["headers"]
    } = {},
  ): number {
    const n = ++this.#requestCount
    const headers = { "content-type": options.type ?? "application/json", ...options.headers }
    const request = {
      method,
      path,
      headers,
      user: options.user ?? admin,
      ...(body === undefined ? {} : { body }),
    } as HttpRequest
    const command: ClientCommand = deepFreeze({ type: "request", n, request, watch: /[?&]watch=(1|true)/.test(path) })
    this.world.input(actorId(clientHost, 1), command, options.at)
    return n
  }

  /** Sends a request, runs until it is answered (at most 20 s) and returns the response. */
  request(
    method: HttpRequest["method"],
    path: string,
    body?: unknown,
    type?: string,
    headers: HttpRequest["headers"] = {},
  ): HttpResponse {
    const n = this.send(method, path, body, type === undefined ? { headers } : { type, headers })
    for (let i = 0; i < 2000; i++) {
      this.run(0.01)
      const received = this.received.find((each) => each.n === n && each.what !== "events")
      if (received?.what === "response") return received.value as HttpResponse
      if (received) throw new Error(`no response to ${method} ${path}: ${JSON.stringify(received.value)}`)
    }
    throw new Error(`no response to ${method} ${path}`)
  }

  /** Like {@link request}, but returns the response body as an API object. */
  object(method: HttpRequest["method"], path: string, body?: unknown, type?: string): ApiObject {
    return this.request(method, path, body, type).body as ApiObject
  }

  /** Creates the namespace's default ServiceAccount, because there is no controller manager to do so. */
  account(namespace = "default"): void {
    this.object("POST", `/api/v1/namespaces/${namespace}/serviceaccounts`, {
      apiVersion: "v1",
      kind: "ServiceAccount",
      metadata: { name: "default" },
    })
  }

  cancel(n: number): void {
    this.world.input(actorId(clientHost, 1), { type: "cancel", n })
  }

  fault(
    process: "etcd" | "kube-apiserver",
    type:
      | "process/kill"
      | "process/hang"
      | "process/resume"
      | "process/stop"
      | "process/start"
      | "host/crash"
      | "host/restart",
    at?: Micros,
  ): void {
    this.world.input(actorId(serverHost, 0), { type, process }, at)
  }

  get received(): readonly Received[] {
    return receivedIn(this.world)
  }

  response(n: number): HttpResponse | undefined {
    return this.received.find((received) => received.n === n && received.what === "response")?.value as
      | HttpResponse
      | undefined
  }

  /** The events that a watch has received. */
  events(n: number): readonly WatchEvent[] {
    return eventsIn(this.world, n)
  }

  get server(): ReturnType<typeof apiServer.start> {
    return this.world.kernels[0]?.hosts[serverHost - 1]?.actors.find((actor) => actor?.name === "kube-apiserver")
      ?.state as never
  }

  get audit(): readonly AuditEntry[] {
    return this.server.audit.entries.values()
  }

  run(forSeconds: number): void {
    this.world.run((this.world.now + seconds(forSeconds)) as Micros)
  }
}

export function receivedIn(world: World): readonly Received[] {
  const state = world.kernels[0]?.hosts[clientHost - 1]?.actors[1]?.state as ScriptedState | undefined
  return state?.received?.values() ?? []
}

export const eventsIn = (world: World, n: number): readonly WatchEvent[] =>
  receivedIn(world)
    .filter((received) => received.n === n && received.what === "events")
    .flatMap(({ value }) => value as readonly WatchEvent[])

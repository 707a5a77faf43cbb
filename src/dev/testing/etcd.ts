import type { Json } from "../../core/base/json.ts"
import { deepFreeze } from "../../core/base/freeze.ts"
import { Table } from "../../core/base/table.ts"
import { millis, seconds, type Micros } from "../../core/base/time.ts"
import { fabric } from "../../machine/net/fabric.ts"
import { cancel, type Delivery, type Handle, receive } from "../../machine/net/rpc.ts"
import { noSockets, type Sockets } from "../../machine/net/sockets.ts"
import type { Observer, Setup } from "../../core/sim/kernel-api.ts"
import {
  actorId,
  type ActorId,
  type Body,
  type Context,
  type Disk,
  type HostId,
  type HostSpec,
  type Program,
} from "../../core/sim/types.ts"
import { type WorldCheckpoint, World } from "../../core/sim/world.ts"
import {
  etcdResponseOf,
  sendEtcdRequest,
  etcdClient,
  type EtcdClient,
  onConnectionBroken,
  messagesOf,
  watch,
} from "../../kubernetes/etcd/client.ts"
import { etcd } from "../../kubernetes/etcd/etcd.ts"
import { type LeaseId, noLease } from "../../kubernetes/etcd/key-value.ts"
import type { MemberState } from "../../kubernetes/etcd/member.ts"
import type { EtcdRequest, WatchMessage } from "../../kubernetes/etcd/protocol.ts"

/** The state of a test client that sends scripted requests to an etcd member and records the responses. */
interface ClientState {
  readonly net: Sockets
  readonly etcd: EtcdClient
  readonly received: Table<number, Received>
  readonly handles: Table<number, Handle>
}

/** A response or stream event, with its time and the number of its request. */
export interface Received {
  readonly at: Micros
  readonly n: number
  readonly what: "answer" | "message" | "ended" | "broken"
  readonly value: unknown
}

type ClientCommand =
  | { readonly type: "etcd-client/ask"; readonly n: number; readonly request: EtcdRequest; readonly timeout?: Micros }
  | { readonly type: "etcd-client/cancel"; readonly n: number }

declare module "../../core/sim/types.ts" {
  interface Messages {
    testEtcdClient: ClientCommand
  }
}

const client: Program<ClientState> = {
  name: "client",
  start: (_, config) => ({
    net: noSockets(),
    etcd: etcdClient([(config as { readonly member: string }).member]),
    received: new Table(),
    handles: new Table(),
  }),
  handle(state, body, context) {
    for (const delivery of receive(context, state.net, body) ?? []) onDelivery(state, context, delivery)
    if (body.type === "etcd-client/ask") {
      const { request, n, timeout = seconds(10) } = body
      const send =
        request.type === "watch"
          ? watch(context, state.net, state.etcd, request, n, timeout)
          : sendEtcdRequest(context, state.net, state.etcd, request, n, timeout)
      state.handles.set(n, send)
    } else if (body.type === "etcd-client/cancel") {
      const handle = state.handles.get(body.n)
      if (handle) cancel(context, state.net, handle)
    }
  },
}

function onDelivery(state: ClientState, context: Context, delivery: Delivery): void {
  const record = (n: unknown, what: Received["what"], value: unknown): void =>
    state.received.set(state.received.size, deepFreeze({ at: context.now, n: n as number, what, value }))
  if (delivery.type === "response" || delivery.type === "failed")
    record(delivery.tag, "answer", etcdResponseOf(delivery))
  else if (delivery.type === "chunk")
    for (const message of messagesOf(delivery)) record(delivery.tag, "message", message)
  else if (delivery.type === "ended") record(delivery.tag, "ended", null)
  else if (delivery.type === "broken" && onConnectionBroken(state.etcd, delivery.connection))
    record(0, "broken", delivery.error.message)
}

export const memberHost = 1 as HostId

export interface EtcdWorldOptions {
  readonly seed?: number
  /** The number of members. Each has its own client. */
  readonly members?: number
  /** How many of the members bootstrap the cluster. By default, all do. */
  readonly founders?: number
  /** A program to run instead of etcd. */
  readonly program?: Program<MemberState>
  readonly fsyncMicros?: Micros
  readonly snapshotCount?: number
  readonly quotaBytes?: number
  readonly observer?: Observer
  /** Whether to run until a leader is elected. */
  readonly booted?: boolean
}

/** etcd members and their clients in one rack. The first member's host is named control-plane. */
export class EtcdWorld {
  readonly world: World
  readonly #setup: Setup
  readonly #members: number
  #requestCount = 0

  constructor({
    seed = 1,
    members = 1,
    founders = members,
    program: memberProgram = etcd,
    fsyncMicros = millis(1),
    snapshotCount,
    quotaBytes,
    observer,
    booted = true,
  }: EtcdWorldOptions = {}) {
    const config = {
      ...(snapshotCount === undefined ? {} : { snapshotCount, catchUpEntries: snapshotCount }),
      ...(quotaBytes === undefined ? {} : { quotaBytes }),
    }
    this.#members = members
    const names = Array.from({ length: members }, (_, i) => (i === 0 ? "control-plane" : `member-${i + 1}`))
    const addressOf = (i: number): string => `10.0.0.${i + 1}`
    const host = (name: string, address: string, program: string, own: Json): HostSpec => ({
      name,
      facts: { address, zone: "zone-a" },
      units: [{ name: program, program, config: own, restartMicros: millis(500) }],
      fsyncMicros,
      startMicros: 0 as Micros,
      bootMicros: millis(800),
    })
    this.#setup = {
      seed,
      epochMicros: 0,
      hosts: [
        ...names.map((name, i) =>
          host(name, addressOf(i), "etcd", {
            ...config,
            others: Object.fromEntries(
              names.flatMap((other, j) => (j === i || j >= founders ? [] : [[other, addressOf(j)]])),
            ),
          }),
        ),
        ...names.map((_, i) => host(`client-${i + 1}`, addressOf(members + i), "client", { member: addressOf(i) })),
      ],
      programs: { etcd: memberProgram, client },
      fabric: fabric(),
      strict: true,
    }
    this.world = new World(this.#setup, observer ? { observer } : {})
    if (booted) this.world.run((seconds(2) + 2 * fsyncMicros) as Micros)
  }

  /** A copy of the simulation, resumed from a checkpoint. */
  fork(from: WorldCheckpoint): World {
    return new World(this.#setup, { from })
  }

  /** Makes a member's client send a request. Returns the number under which its responses are recorded. */
  send(request: EtcdRequest, at?: Micros, member = 1): number {
    const n = ++this.#requestCount
    this.world.input(actorId((this.#members + member) as HostId, 1), { type: "etcd-client/ask", n, request }, at)
    return n
  }

  /** The number of the next request. */
  get nextRequest(): number {
    return this.#requestCount + 1
  }

  cancel(n: number): void {
    this.world.input(actorId((this.#members + 1) as HostId, 1), { type: "etcd-client/cancel", n })
  }

  fault(
    type: "process/kill" | "process/hang" | "process/resume" | "host/crash" | "host/restart" | "host/start",
    at?: Micros,
    member = 1,
  ): void {
    this.world.input(actorId(member as HostId, 0), { type, process: "etcd" }, at)
  }

  /** Partitions these members from the other members, but not from their clients. An empty list ends the partition. */
  cut(members: readonly number[], at?: Micros): void {
    const names = members.map((member) => this.#setup.hosts[member - 1]?.name ?? "")
    const others = this.#setup.hosts.slice(0, this.#members).flatMap(({ name }) => (names.includes(name) ? [] : [name]))
    const body: Body =
      members.length === 0
        ? { type: "net/unrule", id: "cut" }
        : { type: "net/rule", rule: { id: "cut", from: names, to: others, effect: { type: "partition" } } }
    this.world.input(0 as ActorId, body, at)
  }

  /** The state of each running member. */
  get states(): readonly MemberState[] {
    return (this.world.kernels[0]?.hosts ?? []).slice(0, this.#members).flatMap(({ actors }) => {
      const member = actors.find((actor) => actor?.program === "etcd" && actor.condition !== "ended")
      return member ? [member.state as MemberState] : []
    })
  }

  /** The data that would be on each member's disk after a power loss. */
  get disks(): readonly Pick<Disk, "read">[] {
    return (this.world.kernels[0]?.hosts ?? [])
      .slice(0, this.#members)
      .map(({ disk: { durable } }) => ({ read: (key) => durable.get(key) }))
  }

  get received(): readonly Received[] {
    return (this.world.kernels[0]?.hosts ?? [])
      .slice(this.#members)
      .flatMap(({ actors }) => (actors[1]?.state as Partial<ClientState> | undefined)?.received?.values() ?? [])
  }

  /** Sends a request, runs for a second and returns the response. */
  request(request: EtcdRequest): unknown {
    const n = this.send(request)
    this.run(1)
    return this.responseTo(n)
  }

  responseTo(n: number): unknown {
    return this.received.find((received) => received.n === n && received.what === "answer")?.value
  }

  messages(n: number): readonly WatchMessage[] {
    return this.received
      .filter((received) => received.n === n && received.what === "message")
      .map(({ value }) => value as WatchMessage)
  }

  run(forSeconds: number): void {
    this.world.run((this.world.now + seconds(forSeconds)) as Micros)
  }
}

export const put = (key: string, value: number | string, lease: LeaseId = noLease): EtcdRequest => ({
  type: "txn",
  compare: [],
  success: [{ type: "put", key, value, lease }],
  failure: [],
})

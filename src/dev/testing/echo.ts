import { Table } from "../../core/base/table.ts"
import { millis, seconds, type Micros } from "../../core/base/time.ts"
import { fabric } from "../../machine/net/fabric.ts"
import type { Rule } from "../../machine/net/places.ts"
import { replyToDatagram, isDatagram, sendDatagram } from "../../machine/net/datagram.ts"
import {
  call,
  cancel,
  listen,
  push,
  receive,
  respond,
  stream,
  upload,
  type Delivery,
  type Handle,
} from "../../machine/net/rpc.ts"
import { dial, noSockets, type Sockets } from "../../machine/net/sockets.ts"
import {
  actorId,
  type ActorId,
  type Body,
  type Context,
  type HostId,
  type HostSpec,
  type Program,
} from "../../core/sim/types.ts"
import { World } from "../../core/sim/world.ts"

/** State for network tests with two hosts: an echo server, and a scripted client that records what it receives. */
export interface EchoState {
  readonly net: Sockets
  readonly received: Table<
    number,
    readonly [at: Micros, delivery: Delivery | { readonly type: "datagram"; readonly payload: unknown }]
  >
  watchers: readonly Handle[]
  opened: Handle | undefined
  connection: string
}

type ClientCommand = {
  readonly type: "dial" | "call" | "stream" | "say" | "push" | "upload" | "cancel"
  readonly n?: number
  readonly timeout?: Micros
  readonly address?: string
  readonly handle?: Handle
}

declare module "../../core/sim/types.ts" {
  interface Messages {
    testEcho: ClientCommand
  }
}

const record = (
  state: EchoState,
  context: Context,
  delivery: Delivery | { type: "datagram"; payload: unknown },
): void => state.received.set(state.received.size, Object.freeze([context.now, delivery]))

const echo: Program<EchoState> = {
  name: "echo",
  start(context, config) {
    if (config === "server") {
      listen(context, 80)
      context.bind("udp/53")
    }
    return { net: noSockets(), received: new Table(), watchers: Object.freeze([]), opened: undefined, connection: "" }
  },
  handle(state, body, context) {
    if (isDatagram(body))
      return context.name === "server"
        ? replyToDatagram(context, body, body.payload)
        : record(state, context, { type: "datagram", payload: body.payload })
    for (const delivery of receive(context, state.net, body) ?? []) {
      record(state, context, delivery)
      if (delivery.type !== "request") continue
      const watching = (delivery.payload as { watch: boolean }).watch
      respond(context, state.net, delivery.handle, delivery.payload, watching ? "more" : "done")
      if (watching) state.watchers = Object.freeze([...state.watchers, delivery.handle])
    }
    handleCommand(state, context, body as ClientCommand)
  },
}

function handleCommand(state: EchoState, context: Context, command: ClientCommand): void {
  const timeout = command.timeout ?? seconds(600)
  if (command.type === "dial") state.connection = dial(context, state.net, command.address ?? "10.0.0.2", 80)
  else if (command.type === "call")
    call(context, state.net, state.connection, { watch: false, n: command.n }, command.n, timeout)
  else if (command.type === "stream")
    state.opened = stream(context, state.net, state.connection, { watch: true, n: command.n }, command.n, timeout)
  else if (command.type === "say") sendDatagram(context, "10.0.0.2", 53, command.n ?? 0)
  else if (command.type === "push") for (const handle of state.watchers) push(context, state.net, handle, [command.n])
  else if (command.type === "upload" && state.opened) upload(context, state.net, state.opened, [command.n])
  else if (command.type === "cancel" && command.handle) cancel(context, state.net, command.handle)
}

export const clientHost = 1 as HostId
export const serverHost = 2 as HostId

export class EchoWorld {
  readonly world: World

  constructor(seed = 1) {
    const host = (name: string, n: number): HostSpec => ({
      name: `${name}-host`,
      facts: { address: `10.0.0.${n}`, zone: "zone-a" },
      units: [{ name, program: "echo", config: name, restartMicros: seconds(1) }],
      fsyncMicros: millis(1),
      startMicros: 0 as Micros,
      bootMicros: seconds(1),
    })
    this.world = new World({
      seed,
      epochMicros: 0,
      hosts: [host("client", 1), host("server", 2)],
      programs: { echo },
      fabric: fabric(),
      strict: true,
    })
    this.world.run(10 as Micros)
  }

  send(host: HostId, command: Omit<ClientCommand, "type"> & { type: ClientCommand["type"] }): void {
    this.world.input(actorId(host, 1), command)
  }

  fault(type: string, host: HostId): void {
    this.world.input(actorId(host, 0), { type, process: host === serverHost ? "server" : "client" } as Body)
  }

  rule(rule: Omit<Rule, "id">): void {
    this.world.input(0 as ActorId, { type: "net/rule", rule: { id: "test", ...rule } })
  }

  heal(): void {
    this.world.input(0 as ActorId, { type: "net/unrule", id: "test" })
  }

  /** The deliveries of one type that the client or server has received so far. */
  received(host: HostId, type: string): readonly (readonly [Micros, Delivery])[] {
    const state = this.world.kernels[0]?.hosts[host - 1]?.actors[1]?.state as EchoState
    return (state.received?.values() ?? []).filter(([, delivery]) => delivery.type === type) as never
  }
}

import { apiServer } from "../../kubernetes/apiserver/apiserver.ts"
import type { ApiObject } from "../../core/api/meta.ts"
import { deepFreeze } from "../../core/base/freeze.ts"
import type { Json } from "../../core/base/json.ts"
import { Table } from "../../core/base/table.ts"
import { millis, seconds, type Micros } from "../../core/base/time.ts"
import {
  apiClient,
  sendRequest,
  requester,
  receiveReplies,
  type ApiClient,
  type RequestOptions,
  type Requester,
} from "../../kubernetes/client/api-client.ts"
import {
  isForInformer,
  startInformer,
  onInformerInput,
  informer,
  type Change,
  type Informer,
} from "../../kubernetes/client/informer.ts"
import { fabric } from "../../machine/net/fabric.ts"
import { noSockets, type Sockets } from "../../machine/net/sockets.ts"
import { actorId, type ActorId, type Body, type HostId, type HostSpec, type Program } from "../../core/sim/types.ts"
import { World } from "../../core/sim/world.ts"
import { etcd } from "../../kubernetes/etcd/etcd.ts"
import type { ReceivedRequest } from "./scripted-server.ts"

/** The state of a test process that sends scripted requests and, if configured, watches Leases with an informer. */
interface FollowerState {
  readonly net: Sockets
  readonly client: ApiClient
  readonly leases: Informer
  readonly changes: Table<number, Change>
  readonly responses: Table<number, RecordedResponse>
}

export interface RecordedResponse {
  readonly at: Micros
  readonly n: number
  /** The HTTP status, or the code of a network error. */
  readonly status: number | string
  readonly body: Json
}

type RequestCommand = {
  readonly type: "ask"
  readonly n: number
  readonly ask: RequestOptions
  readonly asker: Requester
}

declare module "../../core/sim/types.ts" {
  interface Messages {
    testFollower: RequestCommand
  }
}

export const admin: Requester = requester({
  name: "admin",
  user: { name: "kubernetes-admin", groups: ["system:masters", "system:authenticated"] },
  qps: Infinity,
  burst: 1,
})
const leases = { group: "coordination.k8s.io", version: "v1", plural: "leases", namespaced: true, namespace: "default" }
export const leasesPath = "/apis/coordination.k8s.io/v1/namespaces/default/leases"

const follower: Program<FollowerState> = {
  name: "follower",
  start(context, config) {
    const state: FollowerState = {
      net: noSockets(),
      client: apiClient(["10.0.0.10"]),
      leases: informer("leases", leases, admin),
      changes: new Table(),
      responses: new Table(),
    }
    if (config === "follows") startInformer(context, state.net, state.client, state.leases)
    return state
  },
  handle(state, body, context) {
    const { net, client, leases: self } = state
    const updateInformer = (what: Parameters<typeof onInformerInput>[4]): void =>
      onInformerInput(context, net, client, self, what).forEach((change) =>
        state.changes.set(state.changes.size, deepFreeze(change)),
      )
    if (body.type === "ask") return sendRequest(context, net, client, body.asker, body.ask, body.n)
    const received = receiveReplies(context, net, client, body)
    if (!received) return isForInformer(self, body) ? updateInformer(body) : undefined
    for (const event of received.replies) {
      if (isForInformer(self, event)) updateInformer(event)
      else if (event.type === "answer")
        state.responses.set(
          state.responses.size,
          deepFreeze({
            at: context.now,
            n: event.tag as number,
            status: event.response.status,
            body: event.response.body,
          }),
        )
      else if (event.type === "failed")
        state.responses.set(
          state.responses.size,
          deepFreeze({ at: context.now, n: event.tag as number, status: event.error.code, body: null }),
        )
    }
  },
}

const followerHost = 2 as HostId
const writerHost = 3 as HostId

/**
 * A control plane of etcd and an API server, and two more hosts in the rack: one watches, one writes. The server and
 * watcher programs can be replaced.
 */
export class FollowerWorld {
  readonly world: World
  #requestCount = 0

  constructor({
    seed = 1,
    config = {},
    server = apiServer,
    listener = follower,
  }: {
    readonly seed?: number
    readonly config?: Json
    readonly server?: Program
    readonly listener?: Program
  } = {}) {
    const host = (
      name: string,
      address: string,
      programs: readonly [string, Json][],
      startMicros: Micros,
    ): HostSpec => ({
      name,
      facts: { address, zone: "zone-a" },
      units: programs.map(([program, settings]) => ({
        name: program,
        program,
        config: settings,
        restartMicros: millis(500),
      })),
      fsyncMicros: millis(1),
      startMicros,
      bootMicros: millis(800),
    })
    const hosts = [
      host(
        "control-plane",
        "10.0.0.10",
        [
          ["etcd", {}],
          ["kube-apiserver", config],
        ],
        0 as Micros,
      ),
      host("follower", "10.0.0.2", [["listener", "follows"]], seconds(2)),
      host("writer", "10.0.0.3", [["follower", "writes"]], seconds(2)),
    ]
    const programs = { etcd, "kube-apiserver": server, listener, follower }
    this.world = new World({
      seed,
      epochMicros: 1_767_268_800_000_000,
      hosts,
      programs,
      fabric: fabric(),
      strict: true,
    })
    this.run(seconds(4))
  }

  /** Makes the writer send a request now. Returns its number. */
  send(request: RequestOptions, requester: Requester = admin): number {
    const n = ++this.#requestCount
    this.world.input(actorId(writerHost, 1), deepFreeze({ type: "ask", n, ask: request, asker: requester }))
    return n
  }

  /** Sends an input to the watching process. */
  sendToFollower(body: Body): void {
    this.world.input(actorId(followerHost, 1), deepFreeze(body))
  }

  fault(
    type: "process/kill" | "process/hang" | "process/resume" | "process/stop" | "process/start",
    process: "etcd" | "kube-apiserver",
  ): void {
    this.world.input(actorId(1 as HostId, 0), { type, process })
  }

  partition(oneWay: boolean): void {
    this.world.input(0 as ActorId, {
      type: "net/rule",
      rule: { id: "cut", from: ["control-plane"], to: ["follower"], oneWay, effect: { type: "partition" } },
    })
  }

  heal(): void {
    this.world.input(0 as ActorId, { type: "net/unrule", id: "cut" })
  }

  get state(): FollowerState {
    return stateOf(this.world, followerHost)
  }

  get responses(): readonly RecordedResponse[] {
    return stateOf(this.world, writerHost).responses.values()
  }

  response(n: number): RecordedResponse | undefined {
    return this.responses.find((response) => response.n === n)
  }

  /** Sends a request, runs until it is answered (at most 10 s) and returns the response body. */
  object(request: RequestOptions): ApiObject {
    const n = this.send(request)
    for (let i = 0; i < 100 && !this.response(n); i++) this.run(millis(100))
    return this.response(n)?.body as ApiObject
  }

  /** The requests that a scripted server has received. */
  get serverRequests(): readonly ReceivedRequest[] {
    const server = this.world.kernels[0]?.hosts[0]?.actors.find((actor) => actor?.name === "kube-apiserver")
    return (
      (
        server?.state as { readonly serverRequests: Table<number, ReceivedRequest> } | undefined
      )?.serverRequests.values() ?? []
    )
  }

  run(micros: Micros): void {
    this.world.run((this.world.now + micros) as Micros)
  }
}

const stateOf = (world: World, host: HostId): FollowerState =>
  world.kernels[0]?.hosts[host - 1]?.actors[1]?.state as FollowerState

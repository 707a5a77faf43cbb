import { expect, it } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import { seconds, type Micros } from "../../core/base/time.ts"
import { webServer } from "../../machine/containers/programs/web-server.ts"
import { actorId, type ActorId, type Body, type HostId, type Program } from "../../core/sim/types.ts"
import { World } from "../../core/sim/world.ts"
import { requestOf, scriptedClient } from "../../dev/testing/apiserver.ts"
import { deployments, nginx } from "../../dev/testing/lab.ts"
import { bucketsOf, failuresOf, type Bucket } from "../traffic/buckets.ts"
import type { FlowState, TrafficState } from "../traffic/types.ts"
import { openCluster } from "./cluster.ts"
import { objectsOf } from "./observe.ts"
import { defaultTopology } from "./topology.ts"

/** A web server that takes four seconds to start listening. */
const slowServer: typeof webServer = {
  ...webServer,
  start(context, config) {
    const state = webServer.start(context, config)
    context.timer("server/start", (context.now + seconds(4)) as Micros, { type: "server/start" })
    return state
  },
}

/** A full cluster with controllable user traffic. */
class TrafficLab {
  readonly world: World
  readonly #users: HostId
  #requestCount = 0

  constructor(server: Program = webServer) {
    const { setup } = openCluster(defaultTopology, { epochMicros: 1_767_268_800_000_000, shards: 1 })
    this.#users = (setup.hosts.findIndex(({ name }) => name === "users") + 1) as HostId
    const hosts = setup.hosts.map((spec) =>
      spec.name === "users"
        ? {
            ...spec,
            units: [...spec.units, { name: "client", program: "client", config: {}, restartMicros: seconds(1) }],
          }
        : spec,
    )
    this.world = new World({
      ...setup,
      hosts,
      programs: { ...setup.programs, "web-server": server, client: scriptedClient },
    })
    this.run(40)
  }

  run(span: number): void {
    this.world.run((this.world.now + seconds(span)) as Micros)
  }

  request(method: "POST" | "PATCH", path: string, body: JsonObject): void {
    this.world.input(this.#process("client"), requestOf(++this.#requestCount, method, path, body))
  }

  /** Starts `rate` requests per second, to the Service by name or to a node from outside. */
  send(
    rate: number,
    to: { readonly target: string; readonly from: string; readonly keepAlive?: boolean } = {
      target: "web.default.svc.cluster.local",
      from: "inside",
    },
  ): void {
    this.world.input(this.#process("traffic"), {
      type: "traffic/start",
      id: "web",
      rate,
      path: "/",
      timeoutMillis: 2_000,
      keepAlive: false,
      ...to,
    } as Body)
  }

  stop(): void {
    this.world.input(this.#process("traffic"), { type: "traffic/stop", id: "web" })
  }

  /** Sends a fault input to a machine or one of its processes. */
  fault(name: string, body: object): void {
    const index = this.world.kernels[0]?.hosts.findIndex(({ spec }) => spec.name === name) ?? 0
    this.world.input(actorId((index + 1) as HostId, 0), body as Body)
  }

  #process(name: string): ActorId {
    const slot = this.world.kernels[0]?.hosts[this.#users - 1]?.actors.findIndex((actor) => actor?.name === name) ?? 0
    return actorId(this.#users, slot)
  }

  all(kind: string): readonly JsonObject[] {
    return objectsOf(this.world.kernels[0] as never, kind)
  }

  get flow(): FlowState {
    const state = this.world.kernels[0]?.hosts[this.#users - 1]?.actors.find((actor) => actor?.name === "traffic")
      ?.state as TrafficState
    return state.flows["web"] as FlowState
  }

  get buckets(): readonly Bucket[] {
    return bucketsOf(this.flow.history)
  }

  /** The node of each ready Pod behind the Service. */
  nodes(): readonly string[] {
    type Slice = {
      readonly endpoints?: readonly { readonly nodeName?: string; readonly conditions?: { readonly ready?: boolean } }[]
    }
    const slices = this.all("EndpointSlice").filter(({ metadata }) =>
      (metadata as { name: string }).name.startsWith("web-"),
    ) as readonly Slice[]
    return slices.flatMap(({ endpoints = [] }) =>
      endpoints.flatMap(({ conditions, nodeName = "" }) => (conditions?.ready ? [nodeName] : [])),
    )
  }
}

const service: JsonObject = {
  apiVersion: "v1",
  kind: "Service",
  metadata: { name: "web" },
  spec: { selector: { app: "web" }, ports: [{ port: 80 }] },
}

/** A Deployment whose container has these additional fields. */
function web(container: JsonObject): JsonObject {
  const deployment = structuredClone(nginx()) as {
    spec: JsonObject & { template: { spec: JsonObject & { containers: JsonObject[] } } }
  }
  Object.assign(deployment.spec.template.spec.containers[0] ?? {}, container)
  Object.assign(deployment.spec, {
    strategy: { type: "RollingUpdate", rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } },
  })
  return deployment
}

function servingLab(container: JsonObject = {}, server?: Program): TrafficLab {
  const lab = new TrafficLab(server)
  lab.request("POST", deployments, web(container))
  lab.request("POST", "/api/v1/namespaces/default/services", service)
  lab.run(40)
  expect(lab.nodes()).toHaveLength(3)
  lab.send(50)
  lab.run(10)
  expect(lab.flow.failed).toBe(0)
  return lab
}

it("fails a dead node's share of requests from the crash until its Pod is marked not ready @medium", () => {
  const lab = servingLab()
  const [victim = ""] = lab.nodes()
  const share = lab.nodes().filter((node) => node === victim).length / 3
  const crashedAt = lab.world.now
  lab.fault(victim, { type: "host/crash" })
  lab.run(80)
  const failing = lab.buckets.filter((bucket) => failuresOf(bucket) > 0)
  const [first, last] = [failing[0]?.at ?? 0, failing.at(-1)?.at ?? 0]
  // Each request times out after two seconds.
  expect(first - crashedAt).toBeGreaterThan(seconds(1.8))
  expect(first - crashedAt).toBeLessThan(seconds(2.6))
  // After 40 to 55 s without heartbeats the Node is Unknown, and its Pods are not ready.
  expect(last - crashedAt).toBeGreaterThan(seconds(40))
  expect(last - crashedAt).toBeLessThan(seconds(60))
  expect(lab.nodes()).not.toContain(victim)
  const span = last - first
  expect(lab.flow.failed / ((50 * span) / 1_000_000)).toBeGreaterThan(share - 0.08)
  expect(lab.flow.failed / ((50 * span) / 1_000_000)).toBeLessThan(share + 0.08)
  expect(lab.flow.sent).toBe(lab.flow.answered + lab.flow.failed + lab.flow.open.size)
})

/** Failed requests while all Pods are replaced. */
function failedInRollout(container: JsonObject, server?: Program): number {
  const lab = servingLab(container, server)
  lab.request("PATCH", `${deployments}/web`, { spec: { template: { metadata: { annotations: { again: "1" } } } } })
  lab.run(120)
  const pods = lab
    .all("Pod")
    .filter(
      ({ metadata }) =>
        (metadata as JsonObject)["deletionTimestamp"] === undefined &&
        (metadata as { name: string }).name.startsWith("web-"),
    )
  expect(pods.every(({ metadata }) => (metadata as { annotations?: JsonObject }).annotations?.["again"] === "1")).toBe(
    true,
  )
  expect(lab.nodes()).toHaveLength(3)
  return lab.flow.failed
}

const readinessProbe = { httpGet: { path: "/", port: 80 }, periodSeconds: 1 }

it("loses no request in a rolling update with a preStop delay, some without it, and more without a readiness probe @slow", () => {
  expect(failedInRollout({ readinessProbe, lifecycle: { preStop: { sleep: { seconds: 5 } } } })).toBe(0)
  const withoutPreStop = failedInRollout({ readinessProbe })
  expect(withoutPreStop).toBeGreaterThan(0)
  // Slow-starting servers, with and without a readiness probe.
  expect(failedInRollout({ readinessProbe }, slowServer)).toBeLessThan(failedInRollout({}, slowServer) / 2)
})

it("keeps serving traffic for five minutes without an API server @slow", () => {
  const lab = servingLab()
  lab.fault("control-plane", { type: "process/stop", process: "kube-apiserver" })
  lab.run(300)
  lab.fault("control-plane", { type: "process/start", process: "kube-apiserver" })
  lab.run(60)
  expect(lab.flow.failed).toBe(0)
  expect(lab.flow.answered).toBeGreaterThan(50 * 360)
})

it("with externalTrafficPolicy Local, sends external traffic only to a node's own Pods and drops it on other nodes @slow", () => {
  const lab = servingLab()
  lab.stop()
  lab.request("PATCH", `${deployments}/web`, { spec: { replicas: 1 } })
  lab.request("PATCH", "/api/v1/namespaces/default/services/web", {
    spec: { type: "NodePort", externalTrafficPolicy: "Local", ports: [{ port: 80, nodePort: 30_080 }] },
  })
  lab.run(40)
  const [podNode = ""] = lab.nodes()
  const outcomes = ["node-1", "node-2", "node-3"].map((node) => {
    lab.send(5, { target: `${node}:30080`, from: "outside" })
    lab.run(10)
    lab.stop()
    lab.run(3)
    const { answered, failing } = lab.flow
    return `${node === podNode ? "its node" : "another"}: ${answered > 0 ? "answered" : failing.keys().join()}`
  })
  expect(outcomes.toSorted()).toEqual(["another: timeout", "another: timeout", "its node: answered"])
})

it("names the NetworkPolicy that drops requests, and leaves open connections alone @medium", () => {
  const lab = new TrafficLab()
  lab.request("POST", deployments, web({}))
  lab.request("POST", "/api/v1/namespaces/default/services", service)
  lab.run(30)
  lab.send(5, { target: "web", from: "inside", keepAlive: true })
  lab.run(2)
  lab.request("POST", "/apis/networking.k8s.io/v1/namespaces/default/networkpolicies", {
    apiVersion: "networking.k8s.io/v1",
    kind: "NetworkPolicy",
    metadata: { name: "deny" },
    spec: { podSelector: {} },
  })
  lab.run(5)
  expect(lab.flow.failed).toBe(0)

  lab.stop()
  lab.send(5)
  lab.run(5)
  expect(lab.flow.answered).toBe(0)
  const drop = lab.flow.failing.get("timeout")?.drop
  expect(drop).toMatchObject({ direction: "ingress", policies: ["deny"], pod: expect.stringMatching(/^default\/web-/) })
  expect(lab.nodes()).toContain(drop?.host)
})

import type { Json, JsonObject } from "../../core/base/json.ts"
import { seconds, type Micros } from "../../core/base/time.ts"
import { bootedWorld } from "../../world/cluster/boot-cache.ts"
import { openCluster } from "../../world/cluster/cluster.ts"
import { objectsOf, etcdRevision } from "../../world/cluster/observe.ts"
import { defaultTopology, type Topology } from "../../world/cluster/topology.ts"
import type { HttpResponse } from "../../machine/net/http.ts"
import type { Actor } from "../../core/sim/host.ts"
import { actorId, type ActorId, type Body, type HostId } from "../../core/sim/types.ts"
import type { World } from "../../core/sim/world.ts"
import { responsesOf, requestOf, scriptedClient } from "./apiserver.ts"

/** A full test cluster with one client for each of its API servers. */
export class Lab {
  readonly world: World
  readonly #firstClient: HostId
  #requestCount = 0

  constructor(seed = 1, topology: Partial<Topology> = {}) {
    const complete = { ...defaultTopology, ...topology, seed }
    const { setup } = openCluster(complete, { epochMicros: 1_767_268_800_000_000, shards: 1, strict: true })
    const clients = Array.from({ length: topology.controlPlanes ?? 1 }, (_, i) => ({
      name: i === 0 ? "somebody" : `somebody-${i + 1}`,
      facts: { address: `10.0.8.${40 + i}`, zone: "" },
      units: [{ name: "client", program: "client", config: { server: `10.0.0.${10 + i}` }, restartMicros: seconds(1) }],
      fsyncMicros: 1_000 as Micros,
      startMicros: 0 as Micros,
      bootMicros: seconds(1),
    }))
    const withClients = {
      ...setup,
      hosts: [...setup.hosts, ...clients],
      programs: { ...setup.programs, client: scriptedClient },
    }
    this.world = bootedWorld(complete, withClients, seconds(20))
    this.#firstClient = (setup.hosts.length + 1) as HostId
  }

  run(span: Micros): void {
    this.runUntil((this.world.now + span) as Micros)
  }

  runUntil(at: Micros): void {
    this.world.run(at)
  }

  /** Sends a request to the API server of a control plane node, numbered from 1. */
  request(method: "GET" | "POST" | "PATCH" | "DELETE", path: string, body?: Json, plane = 1): void {
    this.world.input(
      actorId((this.#firstClient + plane - 1) as HostId, 1),
      requestOf(++this.#requestCount, method, path, body),
    )
  }

  /** The responses from that API server, oldest first. */
  responses(plane = 1): readonly HttpResponse[] {
    return responsesOf(this.world, (this.#firstClient + plane - 1) as HostId)
  }

  /** Runs a command on the laptop. */
  line(line: string): void {
    const laptop = this.world.kernels[0]?.hosts.find(({ spec }) => spec.name === "laptop")
    this.world.input(laptop?.actors[1]?.id as ActorId, { type: "terminal/line", run: `${++this.#requestCount}`, line })
  }

  /** Cuts a machine off from all others. */
  cut(host: string): void {
    this.world.input(0 as ActorId, {
      type: "net/rule",
      rule: { id: "cut", from: [host], to: ["*"], effect: { type: "partition" } },
    })
  }

  heal(): void {
    this.world.input(0 as ActorId, { type: "net/unrule", id: "cut" })
  }

  /** etcd's current revision. */
  get revision(): number {
    return etcdRevision(this.world.kernels[0] as never)
  }

  fault(host: number, type: string, process = ""): void {
    this.world.input(actorId(host as HostId, 0), { type, process } as Body)
  }

  all(kind: string): readonly JsonObject[] {
    return objectsOf(this.world.kernels[0] as never, kind)
  }

  /** The live process of that name on a host. */
  process(host: number, name: string): Actor | undefined {
    return this.world.kernels[0]?.hosts[host - 1]?.actors.find(
      (each) => each?.name === name && each.condition !== "ended",
    )
  }

  /** The names of a host's live processes. */
  processes(host: number): readonly string[] {
    return (this.world.kernels[0]?.hosts[host - 1]?.actors ?? []).flatMap((each) =>
      each && each.condition !== "ended" ? [each.name] : [],
    )
  }

  /** A summary of each Pod in the default namespace that is neither terminating nor finished. */
  pods(): readonly {
    readonly name: string
    readonly node: string
    readonly image: string
    readonly ready: boolean
    readonly phase: string
    readonly waiting: string
  }[] {
    return this.all("Pod").flatMap((pod) => {
      const { metadata, spec, status } = pod as {
        metadata: JsonObject
        spec: { nodeName?: string; containers: { image: string }[] }
        status: {
          phase: string
          conditions?: { type: string; status: string }[]
          containerStatuses?: { state: { waiting?: { reason: string } } }[]
        }
      }
      if (
        metadata["namespace"] !== "default" ||
        metadata["deletionTimestamp"] !== undefined ||
        status.phase === "Succeeded" ||
        status.phase === "Failed"
      )
        return []
      const ready =
        status.conditions?.some((condition) => condition.type === "Ready" && condition.status === "True") ?? false
      return [
        {
          name: metadata["name"] as string,
          node: spec.nodeName ?? "",
          image: spec.containers[0]?.image ?? "",
          ready,
          phase: status.phase,
          waiting: status.containerStatuses?.[0]?.state.waiting?.reason ?? "",
        },
      ]
    })
  }
}

/** The nginx Deployment from the Kubernetes documentation. */
export const nginx = (image = "nginx:1.27", replicas = 3): JsonObject => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name: "web", labels: { app: "web" } },
  spec: {
    replicas,
    selector: { matchLabels: { app: "web" } },
    template: {
      metadata: { labels: { app: "web" } },
      spec: { containers: [{ name: "nginx", image, ports: [{ containerPort: 80 }] }] },
    },
  },
})

export const deployments = "/apis/apps/v1/namespaces/default/deployments"

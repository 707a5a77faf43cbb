import type { Json, JsonObject } from "../../core/base/json.ts"
import { seconds, type Micros } from "../../core/base/time.ts"
import { openCluster } from "../../world/cluster/cluster.ts"
import { objectsOf } from "../../world/cluster/observe.ts"
import { laptopOf } from "../../world/cluster/hosts.ts"
import { defaultTopology, type Topology } from "../../world/cluster/topology.ts"
import type { TerminalInput, TerminalOutput } from "../../machine/shell/terminal.ts"
import { actorId, type HostId, type HostSpec } from "../../core/sim/types.ts"
import { World } from "../../core/sim/world.ts"
import { requestOf, scriptedClient } from "../testing/apiserver.ts"

const client: HostSpec = {
  name: "client",
  facts: { address: "10.0.8.99", zone: "" },
  units: [{ name: "client", program: "client", config: {}, restartMicros: seconds(1) }],
  fsyncMicros: 1_000 as Micros,
  startMicros: 0 as Micros,
  bootMicros: seconds(1),
}

/** A cluster with an nginx Deployment `web`. It measures the CPU time of its simulation. */
export class BenchCluster {
  readonly world: World
  readonly #client: HostId
  readonly #laptop: HostId
  #requestCount = 0
  #cpuMicros = 0

  /** Boots the cluster and runs its first simulated minute, whose CPU time is not counted. */
  constructor(topology: Partial<Topology>) {
    const { setup } = openCluster(
      { ...defaultTopology, ...topology },
      { epochMicros: 1_767_268_800_000_000, shards: 1 },
    )
    this.world = new World({
      ...setup,
      hosts: [...setup.hosts, client],
      programs: { ...setup.programs, client: scriptedClient },
    })
    this.#laptop = laptopOf({ ...defaultTopology, ...topology })
    this.#client = (setup.hosts.length + 1) as HostId
    this.world.run(seconds(60))
  }

  /** Creates the Deployment, with or without probes. */
  create(replicas: number, image: string, probed = false): void {
    this.#request("POST", deployments, web(replicas, image, probed))
  }

  /** Changes the Deployment's image. */
  setImage(image: string): void {
    this.#request("PATCH", `${deployments}/web`, {
      spec: { template: { spec: { containers: [{ name: "nginx", image }] } } },
    })
  }

  /** The CPU seconds until `count` Pods with that image are ready, checked every simulated second. */
  untilReady(count: number, image: string, simulatedSecondsMax = 900): number {
    const before = this.#cpuMicros
    const end = this.world.now + seconds(simulatedSecondsMax)
    while (this.#ready(image) < count) {
      if (this.world.now > end)
        throw new Error(
          `${this.#ready(image)} of ${count} Pods are ready after ${simulatedSecondsMax} simulated seconds: the measurement is invalid`,
        )
      this.run(1)
    }
    return (this.#cpuMicros - before) / 1e6
  }

  /** Runs the simulation and returns the CPU seconds that it took. */
  run(simulatedSeconds: number): number {
    const before = process.cpuUsage()
    this.world.run((this.world.now + seconds(simulatedSeconds)) as Micros)
    const { user, system } = process.cpuUsage(before)
    this.#cpuMicros += user + system
    return (user + system) / 1e6
  }

  /** Runs a shell command on the simulated laptop. Returns the CPU seconds that it took, and its output. */
  line(line: string): { readonly cpu: number; readonly text: string } {
    const run = String(++this.#requestCount)
    const body: TerminalInput = { type: "terminal/line", run, line }
    this.world.input(actorId(this.#laptop, 1), body)
    let [cpu, text] = [0, ""]
    for (let i = 0; i < 1_000; i++) {
      cpu += this.run(0.01)
      for (const output of this.world.takeOutputs() as readonly TerminalOutput[]) {
        if (output.type === "terminal/out") text += output.text
        if (output.type === "terminal/end" && output.run === run) return { cpu, text }
      }
    }
    throw new Error(`"${line}" did not end within ten simulated seconds: the measurement is invalid`)
  }

  #request(method: "POST" | "PATCH", path: string, body: JsonObject): void {
    this.world.input(actorId(this.#client, 1), requestOf(++this.#requestCount, method, path, body))
  }

  #ready(image: string): number {
    const [kernel] = this.world.kernels
    return kernel ? objectsOf(kernel, "Pod").filter((pod) => isReady(pod, image)).length : 0
  }
}

const deployments = "/apis/apps/v1/namespaces/default/deployments"
const probe = { httpGet: { path: "/", port: 80 }, periodSeconds: 10 }

/** The Deployment that the Pod benchmarks apply. */
export function web(replicas: number, image: string, probed: boolean): JsonObject {
  const container: Json = {
    name: "nginx",
    image,
    ports: [{ containerPort: 80 }],
    ...(probed ? { readinessProbe: probe, livenessProbe: probe } : {}),
  }
  const template: Json = { metadata: { labels: { app: "web" } }, spec: { containers: [container] } }
  return {
    apiVersion: "apps/v1",
    kind: "Deployment",
    metadata: { name: "web" },
    spec: { replicas, selector: { matchLabels: { app: "web" } }, template },
  }
}

type ObservedPod = {
  readonly metadata: { readonly deletionTimestamp?: string }
  readonly spec: { readonly containers: readonly { readonly image: string }[] }
  readonly status: { readonly conditions?: readonly { readonly type: string; readonly status: string }[] }
}

function isReady(pod: JsonObject, image: string): boolean {
  const { metadata, spec, status } = pod as ObservedPod
  return (
    metadata.deletionTimestamp === undefined &&
    spec.containers[0]?.image === image &&
    (status.conditions ?? []).some((condition) => condition.type === "Ready" && condition.status === "True")
  )
}

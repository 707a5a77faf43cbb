// Follows a headless cluster as the worker does while the map is shown.
import { readdirSync, readFileSync } from "node:fs"
import { seconds } from "../../core/base/time.ts"
import { cardSnapshot } from "../../teaching/diagnosis/facts/snapshot.ts"
import type { DiagramRequest, ObjectGraph } from "../../worker/protocol/diagram.ts"
import type { CallRate, SystemMap } from "../../worker/protocol/map.ts"
import type { Visits } from "../../worker/protocol/visits.ts"
import { viewGraph } from "../../worker/views/graph/graph.ts"
import { MapFeed } from "../../worker/views/map/map-feed.ts"
import { ObjectTracker } from "../../worker/views/object-changes.ts"
import { VisitFeed } from "../../worker/views/visits/visit-feed.ts"
import { boot, type HeadlessCluster } from "../../world/cluster/headless-cluster.ts"
import { etcdSnapshot } from "../../world/cluster/observe.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"

export interface MapFrame {
  readonly graph: ObjectGraph
  readonly visits: Visits
  readonly system: SystemMap
  readonly rates: Readonly<Record<string, CallRate>>
}

type Limits = Pick<DiagramRequest, "withoutCauses" | "withoutGates">

export class MapWatcher {
  readonly cluster: HeadlessCluster
  /** The CPU time of the map's own part of the last frame. */
  mapCpuMillis = 0
  readonly #limits: Limits
  readonly #objects: ObjectTracker
  readonly #visits = new VisitFeed()
  readonly #feed = new MapFeed()
  #wallMillis = 0

  constructor(cluster: HeadlessCluster, limits: Limits = {}) {
    this.cluster = cluster
    this.#limits = limits
    this.#objects = new ObjectTracker(cluster.kernel.setup.epochMicros)
  }

  /** The frame of this moment. It counts as a second after the one before. */
  look(): MapFrame {
    const [{ kernel }, objects, limits] = [this.cluster, this.#objects, this.#limits]
    objects.replaceAll(etcdSnapshot(kernel)?.changes ?? [])
    const cluster = cardSnapshot(kernel)
    const graph = viewGraph(objects, ["kube-system"], {}, { ...limits, cluster })
    const options = { shows: "journeys", withCauses: !limits.withoutCauses, speed: 1 } as const
    const { visits, traffic } = this.#visits.take(kernel, objects, options)
    const wallMillis = (this.#wallMillis += 1_000)
    const before = process.threadCpuUsage()
    const { map, callRates } = this.#feed.take({ ...limits, objects, cluster, graph, traffic, speed: 1, wallMillis })
    const { user, system } = process.threadCpuUsage(before)
    this.mapCpuMillis = (user + system) / 1_000
    if (!map || !callRates) throw new Error("a new graph brought no map")
    return { graph, visits, system: map, rates: callRates }
  }

  /** Runs the cluster, with a frame after each second. */
  frames(count: number): readonly MapFrame[] {
    return Array.from({ length: count }, () => {
      this.cluster.run(seconds(1))
      return this.look()
    })
  }

  after(count: number): MapFrame {
    return this.frames(count).at(-1) ?? this.look()
  }

  sendVisitors(target: string, rate = 4): void {
    const settings = { path: "/", timeoutMillis: 2_000, from: "inside", keepAlive: false, arrivals: "even" } as const
    this.cluster.sendTraffic({ type: "traffic/start", id: "users", target, rate, ...settings })
  }
}

/** A cluster that runs the manifests of a file or a folder. */
export function runningManifests(path: string, { nodes = 3, namespace = "default", span = 60 } = {}): HeadlessCluster {
  const files = path.endsWith(".yaml") ? [path] : readdirSync(path).map((file) => `${path}/${file}`)
  const cluster = boot({ ...defaultTopology, nodes })
  if (namespace !== "default") cluster.enter(`kubectl create namespace ${namespace}`)
  const stdin = files.map((file) => readFileSync(file, "utf8")).join("\n---\n")
  const { problem } = cluster.command(`kubectl apply -n ${namespace} -f -`, { stdin })
  if (problem) throw new Error(problem)
  cluster.run(seconds(span))
  return cluster
}

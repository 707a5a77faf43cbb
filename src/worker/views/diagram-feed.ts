import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { seconds } from "../../core/base/time.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import { apiSnapshot, cardSnapshot, type ClusterSnapshot } from "../../teaching/diagnosis/facts/snapshot.ts"
import { readerOfKernel } from "../../world/cluster/cluster-reader.ts"
import { tablesIn } from "../../world/cluster/service-rules.ts"
import type { EventFeed } from "../history/event-feed.ts"
import type { History } from "../history/history.ts"
import { removedWorkers } from "../observers/host-view.ts"
import type { DiagramData, DiagramRequest, ObjectGraph } from "../protocol/diagram.ts"
import { failedDownloadIn } from "../protocol/downloads.ts"
import type { HistoryFacts } from "../protocol/history.ts"
import type { Frame } from "../protocol/protocol.ts"
import type { ScenarioRunView } from "../protocol/scenario.ts"
import { viewControlPlane, viewEtcd } from "./control-plane-view.ts"
import { viewDegradations } from "./degradations.ts"
import { desiredPods } from "./desired-pods.ts"
import { deliveryFacts } from "./graph/delivery.ts"
import { viewGraph } from "./graph/graph.ts"
import { readyImagesIn } from "./graph/versions.ts"
import { journalOf } from "../../world/cluster/journal/journal.ts"
import { haveSameTables } from "./graph/service-rules.ts"
import { HistoryFeed } from "./history/history-feed.ts"
import { viewDockerContainers, viewImages } from "./images.ts"
import { portReader } from "./listening-ports.ts"
import { viewMachines } from "./machine/machine-view.on-demand.ts"
import type { MapFeed } from "./map/map-feed.ts"
import { createMapFeed } from "./map/map-feed.on-demand.ts"
import { MarkFeed } from "./marks/mark-feed.ts"
import { MetricsFeed } from "./metrics/metrics-feed.ts"
import { viewPodStrain } from "./metrics/metrics-view.on-demand.ts"
import { viewNetwork } from "./network-view.ts"
import type { ObjectTracker } from "./object-changes.ts"
import { OtherBranch } from "./other-branch.ts"
import { viewPodActivity, type PodActivity } from "./pod-activity.ts"
import { viewPodDetail } from "./pod-detail.ts"
import { SequenceTracer } from "./sequence-view.ts"
import { noTraffic, VisitFeed, type Traffic, type VisitOptions } from "./visits/visit-feed.ts"

/** While time runs, the views are recomputed at most this often, and less often in a large cluster. */
const intervalMillis = 90
const intervalMillisPerObject = 0.1
/** A server can open its port without any object changing. */
const portsInterval = seconds(3)

type Strain = ReturnType<typeof viewPodStrain>

/** A served cluster has no history, and so no Sequence view and no other branches. */
type Source = History | Pick<History, "local">

/** Computes what the visible view asks for and returns what changed. It only reads the simulation. */
export class DiagramFeed {
  readonly #history: Source
  readonly #objects: ObjectTracker
  readonly #events: EventFeed
  readonly #turn: () => Promise<void>
  readonly #viewRun: (kernel: Kernel) => ScenarioRunView | undefined
  readonly #historyFeed = new HistoryFeed()
  readonly #sequence = new SequenceTracer()
  readonly #marks = new MarkFeed()
  readonly #other = new OtherBranch()
  readonly #visits = new VisitFeed()
  /** The JSON of each part as it was last sent. */
  readonly #sent = new Map([
    ["error", "null"],
    ["firingAlerts", "[]"],
  ])
  #metrics = new MetricsFeed()
  /** It lasts until a seek replaces the kernel, the policy changes or another view is shown. */
  #map: { readonly kernel: Kernel; readonly limits: string; readonly feed: MapFeed } | undefined
  #graph: ObjectGraph | undefined
  #showsMachines = true
  #tables: ReturnType<typeof tablesIn> = new Map()
  #strain: { readonly period: number; readonly byPod: Strain } = { period: -1, byPod: {} }
  #activity: { readonly moment: string; readonly value: PodActivity } | undefined
  /** The key of the Pod in the Pod view. */
  #shownPod = ""
  #last = { request: "", version: -1, wallMillis: -Infinity }

  constructor(
    history: Source,
    objects: ObjectTracker,
    events: EventFeed,
    turn: () => Promise<void>,
    viewRun: (kernel: Kernel) => ScenarioRunView | undefined = () => undefined,
  ) {
    this.#viewRun = viewRun
    this.#history = history
    this.#objects = objects
    this.#events = events
    this.#turn = turn
  }

  /** `speed` is in simulated seconds per second, and 0 during a skip. */
  async take(
    request: DiagramRequest,
    wallMillis: number,
    isRunning: boolean,
    speed = 1,
  ): Promise<Pick<Frame, "diagram" | "otherBranch" | "journeys">> {
    const current = { request: JSON.stringify(request), version: this.#objects.version, wallMillis }
    const isSameRequest = current.request === this.#last.request
    const interval = Math.max(
      isRunning ? intervalMillis : 0,
      this.#objects.all.size * intervalMillisPerObject - intervalMillis,
    )
    if (isSameRequest && wallMillis - this.#last.wallMillis < interval) return {}
    const objectsChanged = !isSameRequest || current.version !== this.#last.version
    this.#last = current
    if (!isSameRequest) this.#activity = undefined
    let data: DiagramData
    let otherBranch: Frame["otherBranch"]
    let journeys: Frame["journeys"]
    try {
      const { journeys: requests, traffic, ...visits } = this.#takeVisits(request, speed)
      journeys = requests
      const computed = await this.#compute(request, objectsChanged)
      this.#graph = computed.graph ?? this.#graph
      data = {
        ...visits,
        ...this.#marks.add(computed, {
          kernel: this.#history.local.kernel,
          objects: this.#objects,
          request,
          showsMachines: this.#showsMachines,
        }),
        ...this.#takeMap(request, traffic, speed, wallMillis),
        ...(request.parts.includes("history") && { history: await this.#viewHistory(request) }),
        ...this.#takeMetrics(request, wallMillis, isRunning),
        error: null,
      }
      otherBranch = await this.#otherBranch(request)
    } catch (error) {
      // The page offers to try a download again.
      if (failedDownloadIn(String(error))) throw error
      // A failed view must not stop the cluster. The next frame computes every part again.
      data = { error: String(error) }
      this.#last.version = -1
    }
    const changed = Object.entries(data).filter(([part, value]) => this.#isNew(part, value))
    return {
      ...(changed.length > 0 && { diagram: Object.fromEntries(changed) }),
      ...(otherBranch && { otherBranch }),
      ...(journeys?.length && { journeys }),
    }
  }

  /** Makes the next frame carry every part again. `showsMachines` is whether cards may use the machines' real state. */
  resendAll(showsMachines: boolean): void {
    this.#showsMachines = showsMachines
    this.#sent.clear()
    this.#metrics = new MetricsFeed()
    this.#last = { request: "", version: -1, wallMillis: -Infinity }
    this.close()
  }

  close(): void {
    this.#sequence.close()
    this.#other.close()
    this.#visits.close()
    this.#map = undefined
  }

  async #compute(
    {
      parts,
      hiddenNamespaces,
      selection,
      opened = selection,
      action,
      machines: chosenMachines,
      ...graphOptions
    }: DiagramRequest,
    objectsChanged: boolean,
  ): Promise<DiagramData> {
    const history = this.#history
    const { kernel } = history.local
    if (!parts.includes("sequence")) this.#sequence.close()
    const degradations = this.#showsMachines ? viewDegradations(kernel) : {}
    const machines = {
      removedMachines: removedWorkers(kernel),
      dockerContainers: viewDockerContainers(kernel),
      images: graphOptions.withImages && this.#showsMachines ? viewImages(kernel) : undefined,
    }
    const delivery = this.#showsMachines ? deliveryFacts(kernel) : undefined
    const portsAge = graphOptions.withoutPods ? 0 : Math.floor(kernel.now / portsInterval)
    const tables = this.#showsMachines && !graphOptions.withoutPods ? tablesIn(kernel) : new Map()
    const haveRulesChanged = !haveSameTables(tables, this.#tables)
    this.#tables = tables
    const changed =
      this.#isNew("machineFacts", [degradations, machines, delivery, portsAge]) || objectsChanged || haveRulesChanged
    const cluster = this.#showsMachines ? cardSnapshot(kernel) : apiSnapshot(kernel)
    const readsMachines = changed && this.#showsMachines && !graphOptions.withoutPods
    const strain = readsMachines && parts.includes("graph") ? this.#strainAt(kernel, portsAge) : undefined
    const ports = this.#showsMachines ? portReader(kernel) : undefined
    const pod =
      parts.includes("pod") && (this.#hasNewProbeResults(cluster) || changed)
        ? viewPodDetail(this.#objects, cluster, opened, hiddenNamespaces, degradations, { ...graphOptions, ports })
        : undefined
    if (pod) this.#shownPod = pod.object.key
    return {
      ...(objectsChanged && { desiredPods: desiredPods(this.#objects, hiddenNamespaces) }),
      ...(parts.includes("graph") &&
        changed && {
          graph: {
            ...viewGraph(this.#objects, hiddenNamespaces, degradations, {
              ...graphOptions,
              cluster,
              delivery,
              tables,
              readyImages: readyImagesIn(journalOf(kernel)),
              pushed: machines.images?.["registry"],
              instant: kernel.setup.epochMicros + kernel.now,
              strain,
              activityOf: readsMachines ? (pods) => this.#activityAt(kernel, portsAge, pods) : undefined,
            }),
            ...machines,
          },
        }),
      ...(pod !== undefined && { pod }),
      ...(parts.includes("machines") && {
        machines: viewMachines(kernel, { ...graphOptions, selection: opened, machines: chosenMachines }),
      }),
      ...(parts.includes("etcd") && { etcd: viewEtcd(kernel) }),
      ...(parts.includes("controlPlane") && { controlPlane: viewControlPlane(kernel, selection) }),
      ...(parts.includes("network") && { network: viewNetwork(kernel, this.#objects.all, hiddenNamespaces) }),
      ...(parts.includes("sequence") &&
        "branch" in history && { sequence: await this.#sequence.view(history, action, this.#turn) }),
    }
  }

  #takeVisits(
    { parts, only, withoutJourneys, withoutCauses }: DiagramRequest,
    speed: number,
  ): DiagramData & Pick<Frame, "journeys"> & { readonly traffic: Traffic } {
    if (!parts.includes("visits")) {
      this.#visits.close()
      return { traffic: noTraffic }
    }
    const shows: VisitOptions["shows"] = only ? "outcomes" : withoutJourneys ? "ways" : "journeys"
    return this.#visits.take(this.#history.local.kernel, this.#objects, { shows, withCauses: !withoutCauses, speed })
  }

  #takeMap(request: DiagramRequest, traffic: Traffic, speed: number, wallMillis: number): DiagramData {
    const { kernel } = this.#history.local
    const limits = `${request.withoutCauses} ${request.withoutGates}`
    if (this.#map?.kernel !== kernel || this.#map.limits !== limits || !request.parts.includes("map"))
      this.#map = undefined
    if (!request.parts.includes("map") || !this.#graph) return {}
    this.#map ??= { kernel, limits, feed: createMapFeed() }
    const cluster = this.#showsMachines ? cardSnapshot(kernel) : apiSnapshot(kernel)
    return this.#map.feed.take({
      ...request,
      objects: this.#objects,
      cluster,
      graph: this.#graph,
      traffic,
      speed,
      wallMillis,
    })
  }

  /** Prometheus is asked once in each `period`. */
  #strainAt(kernel: Kernel, period: number): Strain {
    if (this.#strain.period !== period) {
      const prometheus = readerOfKernel(kernel).monitoring()
      this.#strain = { period, byPod: prometheus.type === "running" ? viewPodStrain(prometheus) : {} }
    }
    return this.#strain.byPod
  }

  /** The machines are read once in each `period`, however often objects change. */
  #activityAt(kernel: Kernel, period: number, pods: readonly Pod[]): PodActivity {
    const moment = `${"branch" in this.#history ? this.#history.branch.id : 0} ${period}`
    if (this.#activity?.moment !== moment) this.#activity = { moment, value: viewPodActivity(kernel, pods) }
    return this.#activity.value
  }

  #viewHistory(request: DiagramRequest): Promise<HistoryFacts> {
    const withoutCauses = request.withoutCauses === true || !this.#showsMachines
    return this.#historyFeed.view(this.#history, { ...request, withoutCauses }, this.#viewRun, this.#turn)
  }

  /** A probe's result changes no object until it reaches its threshold. */
  #hasNewProbeResults({ runtime }: ClusterSnapshot): boolean {
    const pod = this.#objects.all.get(this.#shownPod) as Pod | undefined
    return this.#isNew("probes", pod && runtime ? runtime.probeWorkers(pod) : [])
  }

  #takeMetrics(
    { parts, metrics, hiddenNamespaces }: DiagramRequest,
    wallMillis: number,
    isRunning: boolean,
  ): DiagramData {
    const history = this.#history
    const cluster = {
      kernel: history.local.kernel,
      objects: this.#objects.all,
      lines: this.#events.eventLog.lines,
      hiddenNamespaces,
    }
    const branch = "branch" in history ? history.branch.id : 0
    return this.#metrics.take(cluster, parts.includes("metrics") ? metrics : undefined, {
      branch,
      isRunning,
      wallMillis,
    })
  }

  async #otherBranch(request: DiagramRequest): Promise<Frame["otherBranch"]> {
    const { parts, otherBranch } = request
    if (!("branch" in this.#history)) return undefined
    const { branches, branch: current } = this.#history
    const other = branches.find(({ id }) => id === otherBranch && id !== current.id)
    // The History view shows the whole of the other branch, and needs no copy in lockstep.
    if (other && !parts.includes("history")) return this.#other.view(this.#history, other.id, request, this.#turn)
    this.#other.close()
    return undefined
  }

  #isNew(part: string, value: unknown): boolean {
    const json = JSON.stringify(value)
    if (this.#sent.get(part) === json) return false
    this.#sent.set(part, json)
    return true
  }
}

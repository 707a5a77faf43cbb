// Levels of knowledge are enforced only here: the session filters frames and refuses requests. The page draws what it gets.
import type { Micros } from "../../core/base/time.ts"
import type { DiagramData, DiagramRequest } from "../protocol/diagram.ts"
import type { KnowledgeRequest } from "../protocol/knowledge.ts"
import type { EventLogLine, Frame, HostView, WorkerRequest } from "../protocol/protocol.ts"
import type { ScenarioRunView } from "../protocol/scenario.ts"
import type { TrafficView } from "../protocol/traffic.ts"
import { highestLevel, type Knowledge } from "../../world/scenarios/knowledge.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import type { TimedListing } from "../../machine/terminal/listings.ts"
import { keysIn } from "./sightings.ts"
import { SeenFeed } from "./seen-feed.ts"
import { optionalAddonNames } from "../../core/base/addons.ts"

type Run = Pick<ScenarioRunView, "begunAt" | "knowledge" | "asksCause">

/** The requests whose answers show more than the lowest level does, with the level that each needs. */
const requiredLevel: Partial<Record<WorkerRequest["type"], Knowledge>> = {
  peek: "API",
  why: "API",
  compare: "API",
  survey: "Everything",
  requests: "Everything",
  follow: "Everything",
  "what-if/list": "Everything",
  "what-if/run": "Everything",
}

/** The parts of the diagram that are computed from API objects alone, and those that Prometheus would show. */
const apiParts: DiagramRequest["parts"] = ["desiredPods", "graph", "pod", "history", "metrics"]

/** Decides the level of knowledge, and removes from each frame what that level does not show. */
export class KnowledgeFilter {
  #level: Knowledge = "Everything"
  /** The level of the last frame. */
  #sentLevel: Knowledge = "Everything"
  /** The current run or, after a rewind to before its start, the run that follows. */
  #run: Run | undefined
  #isBeforeRun = false
  /** The levels that the user chose, and that hints revealed, by when their run began. A rewind does not undo them. */
  readonly #chosen = new Map<Micros | null, Knowledge>()
  readonly #revealed = new Map<Micros | null, Knowledge>()
  /** The real state of every machine, to send again when the level changes. */
  readonly #hosts = new Map<string, HostView>()
  #seen = new SeenFeed()
  /** Whether each object that a command has shown was printed in full. A rewind does not undo that either. */
  readonly #shownObjects = new Map<string, boolean>()
  readonly #notedListings = new WeakSet<TimedListing>()

  get shownObjects(): ReadonlyMap<string, boolean> {
    return this.#shownObjects
  }

  /** Notes what commands have shown. */
  note(listings: readonly TimedListing[]): void {
    for (const listing of listings) {
      if (this.#notedListings.has(listing)) continue
      this.#notedListings.add(listing)
      for (const key of keysIn(listing))
        this.#shownObjects.set(key, listing.format === "object" || this.#shownObjects.get(key) === true)
    }
  }

  get level(): Knowledge {
    return this.#level
  }

  choose({ level, run }: KnowledgeRequest): void {
    const key = run === null && this.#isBeforeRun ? this.#begunAt : run
    this.#chosen.set(key, level)
    this.#revealed.delete(key)
  }

  /** Sets the level for the current run. Returns whether the next frame must carry everything again. */
  update(run: Run | undefined, isInPast: boolean): boolean {
    // Before a run's start, the event log and the timeline would still show its future.
    // A branch from before an incident's start could be compared with the incident.
    this.#isBeforeRun = !run && this.#run !== undefined && (isInPast || this.#run.asksCause === true)
    if (!this.#isBeforeRun) this.#run = run
    const key = this.#begunAt
    if (this.#run?.knowledge) this.#revealed.set(key, highestLevel(this.#run.knowledge, this.#revealed.get(key)))
    // In an incident only hints, which cost points, reveal more.
    this.#level = highestLevel(this.#revealed.get(key), this.#run?.asksCause ? undefined : this.#chosen.get(key))
    return this.#level !== this.#sentLevel
  }

  get #begunAt(): Micros | null {
    return this.#run?.begunAt ?? null
  }

  allows({ type }: Pick<WorkerRequest, "type">): boolean {
    return highestLevel(this.#level, requiredLevel[type] ?? "Commands") === this.#level
  }

  /** The part of a request that may be computed from the real cluster. */
  diagramRequest(request: DiagramRequest | undefined): DiagramRequest | undefined {
    if (this.#level === "Everything" || !request) return request
    // An engineer on call has dashboards. At this level the page cannot tell that add-ons are installed, to hide them.
    if (this.#level === "Commands")
      return {
        parts: request.parts.filter((part) => part === "metrics" || part === "history"),
        historyRange: request.historyRange,
        only: [...this.#shownObjects.keys()],
        hiddenNamespaces: [...request.hiddenNamespaces, ...optionalAddonNames],
        metrics: request.metrics,
      }
    return { ...request, parts: request.parts.filter((part) => apiParts.includes(part)), otherBranch: undefined }
  }

  /** `unrecorded` is what commands in copies of the cluster have shown. */
  filter(
    frame: Frame,
    kernel: Kernel,
    request: DiagramRequest | undefined,
    unrecorded: readonly TimedListing[] = [],
  ): Frame {
    const level = this.#level
    const hasChanged = level !== this.#sentLevel
    this.#sentLevel = level
    if (hasChanged) this.#seen = new SeenFeed()
    for (const key of frame.gone) if (key.startsWith("hosts/")) this.#hosts.delete(key.slice("hosts/".length))
    for (const host of frame.hosts) this.#hosts.set(host.name, host)
    const whole = hasChanged ? { ...frame, hosts: [...this.#hosts.values()] } : frame
    if (level === "Everything") return whole
    const reported = asReportedByApi(whole, level)
    if (level === "API") return reported
    const seen = this.#seen.take(kernel, this.#begunAt ?? (0 as Micros), request, unrecorded)
    const { diagram: real = {}, ...withoutDiagram } = reported
    const diagram = { ...seen.diagram, ...dashboardsIn(real) }
    return {
      ...withoutDiagram,
      ...seen,
      ...(Object.keys(diagram).length > 0 && { diagram }),
      gone: [...frame.gone.filter((key) => key.startsWith("hosts/")), ...seen.gone],
      objects: [],
      lines: frame.lines.filter(isOwnLine),
      timeline: frame.timeline && {
        ...frame.timeline,
        activity: { ...frame.timeline.activity, counts: [] },
        ready: { at: [], values: [] },
      },
    }
  }
}

const dashboardsIn = ({ metrics, firingAlerts, incidentAlerts, history }: DiagramData): DiagramData => ({
  ...(history && { history }),
  ...(metrics && { metrics: metrics.type === "not running" ? { ...metrics, pod: undefined } : metrics }),
  ...(firingAlerts && { firingAlerts }),
  ...(incidentAlerts !== undefined && { incidentAlerts }),
})

/** It names each field that it keeps, so that a new field of a frame is hidden until it is listed here. */
function asReportedByApi(frame: Frame, knowledge: Knowledge): Frame {
  const { type, now, playing, skipping, actualSpeed, eventsHandled, branch, end, timeline, following } = frame
  const { nodes, pods, resources, objects, gone, diagram, files, resetLines, scenarioRun } = frame
  return {
    type,
    now,
    playing,
    skipping,
    actualSpeed,
    eventsHandled,
    branch,
    end,
    timeline,
    following,
    nodes,
    pods,
    resources,
    objects,
    gone,
    resetLines,
    knowledge,
    ...(diagram && { diagram }),
    ...(files && { files }),
    hosts: frame.hosts.map(unobserved),
    hops: [],
    requests: { type: "hidden" },
    lines: frame.lines.filter((line) => line.revision !== undefined || isOwnLine(line)),
    traffic: frame.traffic && asSeenByUsers(frame.traffic),
    scenarioRun,
  }
}

/** Whether a line reports the user's own action, or a step that the scenario does not hide. */
const isOwnLine = ({ tone, say }: EventLogLine): boolean => tone === "learner" || /^(play|fault|skip)\//.test(say)

/** The user knows which machines exist, and can open shells on them. */
const unobserved = ({ name, role, zone, address, console, hasImage }: HostView): HostView => ({
  name,
  role,
  zone,
  address,
  condition: "up",
  cut: false,
  processes: [],
  unobserved: true,
  ...(console && { console }),
  ...(hasImage && { hasImage }),
})

/** Users see how each request ended, but not where it went. */
const asSeenByUsers = ({ ids, flows }: TrafficView): TrafficView => ({
  ids,
  flows: flows.map((flow) => ({
    ...flow,
    paths: [],
    spans: flow.spans.map((span) => ({ ...span, endpoints: {}, failing: {} })),
  })),
})

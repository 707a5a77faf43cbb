// Removes from each frame what the level of knowledge does not show. The page draws what it gets.
import type { Micros } from "../../core/base/time.ts"
import type { DiagramData, DiagramRequest } from "../protocol/diagram.ts"
import type { RunPolicy } from "../protocol/policy.ts"
import type { EventLogLine, Frame, HostView } from "../protocol/protocol.ts"
import type { ScenarioRunView } from "../protocol/scenario.ts"
import type { TrafficView } from "../protocol/traffic.ts"
import type { Knowledge } from "../../world/scenarios/knowledge.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import type { TimedListing } from "../../machine/terminal/listings.ts"
import { keysIn } from "./sightings.ts"
import { SeenFeed } from "./seen-feed.ts"
import { optionalAddonNames } from "../../core/base/addons.ts"

/** The parts of the diagram that are computed from API objects alone, and those that Prometheus would show. */
const apiParts: DiagramRequest["parts"] = ["desiredPods", "graph", "visits", "map", "pod", "history", "metrics"]

interface FilterOptions {
  readonly policy: RunPolicy
  readonly request: DiagramRequest | undefined
  /** What commands in copies of the cluster have shown. */
  readonly unrecorded: readonly TimedListing[]
}

export class KnowledgeFilter {
  /** The level of the last frame. */
  #sentLevel: Knowledge = "Everything"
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

  /** Whether a frame at this level must carry everything again. */
  isNewLevel(level: Knowledge): boolean {
    return level !== this.#sentLevel
  }

  /** The part of a request that may be computed from the real cluster. */
  diagramRequest(requested: DiagramRequest, { level, can }: RunPolicy): DiagramRequest {
    const parts = requested.parts.filter((part) => part !== "history" || can.seeHistory)
    const request = {
      ...requested,
      parts,
      withoutCauses: !can.seeCauses,
      withoutGates: !can.seeGates,
      withoutJourneys: !can.seeRequestPaths,
    }
    if (level === "Everything") return request
    // An engineer on call has dashboards. At this level the page cannot tell that add-ons are installed, to hide them.
    if (level === "Commands")
      return {
        parts: request.parts.filter((part) => ["metrics", "history", "visits"].includes(part)),
        historyRange: request.historyRange,
        withoutCauses: request.withoutCauses,
        only: [...this.#shownObjects.keys()],
        hiddenNamespaces: [...request.hiddenNamespaces, ...optionalAddonNames],
        metrics: request.metrics,
      }
    return { ...request, parts: request.parts.filter((part) => apiParts.includes(part)), otherBranch: undefined }
  }

  filter(frame: Frame, kernel: Kernel, { policy, request, unrecorded }: FilterOptions): Frame {
    const { level, runBegunAt = 0 as Micros } = policy
    const hasChanged = level !== this.#sentLevel
    this.#sentLevel = level
    if (hasChanged) this.#seen = new SeenFeed()
    for (const key of frame.gone) if (key.startsWith("hosts/")) this.#hosts.delete(key.slice("hosts/".length))
    for (const host of frame.hosts) this.#hosts.set(host.name, host)
    const whole = hasChanged ? { ...frame, hosts: [...this.#hosts.values()] } : frame
    if (level === "Everything") return whole
    const reported = asReportedByApi(whole)
    if (level === "API") return reported
    const seen = this.#seen.take(kernel, runBegunAt, request, unrecorded)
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

/** A run without its goals' expressions, their values, and the parameters that its hidden steps may use. */
export const withoutExpressions = (run: ScenarioRunView): ScenarioRunView => ({
  ...run,
  params: {},
  goals: run.goals.map((goal) => ({ ...goal, text: "", evidence: "" })),
})

const dashboardsIn = ({
  metrics,
  firingAlerts,
  incidentAlerts,
  history,
  visits,
  tallies,
}: DiagramData): DiagramData => ({
  ...(visits && { visits }),
  ...(tallies && { tallies }),
  ...(history && { history }),
  ...(metrics && { metrics: metrics.type === "not running" ? { ...metrics, pod: undefined } : metrics }),
  ...(firingAlerts && { firingAlerts }),
  ...(incidentAlerts !== undefined && { incidentAlerts }),
})

/** It names each field that it keeps, so that a new field of a frame is hidden until it is listed here. */
function asReportedByApi(frame: Frame): Frame {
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

import type { MarkEntry, PodFacts } from "../cluster/journal/journal.ts"
import type { MachineFailure } from "../cluster/journal/statuses.ts"
import type { Delay, FailureSpan, Interval, Lane, RequestCount, StateSpan } from "./contract.ts"
import { clipTo, includesTime, joinAdjacent, overlaps, toSeconds } from "./intervals.ts"
import { historyCauseOf, type HeldStatus, type Track } from "./tracks.ts"
import { byText } from "../../core/api/go-json.ts"
import { groupBy } from "../../core/base/group.ts"

export interface LaneSources {
  readonly tracks: ReadonlyMap<string, Track>
  readonly window: Interval
  readonly requests: ReadonlyMap<string, readonly RequestCount[]>
  readonly withoutCauses: boolean
  /** The topology's `delays.routing`. */
  readonly routingSeconds: number
}

const laneTypes: Readonly<Record<string, Lane["type"]>> = {
  pods: "pod",
  nodes: "node",
  hosts: "node",
  leases: "leader",
  endpoints: "service",
}

/** Nodes come first. The Pods of a workload follow it, oldest first and then by node, so two runs have the same order. */
export function readLanes(sources: LaneSources): readonly Lane[] {
  const { tracks, window } = sources
  const shown = [...tracks.values()].filter(
    ({ key, statuses }) =>
      statuses.some((each) => overlaps(each, window)) &&
      // A machine with a Node shares that Node's lane.
      !(key.startsWith("hosts/") && tracks.has(key.replace("hosts/", "nodes/"))),
  )
  const versions = versionsOf([...tracks.values()], window)
  const lanes = shown.map((track) => laneOf(track, sources, versions))
  const startOf = ({ spans }: Lane): number => Math.ceil((spans[0]?.from ?? window.from) - window.from)
  const nodeOf = ({ spans, group }: Lane): string =>
    group.startsWith("statefulsets/") ? "" : (spans.at(-1)?.node ?? "~")
  return lanes.toSorted(
    (a, b) =>
      byText(a.group, b.group) ||
      Number(a.type === "pod") - Number(b.type === "pod") ||
      startOf(a) - startOf(b) ||
      byText(nodeOf(a), nodeOf(b)) ||
      byText(a.key, b.key),
  )
}

function laneOf(track: Track, sources: LaneSources, versions: ReadonlyMap<string, Version>): Lane {
  const { key, statuses, marks } = track
  const { window, withoutCauses } = sources
  const type = laneTypes[key.split("/")[0] ?? ""] ?? "workload"
  const name = key.slice(key.lastIndexOf("/") + 1)
  const spans = statuses.map(({ pod, detail, ...span }): StateSpan => {
    const version = pod && versions.get(templateKey(pod))
    return {
      ...span,
      ...(detail && !withoutCauses && { detail }),
      ...(pod?.node && { node: pod.node }),
      ...version,
    }
  })
  const failures = type === "node" ? failuresOn(name, sources) : podFailures(statuses, sources)
  const requests = sources.requests.get(key) ?? []
  const shownMarks = marks.filter(({ at }) => includesTime(window, toSeconds(at)))
  return {
    key: key.replace(/^endpoints\//, "services/"),
    type,
    name,
    group: type === "workload" ? key : (statuses.at(-1)?.pod?.group ?? ""),
    spans: key.startsWith("hosts/") ? [] : clipTo(window, joinAdjacent(spans, isSameState)),
    failures: clipTo(window, failures),
    marks: shownMarks.map((entry) => ({
      ...historyCauseOf(entry),
      type: entry.mark,
      detail: entry.detail,
      ...(entry.container && { container: entry.container }),
      ...(entry.failures && { failures: entry.failures }),
    })),
    delays: [
      ...(requests.length > 0 ? routingDelays(statuses, sources) : []),
      ...shownMarks.flatMap((mark) => delayBefore(mark, marks, failures, requests) ?? []),
    ],
    requests,
  }
}

const isSameState = (a: StateSpan, b: StateSpan): boolean =>
  a.state === b.state && a.look === b.look && a.detail === b.detail && a.version === b.version

const failuresOn = (machine: string, { tracks }: LaneSources): readonly FailureSpan[] =>
  tracks
    .get(`hosts/${machine}`)
    ?.statuses.map(({ from, until, state }) => ({ from, until, failure: state as MachineFailure })) ?? []

/** Containers keep running without their kubelet. */
function podFailures(statuses: readonly HeldStatus[], sources: LaneSources): readonly FailureSpan[] {
  const parts = statuses.flatMap((status) => clipTo(status, failuresOn(status.pod?.node ?? "", sources)))
  return joinAdjacent(parts, (a, b) => a.failure === b.failure).filter(({ failure }) => failure !== "kubeletStopped")
}

/** The time until a fault is detected counts from its first sign: a machine's failure, or a failed request or probe. */
function delayBefore(
  { wait, at, mark, container }: MarkEntry,
  marks: readonly MarkEntry[],
  failures: readonly FailureSpan[],
  requests: readonly RequestCount[],
): Delay | undefined {
  if (!wait) return undefined
  const [since, until] = [toSeconds(wait.since), toSeconds(at)]
  let from = since
  let type: Delay["type"] = wait.type
  if (wait.type === "heartbeat") from = failures.find((each) => includesTime(each, until))?.from ?? since
  if (wait.type === "probe") {
    const firstProbe = marks.findLast(
      (each) => each.at <= at && each.mark === mark && each.container === container && each.failures?.[0] === 1,
    )
    const firstRequest = requests.find((each) => each.failed > 0 && each.from >= since)
    from = Math.min(toSeconds(firstProbe?.at ?? at), firstRequest?.from ?? until)
    if (!firstRequest || firstRequest.from > until) type = "probeFailures"
  }
  return until - from < 0.5 ? undefined : { from, until, type, setting: wait.setting }
}

/** A Pod still gets requests for a while after it has stopped being ready. */
function routingDelays(statuses: readonly HeldStatus[], { routingSeconds, window }: LaneSources): readonly Delay[] {
  if (routingSeconds === 0) return []
  return statuses
    .filter(({ look }, i) => look !== "ready" && statuses[i - 1]?.look === "ready")
    .map(({ from }): Delay => ({ from, until: from + routingSeconds, type: "routing", setting: "routing delay" }))
    .filter(({ until }) => includesTime(window, until))
}

const templateKey = ({ group, template }: PodFacts): string => `${group} ${template}`

type Version = Required<Pick<StateSpan, "version" | "versionIndex">>

const imageOf = ({ image }: PodFacts): string => image.replace(/@.*/, "").replace(/.*\//, "")

/** Names and numbers the templates of each workload that has several within the window. */
function versionsOf(tracks: readonly Track[], window: Interval): ReadonlyMap<string, Version> {
  const statuses = tracks
    .flatMap((track) => track.statuses.flatMap(({ pod, look, from, until }) => (pod ? { pod, look, from, until } : [])))
    .toSorted((a, b) => a.from - b.from)
  const versions = new Map<string, Version>()
  for (const own of groupBy(statuses, ({ pod }) => pod.group).values()) {
    const shown = own.filter((each) => overlaps(each, window))
    const templates = [...new Map(shown.map(({ pod }) => [templateKey(pod), imageOf(pod)]))]
    if (templates.length < 2) continue
    // Images from before the window count too, so that a version keeps its number when the window moves.
    // As in the diagram, an image that has never run, such as a misspelt one, takes no number from the next.
    const readyFirst = own.toSorted((a, b) => Number(b.look === "ready") - Number(a.look === "ready"))
    const images = [...new Set(readyFirst.map(({ pod }) => imageOf(pod)))]
    const hasOwnImages = new Set(templates.map(([, image]) => image)).size === templates.length
    const oldIndex = images.indexOf(templates[0]?.[1] ?? "")
    for (const [i, [key, image]] of templates.entries()) {
      if (hasOwnImages) versions.set(key, { version: image, versionIndex: images.indexOf(image) })
      else if (i < templates.length - 1) versions.set(key, { version: "old", versionIndex: oldIndex })
      else versions.set(key, { version: "new", versionIndex: oldIndex + 1 })
    }
  }
  return versions
}

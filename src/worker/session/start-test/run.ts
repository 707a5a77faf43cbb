// One run of a manifest, until each of its paths has an end.
import { probesOf } from "../../../core/api/images/stand-in.ts"
import type { Container, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { builtinRegistry } from "../../../core/api/kinds/index.ts"
import { nameOf, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { seconds } from "../../../core/base/time.ts"
import { gatewayGroup } from "../../../kubernetes/addons/gateway/types.ts"
import { quoted } from "../../../machine/shell/index.ts"
import { clusterSnapshot, type ClusterSnapshot } from "../../../teaching/diagnosis/facts/snapshot.ts"
import { apiTrack } from "../../../teaching/path/api/api-track.ts"
import { endOf, focusOf, type Track } from "../../../teaching/path/contract.ts"
import { objectPath } from "../../../teaching/path/object-path.ts"
import { ownObjects } from "../../../teaching/resilience/application.ts"
import type { Assumption, Choices } from "../../../teaching/resilience/assumptions/contract.ts"
import { waitingInitContainer } from "../../../teaching/resilience/assumptions/init-containers.ts"
import type { Preparation } from "../../../teaching/resilience/assumptions/preparation.ts"
import { kindOf, namespaceOf } from "../../../teaching/resilience/manifest.ts"
import { containersOf } from "../../../teaching/resilience/pod-specs.ts"
import { startCluster, type TestCluster } from "../../../teaching/resilience/test-cluster.ts"
import { viewHosts } from "../../observers/host-view.ts"
import { assumptionsBehind, withAssumedGates, workloadsBehind } from "./assumed-gates.ts"
import { refusedTrack, trackIdOf } from "./refused-track.ts"

export interface RunTrack {
  readonly track: Track
  /** The object of the text that it belongs to. */
  readonly object: JsonObject
  /** Those whose Pods it leads to. */
  readonly workloads: readonly JsonObject[]
  /** Those on which it depends. */
  readonly assumptions: readonly Assumption[]
}

export interface Run {
  readonly tracks: readonly RunTrack[]
  readonly assumptions: readonly Assumption[]
  readonly choices: Choices
  /** The init containers that were skipped. */
  readonly waiting: readonly Container[]
}

const stepSeconds = 5
/** Long enough for a database to start, and for a container to crash several times. */
const timeoutSeconds = 90
/** An autoscaler has its first metrics after this long. */
const metricsSeconds = 60
const delaySecondsMax = 600

export function runOnce(objects: readonly JsonObject[], choices: Choices, skipped: readonly Container[]): Run {
  if (objects.length === 0) return { tracks: [], assumptions: [], choices, waiting: skipped }
  const started = startCluster(objects, { seed: 1, choices, waiting: skipped, hasRoutes: true })
  const { cluster, preparation } = started
  for (const cronJob of preparation.all("CronJob")) {
    const name = nameOf(cronJob)
    const words = [`${name.slice(0, 50)}-test`, `--from=cronjob/${name}`, "-n", namespaceOf(cronJob)]
    cluster.command(`kubectl create job ${quoted(words)}`)
  }
  const snapshot = (): ClusterSnapshot => clusterSnapshot(cluster.kernel, viewHosts(cluster.kernel))
  const refusals = refusedObjects(started, snapshot())
  const read = (): readonly (readonly Track[])[] => {
    const now = snapshot()
    return preparation.objects.map((object) => refusals.get(object) ?? tracksOf(object, now))
  }
  const delay = latestVerdict(preparation)
  const runUntil = (holds: (track: Track) => boolean, within: number): void =>
    void cluster.runUntil(() => read().flat().every(holds), seconds(within), seconds(stepSeconds))
  cluster.run(seconds(delay + stepSeconds))
  runUntil((track) => track.subject === "api" || (!endOf(track) && !focusOf(track)?.isSuspect), timeoutSeconds)
  // A container that keeps crashing runs for a moment each time.
  runUntil((track) => endOf(track) !== undefined || !focusOf(track)?.isSuspect, timeoutSeconds)

  const waiting = ownObjects<Pod>(cluster, "pods")
    .flatMap((pod) => waitingInitContainer(pod) ?? [])
    .filter(({ name }) => !skipped.some((known) => known.name === name))
  if (waiting.length > 0) return runOnce(objects, choices, [...skipped, ...waiting])
  const tracks = read().flatMap((own, i) => {
    const object = preparation.objects[i] as JsonObject
    return own.map((track, k): RunTrack => {
      const assumptions = assumptionsBehind(object, track, preparation)
      const id = trackIdOf(object) + (k === 0 ? "" : ` ${k}`)
      const workloads = workloadsBehind(object, track, preparation)
      return { track: withAssumedGates({ ...track, id }, assumptions, choices), object, workloads, assumptions }
    })
  })
  return { tracks, assumptions: preparation.assumptions, choices, waiting: skipped }
}

/** The seconds after which a probe that keeps failing has had its effect, and a stand-in has done what it was told. */
function latestVerdict({ workloads, choices, objects }: Preparation): number {
  const probes = workloads
    .flatMap(({ spec }) => containersOf(spec))
    .flatMap((container) => probesOf(container as Container))
  const ofProbes = probes.map(
    ({ initialDelaySeconds = 0, periodSeconds = 10, failureThreshold = 3 }) =>
      initialDelaySeconds + periodSeconds * failureThreshold,
  )
  const stated = Object.entries(choices).flatMap(([id, value]) => (id.startsWith("start/") ? Number(value) : []))
  const ofMetrics = objects.some((object) => kindOf(object) === "HorizontalPodAutoscaler") ? metricsSeconds : 0
  return Math.min(delaySecondsMax, Math.max(0, ...ofProbes, ...stated) + ofMetrics) + 2 * stepSeconds
}

function keyOf(object: JsonObject): string | undefined {
  const kind = builtinRegistry.byKind(textAt(object, "apiVersion"), kindOf(object))
  const plural = kindOf(object) === "HTTPRoute" ? `httproutes.${gatewayGroup}` : kind?.namespaced && kind.plural
  return plural ? `${plural}/${namespaceOf(object)}/${nameOf(object)}` : undefined
}

function tracksOf(object: JsonObject, snapshot: ClusterSnapshot): readonly Track[] {
  const key = keyOf(object)
  if (key === undefined) return []
  const tracks = objectPath(key, snapshot)?.tracks ?? []
  const isRoute = kindOf(object) === "Ingress" || kindOf(object) === "HTTPRoute"
  return tracks.map((track) =>
    isRoute && typeof track.label === "string" && track.label.startsWith("/")
      ? { ...track, label: `${kindOf(object)} ${track.label}` }
      : track,
  )
}

/** The objects that this cluster has refused, although they are valid by themselves. */
function refusedObjects(
  { preparation, applied }: TestCluster,
  snapshot: ClusterSnapshot,
): ReadonlyMap<JsonObject, readonly Track[]> {
  const refusals = preparation.objects.flatMap((object) => {
    const [kind, name] = [kindOf(object), nameOf(object)]
    const label = `${kind} ${name}`
    // Such as "deployment.apps/web created".
    const isApplied = (line: string): boolean =>
      line.startsWith(kind.toLowerCase()) && line.split(" ")[0]?.endsWith(`/${name}`) === true
    if (applied.problem === "" || applied.output.split("\n").some(isApplied)) return []
    const request = snapshot.refusal(
      (entry) =>
        entry.name === name && entry.verb !== "get" && entry.resource.startsWith(kind.toLowerCase().slice(0, -1)),
    )
    const lines = applied.problem.split("\n")
    const error = lines.find((line) => line.includes(`"${name}"`)) ?? lines.find((line) => !line.startsWith("Warning"))
    const track = request
      ? { ...apiTrack(request, snapshot), label }
      : refusedTrack(object, { message: error?.replace(/^exit \d+: /, "") ?? "" })
    return [[object, [track]] as const]
  })
  return new Map(refusals)
}

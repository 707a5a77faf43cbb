import { isReady } from "../api/kinds/core/pod/types.ts"
import { groupBy } from "../base/group.ts"
import { refusal, success, type Result } from "../base/result.ts"
import { minutes, seconds } from "../base/time.ts"
import { boot, type HeadlessCluster } from "../cluster/headless-cluster.ts"
import { defaultTopology, type Topology } from "../cluster/topology.ts"
import { standIn } from "../containers/images/index.ts"
import { areWorkloadsReady } from "../scenarios/workload-readiness.ts"
import { podsIn, targetsIn, type Target } from "./application.ts"
import { disruptions, type Disruption } from "./disruptions.ts"
import type { DisruptionResult, Loss, Report } from "./report.ts"
import { runTrial, type Trial } from "./trial.ts"

/** Two nodes in each zone, so that losing a node differs from losing a zone. */
const topology: Topology = { ...defaultTopology, zones: 3, nodes: 6 }
const requestsPerSecond = 10
const targetsMax = 5
const podsMax = 100

export interface TestOptions {
  readonly seeds: number
  /** Defaults to all. */
  readonly only?: readonly string[] | undefined
  readonly onProgress?: (done: number, total: number) => void
}

/** Runs a manifest under traffic through each disruption, on a fresh cluster for each seed. */
export function testManifest(manifest: string, { seeds, only, onProgress }: TestOptions): Result<Report> {
  const chosen = disruptions.filter(({ name }) => only?.includes(name) ?? true)
  const trials = new Map<Disruption, Trial[]>(chosen.map((disruption) => [disruption, []]))
  const services = new Set<string>()
  const limits = new Set<string>()
  let done = 0
  for (let seed = 1; seed <= seeds; seed++) {
    const serving = deploy(manifest, seed)
    if (!serving.ok) return serving
    const { stage: cluster, targets } = serving.value
    for (const { name } of targets.values()) services.add(name)
    for (const limit of serving.value.limits) limits.add(limit)
    for (const [disruption, results] of trials) {
      results.push(runTrial(cluster.fork(), disruption, targets))
      onProgress?.(++done, seeds * chosen.length)
    }
  }
  const results = [...trials].map(([disruption, each]) => summarize(disruption, each))
  return success({ seeds, services: [...services], disruptions: results, limits: [...limits] })
}

interface Serving {
  readonly stage: HeadlessCluster
  readonly targets: ReadonlyMap<string, Target>
  readonly limits: readonly string[]
}

/** A cluster in which the manifest runs and answers its traffic. */
function deploy(manifest: string, seed: number): Result<Serving> {
  const cluster = boot({ ...topology, seed })
  const { output, problem } = cluster.command("kubectl apply -f -", { stdin: manifest })
  if (problem !== "") return refusal(`kubectl apply failed:\n${output.trim()}`)
  const { targets: found, skipped } = targetsIn(cluster)
  if (found.length === 0)
    return refusal(["The manifest needs a Service with a selector, to send the traffic to.", ...skipped].join("\n"))
  cluster.run(seconds(10))
  if (podsIn(cluster).length > podsMax) return refusal(`The test takes at most ${podsMax} Pods. Lower the replicas.`)
  const isRunning = (): boolean => cluster.reader.store !== undefined && areWorkloadsReady(cluster.reader.store)
  if (!cluster.runUntil(isRunning, minutes(5), seconds(1))) return refusal(whyNotRunning(cluster))
  cluster.run(seconds(10))

  const targets = new Map(found.slice(0, targetsMax).map((target, i) => [`service-${i + 1}`, target]))
  const untested = [
    ...skipped,
    ...found
      .slice(targetsMax)
      .map(({ name }) => `Service ${name} was not tested: the limit is ${targetsMax} Services.`),
  ]
  const flow = { rate: requestsPerSecond, path: "/", timeoutMillis: 2_000, from: "inside", keepAlive: false } as const
  for (const [id, { address }] of targets) cluster.sendTraffic({ type: "traffic/start", id, target: address, ...flow })
  cluster.run(seconds(5))
  for (const [id, { name }] of targets) {
    const [failure] = cluster.flows[id]?.failing.values() ?? []
    if (!failure) continue
    const why =
      failure.endpoint === ""
        ? "it has no endpoints; check its selector"
        : `GET / on ${failure.endpoint}: ${failure.outcome}`
    untested.push(`Service ${name} was not tested, because it fails without any disruption (${why}).`)
    cluster.sendTraffic({ type: "traffic/stop", id })
    targets.delete(id)
  }
  if (targets.size === 0) return refusal(untested.join("\n"))
  const warnings = output.split("\n").filter((line) => line.startsWith("Warning:"))
  return success({ stage: cluster, targets, limits: [...untested, ...warnings, ...imageLimits(cluster)] })
}

function whyNotRunning(cluster: HeadlessCluster): string {
  const pod = podsIn(cluster).find((each) => !isReady(each) && each.status.phase !== "Succeeded")
  const scope = pod ? `-n ${pod.metadata.namespace}` : "-A"
  const { output } = cluster.command(
    `kubectl get pods ${scope}; kubectl get events ${scope} --field-selector type=Warning | tail -3`,
  )
  return `The application was not ready after five minutes, without any disruption:\n${output.trim()}`
}

function imageLimits(cluster: HeadlessCluster): readonly string[] {
  const images = podsIn(cluster).flatMap(({ spec }) => (spec.containers ?? []).map(({ image = "" }) => image))
  return [
    ...[...new Set(images.filter(standIn))].map(
      (image) =>
        `${image} ran as a stand-in that answers every request. Its real start-up time, its handling of SIGTERM, its memory use and its calls to other Services are unknown.`,
    ),
    "Requests are short, are not retried and use a new connection each. Long requests, keep-alive connections and load balancers can lose more.",
  ]
}

function summarize({ name, title }: Disruption, trials: readonly Trial[]): DisruptionResult {
  const total = (count: (trial: Trial) => number): number => trials.reduce((sum, trial) => sum + count(trial), 0)
  const counts = { requests: total(({ requests }) => requests), failed: total(({ failed }) => failed) }
  const byCause = groupBy(
    trials.flatMap(({ losses }) => losses),
    ({ service, cause }) => `${service} ${cause}`,
  )
  const losses = [...byCause.values()].map((same): Loss => ({
    ...(same[0] as Loss),
    failed: same.reduce((sum, { failed }) => sum + failed, 0),
  }))
  return {
    name,
    title,
    ...counts,
    availability: availabilityOf(counts),
    worstAvailability: Math.min(...trials.map(availabilityOf)),
    losses: losses.toSorted((a, b) => b.failed - a.failed),
    problems: [...new Set(trials.flatMap(({ problems }) => problems))],
  }
}

/** Rounded down to two decimals, so that only a run without failures shows 100. */
const availabilityOf = ({ requests, failed }: Pick<Trial, "requests" | "failed">): number =>
  Math.floor((10_000 * (requests - failed)) / requests) / 100

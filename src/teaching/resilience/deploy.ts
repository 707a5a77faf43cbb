// Brings a manifest to the healthy state from which every disruption starts.
import { standInsOf } from "../../core/api/images/assumptions.ts"
import { isReady, type Container, type Pod } from "../../core/api/kinds/core/pod/types.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { minutes, seconds } from "../../core/base/time.ts"
import type { CommandResult, HeadlessCluster } from "../../world/cluster/headless-cluster.ts"
import type { Trace } from "../../world/traffic/traces.ts"
import { waitingInitContainer } from "./assumptions/init-containers.ts"
import { isRolledOut, ownObjects, podsIn, targetsIn, workloadsIn, type Target } from "./application.ts"
import { entrancesOf } from "./entrances.ts"
import { notRun, type UnlessNotRun } from "./report.ts"
import { podsMax, startCluster, type TestSetup } from "./test-cluster.ts"

export const requestsPerSecond = 10
/** Even arrivals make the number of lost requests a measure of time. */
const flowSpec = {
  rate: requestsPerSecond,
  arrivals: "even",
  path: "/",
  timeoutMillis: 2_000,
  from: "inside",
  keepAlive: false,
} as const
/** MySQL, PostgreSQL, RabbitMQ, Redis, memcached and MongoDB. */
const databasePorts: readonly number[] = [3_306, 5_432, 5_672, 6_379, 11_211, 27_017]
const flowsMax = 10
const startupMinutes = 15

export interface Serving {
  readonly cluster: HeadlessCluster
  readonly targets: readonly Target[]
  /** The ID of the flow of each target that receives traffic. */
  readonly flows: ReadonlyMap<Target, string>
  readonly assumptions: readonly string[]
  readonly limits: readonly string[]
}

/** A cluster in which the objects run and answer their traffic. */
export function deploy(
  objects: readonly JsonObject[],
  setup: Pick<TestSetup, "seed" | "choices">,
  waiting: readonly Container[] = [],
): UnlessNotRun<Serving> {
  const { cluster, preparation, applied } = startCluster(objects, { ...setup, waiting, hasRoutes: false })
  // What only a diagnosis needs is left to the first part of the test.
  const assumptions = preparation.assumptions
    .filter(({ id, control }) => control === "withdraw" && setup.choices[id] !== false)
    .map(({ text }) => text)
  if (applied.problem !== "") return notRun("stopped", `kubectl apply failed:\n${errorsIn(applied)}`)
  const { targets: found, skipped } = targetsIn(cluster, entrancesOf(objects))
  if (found.length === 0)
    return notRun(
      "nothing",
      ["A disruption needs a Service with a selector, to send the traffic to.", ...skipped].join("\n"),
    )
  cluster.run(seconds(10))
  if (podsIn(cluster).length > podsMax)
    return notRun("refused", `The test takes at most ${podsMax} Pods. Lower the replicas.`)
  const isRunning = (): boolean => workloadsIn(cluster).every(isRolledOut) && podsIn(cluster).every(isReady)
  if (!cluster.runUntil(isRunning, minutes(startupMinutes), seconds(1))) {
    const more = podsIn(cluster)
      .flatMap((pod) => waitingInitContainer(pod) ?? [])
      .filter(({ name }) => !waiting.some((known) => known.name === name))
    return more.length > 0 ? deploy(objects, setup, [...waiting, ...more]) : notRun("stopped", whyNotRunning(cluster))
  }
  cluster.run(seconds(10))

  const hasPods = (target: Target): boolean => podsIn(cluster).some(target.selects)
  const targets = found.filter(hasPods)
  const withoutPods = found.filter((target) => !hasPods(target))
  const noEndpoints = ({ name }: Target): string =>
    `Service ${name} was not tested, because it fails without any disruption (it has no endpoints; check its selector).`
  if (targets.length === 0 || withoutPods.some(({ isEntrance }) => isEntrance))
    return notRun("stopped", withoutPods.map(noEndpoints).join("\n"))

  const traffic = startTraffic(cluster, targets, assumptions)
  if (!traffic.ok) return traffic
  const warnings = applied.output.split("\n").filter((line) => line.startsWith("Warning:"))
  const limits = [...skipped, ...withoutPods.map(noEndpoints), ...traffic.value.limits, ...warnings]
  const notes = [...limits, ...failedJobs(cluster), ...imageLimits(cluster)]
  return { ok: true, value: { cluster, targets, flows: traffic.value.flows, assumptions, limits: notes } }
}

const errorsIn = ({ output, problem }: CommandResult): string =>
  output
    .split("\n")
    .filter((line) => !/^(Orrery:|\S+ (created|serverside-applied)$)/.test(line))
    .join("\n")
    .trim() || problem

/** Sends traffic to the targets that answer it. The others are only watched. */
function startTraffic(
  cluster: HeadlessCluster,
  targets: readonly Target[],
  assumptions: string[],
): UnlessNotRun<Pick<Serving, "flows" | "limits">> {
  const flows = new Map<Target, string>()
  const limits: string[] = []
  const watch = ({ name }: Target, why: string): void =>
    void limits.push(`Service ${name} got no traffic (${why}), and counts as available while it has a ready Pod.`)
  let started = 0
  const tryFlow = (target: Target, address: string): Trace | undefined => {
    const id = `service-${++started}`
    cluster.sendTraffic({ type: "traffic/start", id, target: address, ...flowSpec })
    cluster.run(seconds(3))
    const [failure] = cluster.flows[id]?.failing.values() ?? []
    if (failure) cluster.sendTraffic({ type: "traffic/stop", id })
    else flows.set(target, id)
    return failure
  }
  for (const target of targets) {
    const { address, name, isEntrance } = target
    if (address === undefined || flows.size === flowsMax) {
      watch(target, address ? `at most ${flowsMax} Services do` : "it has no cluster IP with a TCP port")
      continue
    }
    let failure = tryFlow(target, address)
    if (failure?.drop) {
      cluster.command("kubectl delete networkpolicies --all --all-namespaces")
      cluster.run(seconds(5))
      assumptions.push("The NetworkPolicies were removed, because the test's clients are not among those they allow.")
      failure = tryFlow(target, address)
    }
    if (!failure) continue
    if (databasePorts.includes(Number(failure.endpoint.split(":").at(-1)))) {
      watch(target, "it does not speak HTTP")
      continue
    }
    const why =
      failure.endpoint === "" ? "no Pod has its targetPort" : `GET / on ${failure.endpoint}: ${failure.outcome}`
    if (isEntrance && isBroken(failure, podsIn(cluster).filter(target.selects)))
      return notRun("stopped", `Service ${name}, which users reach, fails without any disruption (${why}).`)
    watch(target, why)
  }
  if (flows.size > 0) return { ok: true, value: { flows, limits } }
  return notRun("nothing", ["No Service answers HTTP requests, even without any disruption.", ...limits].join("\n"))
}

/** Whether a failure shows a mistake, as opposed to another protocol or a port that a stand-in does not know of. */
const isBroken = ({ endpoint, outcome }: Trace, pods: readonly Pod[]): boolean =>
  endpoint === "" || (/^(5xx|refused)$/.test(outcome) && pods.every((pod) => standInsOf(pod).length === 0))

function whyNotRunning(cluster: HeadlessCluster): string {
  const late = podsIn(cluster).find((pod) => !isReady(pod)) ?? workloadsIn(cluster).find((each) => !isRolledOut(each))
  const scope = `-n ${late?.metadata.namespace ?? "default"}`
  const { output } = cluster.command(
    `kubectl get pods ${scope}; kubectl get events ${scope} --field-selector type=Warning | tail -3`,
  )
  return `The application was not ready after ${startupMinutes} minutes, without any disruption:\n${output.trim()}`
}

function failedJobs(cluster: HeadlessCluster): readonly string[] {
  const failed = ownObjects<Pod>(cluster, "pods").filter(({ status }) => status.phase === "Failed")
  return failed.map(({ metadata: { name, labels } }) => {
    const job = labels?.["batch.kubernetes.io/job-name"]
    return `${job ? `A Pod of Job ${job}` : `Pod ${name}`} failed. Pods that run to completion are not part of the test.`
  })
}

function imageLimits(cluster: HeadlessCluster): readonly string[] {
  const images = [...new Set(podsIn(cluster).flatMap((pod) => standInsOf(pod).map(({ image }) => image)))]
  const standIns = `A stand-in that answers every request ran in place of ${images.join(", ")}. The real start-up time, handling of SIGTERM, memory use and calls to other Services are unknown.`
  return [
    ...(images.length > 0 ? [standIns] : []),
    "Requests are short, are not retried and use a new connection each. Long requests, keep-alive connections and load balancers can lose more.",
  ]
}

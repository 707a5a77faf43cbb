import { isReady, type Pod } from "../../core/api/kinds/core/pod/types.ts"
import { millis, minutes, seconds, type Micros } from "../../core/base/time.ts"
import { savedAt } from "../../world/cluster/recording/saved-at.ts"
import type { HeadlessCluster } from "../../world/cluster/headless-cluster.ts"
import type { FlowState } from "../../world/traffic/types.ts"
import { isTerminating, podsIn, type Target } from "./application.ts"
import { causeOf, explain } from "./causes.ts"
import { requestsPerSecond, type Serving } from "./deploy.ts"
import type { Disruption, Plan } from "./disruptions.ts"
import { dataLossesAfter, problemsAfter } from "./problems.ts"
import type { Loss } from "./report.ts"
import type { TrafficLane } from "../../world/history/contract.ts"
import { figureHistory, type FigureHistory } from "../../world/history/figure-history.ts"
import { toSeconds } from "../../world/history/intervals.ts"
import { readHistory, findStory } from "../../world/history/read-history.ts"

/** One plan of a disruption on one seed. */
export interface Trial {
  readonly measurements: readonly Measurement[]
  readonly history: FigureHistory | undefined
  readonly stuck: boolean
  readonly untested: boolean
  readonly dataLosses: readonly string[]
  readonly problems: readonly string[]
}

/** What happened to one Service in a trial. */
export interface Measurement {
  readonly service: string
  /** In percent: of the requests or, for a Service without traffic, of the time. */
  readonly availability: number
  readonly requests: number
  readonly failed: number
  readonly losses: readonly Loss[]
  /** Describes the time in which a Service without traffic had no ready Pod. */
  readonly outage?: string
}

interface Meter {
  sample(): void
  result(): Measurement
}

/**
 * Requests a second at the start of a rollout or drain. A stopped Pod stays in kube-proxy's rules for only about 100 ms,
 * which the usual rate often misses.
 */
const replacementRate = 50
/** Short, so that a failure is examined while its Pod is still in the state that caused it. */
const samplePeriod = millis(100)
/** A rollout or drain is stuck once no Pod has changed for this long: a Deployment's default progress deadline. */
const progressDeadline = minutes(10)
const durationMax = minutes(60)

/** The page's traffic figures count whole seconds, so a failure shows only once its second is over. */
const endOfSecond = (at: Micros): Micros => seconds(Math.floor(at / seconds(1)) + 1)

/** Rounded down to two decimals, so that only a run without failures shows 100. */
export const availabilityOf = (total: number, failed: number): number =>
  Math.floor((10_000 * (total - failed)) / total) / 100

/** Disrupts a copy of a cluster that is serving traffic. */
export function runTrial(serving: Serving, disruption: Disruption, plan: Plan): Trial {
  const cluster = serving.cluster.fork()
  const { command, crashes = [] } = plan
  const original = podsIn(cluster)
  const meters: Meter[] = []
  const running: string[] = []
  for (const target of serving.targets) {
    const flow = serving.flows.get(target)
    const context = { cluster, target, disruption, original, crashes }
    if (flow === undefined) meters.push(readinessMeter(context))
    // An entrance is always measured, because it may depend on what is disrupted.
    else if (target.isEntrance || plan.targets.includes(target)) {
      meters.push(requestMeter(flow, context))
      running.push(flow)
    } else cluster.sendTraffic({ type: "traffic/stop", id: flow })
  }

  const setRate = (rate: number): void => {
    for (const id of running) cluster.sendTraffic({ type: "traffic/rate", id, rate })
  }
  if (command) setRate(replacementRate)
  const start = cluster.now
  const progress = command ? cluster.start(command) : undefined
  for (const node of crashes) cluster.sendToHost(node, { type: "host/crash" })
  const measure = (duration: Micros): void => {
    for (const end = cluster.now + duration; cluster.now < end;) {
      cluster.run(samplePeriod)
      for (const meter of meters) meter.sample()
    }
  }
  const isFinished = (): boolean => (progress?.().hasEnded ?? true) && (disruption.isComplete?.(cluster) ?? true)
  measure(disruption.duration)
  if (command) setRate(requestsPerSecond)
  let last = { pods: "", changedAt: start }
  while (!isFinished() && !progress?.().problem && cluster.now - start < durationMax) {
    const pods = podsIn(cluster)
    const uids = pods.map(({ metadata }) => metadata.uid).join()
    if (uids !== last.pods || pods.some(isTerminating)) last = { pods: uids, changedAt: cluster.now }
    if (cluster.now - last.changedAt >= progressDeadline) break
    measure(seconds(10))
  }

  const from = toSeconds(start)
  const actions = [{ type: "step", at: from, text: disruption.title } as const]
  // A rollout can be over in seconds, and would be hard to see on an axis of minutes.
  const until = findStory(cluster.kernel, from, { actions })?.until ?? toSeconds(cluster.now)
  const history = readHistory(cluster.kernel, { from, until }, { actions })
  return {
    history:
      history &&
      figureHistory({
        ...history,
        traffic: history.traffic.flatMap((lane) => namedAfterService(lane, serving, running)),
      }),
    measurements: meters.map((meter) => meter.result()),
    stuck: !isFinished() || Boolean(progress?.().problem),
    untested: !command && crashes.length === 0,
    dataLosses: dataLossesAfter(cluster, original),
    problems: problemsAfter(cluster, {
      disruption: disruption.name,
      targets: serving.targets,
      crashes,
      command: progress?.(),
    }),
  }
}

/** Empty for a flow that this trial has stopped. */
const namedAfterService = (lane: TrafficLane, { flows }: Serving, running: readonly string[]): readonly TrafficLane[] =>
  [...flows].flatMap(([{ name }, id]) => (id === lane.name && running.includes(id) ? [{ ...lane, name }] : []))

interface MeterContext {
  readonly cluster: HeadlessCluster
  readonly target: Target
  readonly disruption: Disruption
  /** The Pods before the disruption. */
  readonly original: readonly Pod[]
  readonly crashes: readonly string[]
}

/** Counts a flow's requests, and finds the cause of each failure. */
function requestMeter(id: string, { cluster, target, disruption, original, crashes }: MeterContext): Meter {
  const flow = (): FlowState => cluster.flows[id] as FlowState
  const before = { answered: flow().answered, failed: flow().failed }
  let counted = before.failed
  const losses = new Map<string, Loss>()
  return {
    sample() {
      const { failed, failing } = flow()
      const count = failed - counted
      const [latest] = count > 0 ? failing.values().toSorted((a, b) => b.at + b.micros - (a.at + a.micros)) : []
      if (!latest) return
      counted = failed
      const cause = causeOf(latest, target, podsIn(cluster), original, crashes)
      const known = losses.get(cause) ?? {
        service: target.name,
        failed: 0,
        ...explain(cause, disruption.name, target),
        moment: savedAt(cluster.recording, endOfSecond(cluster.now)),
      }
      losses.set(cause, { ...known, failed: known.failed + count })
    },
    result() {
      const failed = flow().failed - before.failed
      const requests = flow().answered - before.answered + failed
      const availability = availabilityOf(requests, failed)
      return { service: target.name, availability, requests, failed, losses: [...losses.values()] }
    },
  }
}

/** Counts the seconds in which a Service has no ready Pod on a running machine. */
function readinessMeter({ cluster, target, disruption, crashes }: MeterContext): Meter {
  const serves = (pod: Pod): boolean =>
    target.selects(pod) && isReady(pod) && !isTerminating(pod) && !crashes.includes(pod.spec.nodeName ?? "")
  let dueAt: number = cluster.now
  let total = 0
  let down = 0
  return {
    sample() {
      if (cluster.now < dueAt) return
      dueAt += seconds(1)
      total++
      if (!podsIn(cluster).some(serves)) down++
    },
    result() {
      const { advice } = explain("no-endpoints", disruption.name, target)
      return {
        service: target.name,
        availability: availabilityOf(total, down),
        requests: 0,
        failed: 0,
        losses: [],
        ...(down > 0 && { outage: `Service ${target.name} had no ready Pod for ${down} s. ${advice}` }),
      }
    },
  }
}

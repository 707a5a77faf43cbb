import { millis, seconds, type Micros } from "../base/time.ts"
import { savedAt } from "../cluster/recording/saved-at.ts"
import type { HeadlessCluster } from "../cluster/headless-cluster.ts"
import type { FlowState } from "../traffic/types.ts"
import { podsIn, type Target } from "./application.ts"
import { causeOf, explain } from "./causes.ts"
import type { Disruption } from "./disruptions.ts"
import { problemsAfter } from "./problems.ts"
import type { Loss } from "./report.ts"

/** One disruption on one seed. */
export interface Trial {
  readonly requests: number
  readonly failed: number
  readonly losses: readonly Loss[]
  readonly problems: readonly string[]
}

/** Equal to the interval between two requests, so that nearly every failure is examined separately. */
const samplePeriod = millis(100)

/** The page's traffic figures count whole seconds, so a failure shows only once its second is over. */
const endOfSecond = (at: Micros): Micros => seconds(Math.floor(at / seconds(1)) + 1)

/** Disrupts a cluster that is serving traffic. `targets` are by the id of their flow. */
export function runTrial(
  cluster: HeadlessCluster,
  disruption: Disruption,
  targets: ReadonlyMap<string, Target>,
): Trial {
  const original = podsIn(cluster)
  const { command, crashes = [] } = disruption.plan(cluster)
  const flowOf = (id: string): FlowState => cluster.flows[id] as FlowState
  const sum = (count: (flow: FlowState) => number): number =>
    [...targets.keys()].reduce((total, id) => total + count(flowOf(id)), 0)
  const before = { answered: sum(({ answered }) => answered), failed: sum(({ failed }) => failed) }
  const counted = new Map([...targets.keys()].map((id) => [id, flowOf(id).failed]))
  const losses = new Map<string, Loss>()

  const attributeFailures = (id: string, target: Target): void => {
    const { name } = target
    const { failed, failing } = flowOf(id)
    const count = failed - (counted.get(id) ?? 0)
    const [latest] = count > 0 ? failing.values().toSorted((a, b) => b.at + b.micros - (a.at + a.micros)) : []
    if (!latest) return
    counted.set(id, failed)
    const cause = causeOf(latest, target, podsIn(cluster), original, crashes)
    const known = losses.get(`${name} ${cause}`) ?? {
      service: name,
      failed: 0,
      ...explain(cause, disruption.name, target),
      moment: savedAt(cluster.recording, endOfSecond(cluster.now)),
    }
    losses.set(`${name} ${cause}`, { ...known, failed: known.failed + count })
  }

  const end = (cluster.now + disruption.duration) as Micros
  const result = command ? cluster.start(command) : undefined
  for (const node of crashes) cluster.sendToHost(node, { type: "host/crash" })
  while (cluster.now < end) {
    cluster.run(samplePeriod)
    for (const [id, target] of targets) attributeFailures(id, target)
  }

  const failed = sum((flow) => flow.failed) - before.failed
  return {
    requests: sum(({ answered }) => answered) - before.answered + failed,
    failed,
    losses: [...losses.values()],
    problems: problemsAfter(cluster, {
      disruption: disruption.name,
      targets: [...targets.values()],
      crashes,
      commandProblem: result?.().problem ?? "",
    }),
  }
}

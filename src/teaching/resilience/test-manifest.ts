import { groupBy } from "../../core/base/group.ts"
import { mapStrings } from "../../core/base/json.ts"
import type { Target } from "./application.ts"
import type { Choices } from "./assumptions/contract.ts"
import { deploy, type Serving } from "./deploy.ts"
import { disruptions, type Disruption } from "./disruptions.ts"
import { portable } from "./reading/assigned-fields.ts"
import { readPasted, secretHider } from "./reading/pasted.ts"
import { limitExceededBy } from "./test-cluster.ts"
import { notRun, type DisruptionResult, type Loss, type Report, type UnlessNotRun } from "./report.ts"
import { availabilityOf, runTrial, type Measurement, type Trial } from "./trial.ts"

export interface TestOptions {
  readonly seeds: number
  /** Defaults to all. */
  readonly only?: readonly string[] | undefined
  readonly choices?: Choices
  readonly onProgress?: (done: number, total: number) => void
}

/** Runs a manifest under traffic through each disruption, on a fresh cluster for each seed. */
export function testManifest(manifest: string, options: TestOptions): UnlessNotRun<Report> {
  const { seeds, only, choices = {}, onProgress } = options
  const pasted = readPasted(manifest)
  const { sources, unreadable, notices } = pasted
  const [problem] = [...notices, ...unreadable.map(({ line }) => ({ line, text: "This is not a valid manifest." }))]
  if (problem) return notRun("refused", `Line ${problem.line}: ${problem.text}`)
  const objects = portable(sources.map(({ object }) => object))
  const tooLarge = limitExceededBy(objects)
  if (tooLarge !== undefined) return notRun("refused", tooLarge)
  const hide = secretHider(pasted)
  const chosen = disruptions.filter(({ name }) => only?.includes(name) ?? true)
  const runs = new Map<Disruption, (readonly Trial[])[]>(chosen.map((disruption) => [disruption, []]))
  const lists = { services: [], entrances: [], watched: [], assumptions: [], limits: [] } as Lists
  let done = 0
  for (let seed = 1; seed <= seeds; seed++) {
    const deployed = deploy(objects, { seed, choices })
    if (!deployed.ok) return { ...deployed, error: hide(deployed.error) }
    const serving = deployed.value
    for (const [name, added] of Object.entries(listsOf(serving)) as [keyof Lists, readonly string[]][])
      lists[name] = [...new Set([...lists[name], ...added])]
    for (const [disruption, bySeed] of runs) {
      bySeed.push(disruption.plans(serving.cluster, serving.targets).map((plan) => runTrial(serving, disruption, plan)))
      onProgress?.(++done, seeds * chosen.length)
    }
  }
  const results = [...runs].map(([disruption, each]) => withHiddenTexts(summarize(disruption, each), hide))
  return { ok: true, value: { seeds, ...mapStrings(lists, hide), disruptions: results } }
}

/** The recordings stay whole, because they open in the user's own browser. A link is made from a filtered copy. */
const withHiddenTexts = (result: DisruptionResult, hide: (text: string) => string): DisruptionResult => ({
  ...result,
  ...mapStrings({ worstService: result.worstService, problems: result.problems }, hide),
  losses: result.losses.map(({ moment, ...loss }) => ({ ...mapStrings(loss, hide), moment })),
})

type Lists = Record<"services" | "entrances" | "watched" | "assumptions" | "limits", readonly string[]>

function listsOf({ targets, flows, assumptions, limits }: Serving): Lists {
  const namesOf = (holds: (target: Target) => boolean): readonly string[] =>
    targets.filter(holds).map(({ name }) => name)
  return {
    services: namesOf((target) => flows.has(target)),
    entrances: namesOf(({ isEntrance }) => isEntrance),
    watched: namesOf((target) => !flows.has(target)),
    assumptions,
    limits: [...limits, ...targets.flatMap(replicationCaveat)],
  }
}

/** Several replicas of a database look available here, even if each has different data. */
const replicationCaveat = ({ name, database, workload }: Target): readonly string[] =>
  database && (workload?.spec.replicas ?? 1) > 1
    ? [
        `Service ${name} leads to several Pods of ${database.name}. They are separate databases unless they are set up to replicate, which the test does not check.`,
      ]
    : []

const worstOf = (measurements: readonly Measurement[]): Measurement =>
  measurements.reduce((worst, each) => (each.availability < worst.availability ? each : worst))

const worstOfEachService = (measurements: readonly Measurement[]): readonly Measurement[] =>
  [...groupBy(measurements, ({ service }) => service).values()].map(worstOf)

const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0)

/** On each seed, only a Service's worst trial counts, so that the trials that spared it do not improve its result. */
function summarize({ name, title }: Disruption, bySeed: readonly (readonly Trial[])[]): DisruptionResult {
  const counted = bySeed.flatMap((trials) => worstOfEachService(trials.flatMap(({ measurements }) => measurements)))
  const requests = sum(counted.map((each) => each.requests))
  const failed = sum(counted.map((each) => each.failed))
  const byCause = groupBy(
    counted.flatMap(({ losses }) => losses),
    ({ service, cause }) => `${service} ${cause}`,
  )
  const losses = [...byCause.values()].map((same): Loss => ({
    ...(same[0] as Loss),
    failed: sum(same.map((loss) => loss.failed)),
  }))
  const worst = worstOf(counted)
  const trials = bySeed.flat()
  const dataLosses = new Set(trials.flatMap((trial) => trial.dataLosses))
  const outages = worstOfEachService(counted).flatMap(({ outage }) => outage ?? [])
  return {
    name,
    title,
    requests,
    failed,
    availability: availabilityOf(requests, failed),
    worstAvailability: worst.availability,
    worstService: worst.service,
    stuck: trials.some(({ stuck }) => stuck),
    untested: trials.every(({ untested }) => untested),
    lostData: dataLosses.size > 0,
    history: (trials.find(({ stuck }) => stuck) ?? trials.find(({ measurements }) => measurements.includes(worst)))
      ?.history,
    losses: losses.toSorted((a, b) => b.failed - a.failed),
    problems: [...dataLosses, ...outages, ...new Set(trials.flatMap(({ problems }) => problems))],
  }
}

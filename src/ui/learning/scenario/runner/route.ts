import { noteStarted } from "../scenario-store.ts"
import { pace } from "../../../cluster/engine/connection.ts"
import {
  courseHome,
  runOf,
  type Destination,
  type DestinationOf,
  type Scenario,
} from "../../../navigation/destination.ts"
import { inOtherTab, type SettledScreen } from "../../../navigation/screen.ts"
import { ensureCluster } from "../../../cluster/opening/choose-cluster.ts"
import { refreshClusters } from "../../../cluster/saving/cluster-list.ts"
import { beginScenario, runSetup } from "../../../cluster/opening/start-scenario.ts"
import { isInOtherTab } from "../../../cluster/saving/tab-lock.ts"
import { isEmbedded } from "../../../platform/is-embedded.ts"
import { packageHost } from "../../../platform/package-host.ts"
import { clusterSeedOf, startInputOf } from "./actions.ts"
import { randomId } from "../../../platform/random-id.ts"
import { saveAndCount } from "../attempts/count-run.ts"
import { planRun } from "../attempts/plan-run.ts"
import { readChoice } from "./read.ts"
import { watchRun } from "./watch-run.ts"
import type { RouteContext } from "../../../navigation/navigate.ts"
import { attemptStartIn, scenarioOfActivity } from "../../../../worker/grading/sheets/runs.ts"
import { activityIn } from "../../../cluster/saving/cluster-store.ts"
import { scenarioFiles } from "../../../tools/editor/scenario-files.ts"
import { isExamActivity } from "../../../cluster/saving/activity.ts"
import { askBeforeEnding } from "../../../view-state/end-question.ts"
import type { RunRecord } from "../../../../worker/protocol/class-sheet.ts"
import { isExam } from "../../../navigation/shown-exam.ts"

/** Shows a scenario's start page, or runs it. */
export async function routeScenario(
  { choice, skipsStartPage = false }: DestinationOf<"scenario">,
  { signal, show, redirect }: RouteContext,
): Promise<SettledScreen> {
  const read = await readChoice(choice, !skipsStartPage)
  if (!read) return redirect(courseHome)
  if ("source" in read) {
    const { source, startsAtOnce } = read
    // An embed asks for the figure with its attribute `experiment`.
    if (source.scenario.chosen && !isEmbedded)
      return redirect({ type: "experiment", text: source.text, files: scenarioFiles() })
    const run = skipsStartPage || startsAtOnce ? runOf(source.scenario) : undefined
    const taken = "source" in choice ? undefined : await runInOtherTab(source.scenario)
    if (taken !== undefined) return { ...inOtherTab(taken), newRun: run ?? { type: "scenario", choice: { source } } }
    if (run) return redirect(run)
  }
  const screen: SettledScreen =
    "source" in read
      ? { type: "start-page", status: "open", source: read.source }
      : { type: "start-page", status: "failed", invalid: read.invalid }
  show(screen)
  await ensureCluster(signal)
  return screen
}

/** The cluster of the scenario's latest run among those that other tabs have. */
async function runInOtherTab(scenario: Scenario): Promise<string | undefined> {
  if (isEmbedded) return undefined
  // A drill can also be taken as an exam, and neither continues the other.
  const isSameWork = (activity: string): boolean =>
    scenarioOfActivity(activity) === scenario.name && isExamActivity(activity) === isExam(scenario)
  const runs = (await refreshClusters()).filter((cluster) => isSameWork(activityIn(cluster)))
  for (const { id } of runs) if (await isInOtherTab(id)) return id
  return undefined
}

/** The cluster of an attempt. It plays if the attempt is unfinished. */
async function resumed({ startedAt, endedAt }: RunRecord): Promise<Destination> {
  const cluster = (await refreshClusters()).find((each) => attemptStartIn(each) === startedAt)
  return cluster ? { type: "cluster", id: cluster.id, plays: endedAt === undefined, ifMissing: courseHome } : courseHome
}

export async function routeRun(run: DestinationOf<"run">, context: RouteContext): Promise<SettledScreen> {
  const { setup, activity, speed = 1, exam, ends } = run
  const { signal, show, redirect } = context
  watchRun()
  const planned = await planRun(setup, exam?.student)
  signal.throwIfAborted()
  const { continues, displaces } = planned ?? {}
  if (continues?.cluster !== undefined) return redirect(await resumed(continues.record))
  if (displaces && displaces.attempt.startedAt !== ends) {
    const goesAhead = await askBeforeEnding(displaces.losesPoints ? "replace" : "newRun", signal)
    // The run is planned again, because another tab may have shown the answer while the question was open.
    return redirect(goesAhead ? { ...run, ends: displaces.attempt.startedAt } : await resumed(displaces.attempt))
  }
  // An LMS counts the attempts of a package. The stamp gives its run the policy of assigned work.
  const stamp = planned?.stamp ?? (packageHost && { startedAt: Date.now(), number: 1 })
  const cluster = randomId()
  await beginScenario(
    {
      // An embed neither saves nor counts.
      id: isEmbedded ? cluster : "",
      seed: clusterSeedOf(setup.cluster),
      topology: setup.cluster,
      activity,
      attempt: exam && { scenario: setup.name, attempt: exam.attempt },
      start: {
        ...startInputOf(setup),
        ...(exam && { student: exam.student }),
        ...(exam?.isUntimed && { timeFactor: "untimed" }),
        ...(stamp && { attempt: stamp }),
      },
      onCreated: () => noteStarted(cluster, setup),
    },
    signal,
  )
  if (!isEmbedded && !(await saveAndCount(cluster, run, planned, signal))) return redirect(run)
  const type = exam ? "exam" : "scenario"
  show({ type, status: "opening", setup, activity, cluster })
  await runSetup(signal)
  if (speed !== 1) pace(true, speed)
  return { type, status: "open", cluster }
}

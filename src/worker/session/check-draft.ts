// Runs the scenario builder's draft without its solution and with it.
import { listAt, text } from "../../core/base/json-path.ts"
import type { Problem } from "../../core/base/shape/shape.ts"
import { isReady, type Pod } from "../../core/api/kinds/core/pod/types.ts"
import { kinds } from "../../world/scenarios/conditions/objects.ts"
import { runForAuthor } from "../../world/cluster/scenario-trial.ts"
import { BatchRunner } from "../../world/cluster/batch-runner.ts"
import { bootForCheck, type HeadlessCluster } from "../../world/cluster/headless-cluster.ts"
import { readSolution, type ScenarioFile } from "../../world/cluster/scenario-file.ts"
import type { CheckRun, DraftFiles } from "../protocol/builder.ts"
import { filesOf } from "./inspect-draft.ts"
import { goalTitle } from "../../core/base/goal-title.ts"
import { readJudgedScenario } from "../../world/cluster/judged-scenario.ts"
import { figureHistory } from "../../world/history/figure-history.ts"
import { historyOfRun } from "../../world/history/read-history.ts"
import { tryLazyRepairs, type LazyResult } from "../../world/cluster/lazy-repairs.ts"
import type { WrittenScript } from "../../world/scenarios/script/written.ts"

/** The runs of a valid draft, seed by seed. */
export function* checkDraft(draft: DraftFiles, seeds: number): Generator<CheckRun> {
  const scenario = scenarioOf(draft)
  const { topology, script, seed: first } = scenario
  const solved = draft.solution.trim() === "" ? undefined : readSolution(draft.solution, filesOf(draft), scenario)
  if (solved && "problems" in solved) throw new Error(solved.problems[0]?.message)
  const runner = new BatchRunner(topology)
  for (let seed = first; seed < first + seeds; seed++) {
    yield { ...runOnce(runner, script, seed, seed === first), isSolved: false }
    if (solved) yield { ...runOnce(runner, solved.script, seed, seed === first), isSolved: true }
  }
}

/** The lazy repairs of a valid draft, on its first seed. */
export function* tryDraftLazily(draft: DraftFiles): Generator<LazyResult> {
  const { topology, script, seed } = scenarioOf(draft)
  yield* tryLazyRepairs(bootForCheck(topology), script, seed)
}

function scenarioOf(draft: DraftFiles): ScenarioFile {
  const read = readJudgedScenario(draft.scenario, filesOf(draft))
  if ("problems" in read) throw new Error(read.problems[0]?.message)
  return read.scenario
}

function runOnce(
  runner: BatchRunner,
  script: WrittenScript,
  seed: number,
  isDrawn: boolean,
): Omit<CheckRun, "isSolved"> {
  let last: HeadlessCluster | undefined
  let unreadyPods: readonly string[] = []
  const { scenarioRun, until, warnings } = runForAuthor(runner, script, seed, (cluster) => {
    last = cluster
    if (cluster.hasEnded) unreadyPods = unreadyPodsIn(cluster)
  })
  const { status, why, goals, steps, begunAt, startedAt = begunAt, openedAt = startedAt, hasPast } = scenarioRun
  const history = isDrawn && last && historyOfRun(last.kernel, scenarioRun)
  return {
    seed,
    verdict: status === "passed" || status === "broken" ? status : "failed",
    why: status === "broken" ? why : status === "playing" ? "no result after one simulated hour" : "",
    seconds: (until - startedAt) / 1e6,
    ...(hasPast && { openedSeconds: Math.round((openedAt - startedAt) / 1e6) }),
    goals: goals.map((goal) => ({
      name: goal.name,
      title: goalTitle(goal.name, goal.title),
      passed: goal.state === "passed",
      why: goal.why || goal.evidence,
    })),
    warnings: warnings.map((warning) => warningText(script, warning)),
    failedSteps: steps.filter(({ problem }) => problem !== "").map(({ name }) => name),
    unreadyPods,
    ...(history && { history: figureHistory(history) }),
  }
}

function unreadyPodsIn(cluster: HeadlessCluster): readonly string[] {
  const rank = ({ metadata }: Pod): number => (metadata.namespace === "kube-system" ? 1 : 0)
  const pods = (cluster.reader.store?.objects(kinds.pods) ?? []) as readonly Pod[]
  return pods
    .filter((pod) => !isReady(pod) && !pod.metadata.deletionTimestamp && pod.status.phase !== "Succeeded")
    .toSorted((a, b) => rank(a) - rank(b))
    .map(({ metadata, spec }) => `${metadata.namespace}/${metadata.name} (${spec.nodeName ?? "Pending"})`)
}

/** Names the step or goal in place of its path, such as "timeline[2]". */
function warningText(script: WrittenScript, { path, message }: Problem): string {
  const [, list = "", index = ""] = /^(\w+)\[(\d+)\]/.exec(path) ?? []
  return `${text(listAt(script, list)[Number(index)]?.["name"]) || path}: ${message}`
}

import { join } from "node:path"
import { seconds } from "../../core/base/time.ts"
import { isBuiltinKey } from "../../teaching/lessons/assignments.ts"
import type { Library } from "../../teaching/lessons/contract.ts"
import { auditedRun, runTimeoutOf } from "../../world/cluster/batch-runner.ts"
import { bootForCheck, type HeadlessCluster } from "../../world/cluster/headless-cluster.ts"
import { warningText, type ScenarioFile } from "../../world/cluster/scenario-file.ts"
import { readJudgedScenario } from "../../world/cluster/judged-scenario.ts"
import { EndlessCommand, orEndless } from "../../world/cluster/work-limit.ts"

/** Lets a started scenario run without a learner until all of its steps have run, or it has ended. */
export function runTimeline(cluster: HeadlessCluster, { script }: ScenarioFile): HeadlessCluster {
  const stepCount = script.timeline?.length ?? 0
  const isOver = (): boolean => {
    const run = cluster.scenarioRun
    return cluster.hasEnded || (run?.status === "playing" && run.steps.length === stepCount)
  }
  cluster.runUntil(isOver, runTimeoutOf(script), seconds(2))
  return cluster
}

/** The mistakes in a course's own scenarios that only a run reveals, such as a malformed command, each with its line. */
export function scenarioMistakes({ drills, bundles }: Library, directory: string): readonly string[] {
  return drills
    .filter(({ path }) => !isBuiltinKey(path))
    .flatMap(({ path, file }) => {
      const files = new Map(Object.entries(bundles[path] ?? {}))
      const source = files.get(file) ?? ""
      const read = readJudgedScenario(source, (name) => files.get(name))
      if ("problems" in read) return []
      const { topology, script, seed } = read.scenario
      const cluster = bootForCheck(topology)
      const run = orEndless(() => {
        cluster.sendToRunner({ type: "play/start", script, seed })
        return auditedRun(runTimeline(cluster, read.scenario))
      })
      if (run instanceof EndlessCommand) return [`${join(directory, path)}: ${run.message}`]
      const { mistakeAt, why = "" } = run ?? {}
      return mistakeAt === undefined
        ? []
        : [warningText({ path: mistakeAt, message: why }, { file: join(directory, path), source })]
    })
}

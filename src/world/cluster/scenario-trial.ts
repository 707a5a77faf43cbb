import { alertWarnings } from "../scenarios/incident/silent-alerts.ts"
import type { WrittenScript } from "../scenarios/script/written.ts"
import type { BatchRunner, RunResult } from "./batch-runner.ts"
import type { HeadlessCluster } from "./headless-cluster.ts"

/** Runs a script for its author, and adds the warnings about its alerts. A broken run may end before any scrape. */
export function runForAuthor(
  runner: BatchRunner,
  script: WrittenScript,
  seed: number,
  observe: (cluster: HeadlessCluster) => void,
): RunResult {
  let last: HeadlessCluster | undefined
  const result = runner.run(script, seed, (cluster) => {
    observe(cluster)
    last = cluster
  })
  const ofAlerts = last && result.scenarioRun.status !== "broken" ? alertWarnings(script, last.reader) : []
  return { ...result, warnings: [...result.warnings, ...ofAlerts] }
}

import { minutes } from "../../core/base/time.ts"
import { boot, type HeadlessCluster } from "../../world/cluster/headless-cluster.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"
import type { WrittenScript } from "../../world/scenarios/script/written.ts"

/** A cluster at the moment at which the learner first sees the scenario. */
export function openScenario(script: WrittenScript): HeadlessCluster {
  const cluster = boot(defaultTopology)
  cluster.sendToRunner({ type: "play/start", script })
  cluster.runUntil(() => (cluster.scenarioRun?.status ?? "setting") !== "setting", minutes(10))
  return cluster
}

import { expect } from "vitest"
import { millis, seconds, type Micros } from "../../src/core/base/time.ts"
import type { HeadlessCluster } from "../../src/world/cluster/headless-cluster.ts"
import { asUntouched } from "../../src/world/scenarios/untouched.ts"
import type { GoalView } from "../../src/world/scenarios/view.ts"

/** A lost request is noticed only when it times out. */
const requestTimeout = seconds(2)

const showsAsPassing = ({ holdsSince, awaitsFault }: GoalView): boolean => holdsSince !== undefined && !awaitsFault

/**
 * Runs a scenario in which the learner does nothing, and expects that no goal passes or counts down. Until users have
 * lost a request, that must also hold for a learner who has looked around.
 */
export function expectNoProgress(cluster: HeadlessCluster, duration: Micros): void {
  const passing = (): readonly string[] => {
    const run = cluster.scenarioRun
    if (!run) return []
    const hasShown = Object.values(cluster.flows).some(({ failed }) => failed > 0)
    const early = hasShown ? [] : run.goals.filter(({ holdsSince = 0 }) => cluster.now > holdsSince + requestTimeout)
    return [...asUntouched(run).goals, ...early].filter(showsAsPassing).map(({ name }) => name)
  }
  cluster.runUntil(() => passing().length > 0, duration, millis(500))
  expect(passing(), `passing at ${cluster.now / 1e6} s, with nothing done`).toEqual([])
}

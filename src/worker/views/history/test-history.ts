import type { Micros } from "../../../core/base/time.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import { figureHistory, type FigureHistory } from "../../../world/history/figure-history.ts"
import { toSeconds } from "../../../world/history/intervals.ts"
import { readHistory } from "../../../world/history/read-history.ts"
import { viewScenarioRun, type ScenarioRunView } from "../../../world/scenarios/view.ts"
import { runnerStateIn } from "../../../world/scenarios/run-state.ts"

/**
 * What happened in the copy in which a goal was tested. Undefined if nothing changed or failed. The test's own steps and
 * Pods are left out, because they can give the answer away.
 */
export function viewTestHistory(copy: Kernel, withoutCauses: boolean): FigureHistory | undefined {
  const runner = runnerStateIn(copy)
  const test = runner?.runState?.testRun
  if (!runner || !test) return undefined
  return historyOfTest(copy, test.begunAt, viewScenarioRun(runner, copy.now)?.diagram, withoutCauses)
}

export function historyOfTest(
  copy: Kernel,
  begunAt: Micros,
  diagram: ScenarioRunView["diagram"],
  withoutCauses: boolean,
): FigureHistory | undefined {
  const { include, exclude = [] } = diagram ?? {}
  const window = { from: toSeconds(begunAt), until: toSeconds(copy.now) }
  const history = readHistory(copy, window, { include, withoutCauses, hiddenNamespaces: ["kube-system", ...exclude] })
  const lanes = history?.lanes.filter(({ name }) => !name.startsWith("orrery-test-")) ?? []
  const hasChanged = lanes.some(({ spans, failures }) => [...spans, ...failures].some(({ from }) => from > window.from))
  return history && (hasChanged || history.traffic.some(({ failed }) => failed > 0))
    ? figureHistory({ ...history, lanes })
    : undefined
}

import type { Kernel } from "../../core/sim/kernel.ts"
import { journalOf } from "../cluster/journal/journal.ts"
import { revealedChange } from "../scenarios/diagnosis-view.ts"
import { faultKinds } from "../scenarios/faults/index.ts"
import type { ScenarioRunView, StepView } from "../scenarios/view.ts"
import type { HistoryAction } from "./contract.ts"
import { toSeconds } from "./intervals.ts"

/** The steps of a run that acted on the cluster. The view has only those that its reader may see. */
export function actionsOfRun(
  kernel: Kernel,
  run: Pick<ScenarioRunView, "steps" | "begunAt" | "diagnosis" | "diagnosed"> | undefined,
): readonly HistoryAction[] {
  if (!run) return []
  const repeats =
    journalOf(kernel)
      ?.entries.values()
      .filter(({ type, at }) => type === "step" && at >= run.begunAt) ?? []
  const change = revealedChange(run)
  const actions = run.steps.flatMap((step): readonly HistoryAction[] => {
    const { name, title, act: kind, recoveredAt = step.at } = step
    const times = new Set([...repeats.filter(({ key }) => key === name).map(({ at }) => at), step.at])
    if (change) times.delete(change.at)
    const own = [...times].flatMap((at) => actionOfStep(step, toSeconds(at)) ?? [])
    return recoveredAt > step.at
      ? [...own, { at: toSeconds(recoveredAt), type: "recovery", kind, ...(title !== undefined && { title }) }]
      : own
  })
  // The sentence about the change stands for the steps that made it.
  return change ? [...actions, { at: toSeconds(change.at), type: "step", text: change.text }] : actions
}

function actionOfStep({ title, act, line }: StepView, at: number): HistoryAction | undefined {
  if (title !== undefined) return { at, type: "step", text: title }
  if (line !== "") return commandAction(at, line)
  return faultKinds.some((kind) => kind === act) ? { at, type: "fault", kind: act } : undefined
}

export const commandAction = (at: number, line: string): HistoryAction => ({
  at,
  type: "command",
  text: line.trim().replace(/\n.*/s, " …").slice(0, 200),
})

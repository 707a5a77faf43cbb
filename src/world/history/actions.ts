import type { Kernel } from "../../core/sim/kernel.ts"
import { journalOf } from "../cluster/journal/journal.ts"
import { faultKinds } from "../scenarios/faults/index.ts"
import type { ScenarioRunView, StepView } from "../scenarios/view.ts"
import type { HistoryAction } from "./contract.ts"
import { toSeconds } from "./intervals.ts"

/** The steps of a run that acted on the cluster. The view has only those that its reader may see. */
export function actionsOfRun(
  kernel: Kernel,
  run: Pick<ScenarioRunView, "steps" | "begunAt"> | undefined,
): readonly HistoryAction[] {
  if (!run) return []
  const repeats =
    journalOf(kernel)
      ?.entries.values()
      .filter(({ type, at }) => type === "step" && at >= run.begunAt) ?? []
  return run.steps.flatMap((step) => {
    const { name, title, act: kind, recoveredAt = step.at } = step
    const times = new Set([...repeats.filter(({ key }) => key === name).map(({ at }) => at), step.at])
    const actions = [...times].flatMap((at) => actionOfStep(step, toSeconds(at)) ?? [])
    return recoveredAt > step.at
      ? [...actions, { at: toSeconds(recoveredAt), type: "recovery", kind, ...(title !== undefined && { title }) }]
      : actions
  })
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

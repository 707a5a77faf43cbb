import { useState, type ReactNode } from "react"
import type { GoalReport } from "../../../worker/protocol/scenario.ts"
import { diagnoseGoal } from "../../cluster/engine/connection.ts"
import { TrialHistory } from "../../tools/why/goal-feedback.tsx"
import { useText } from "../../widgets/text.ts"
import { Disclosure } from "./disclosure.tsx"

/** The test that a finished task has passed. The worker runs it again when the learner opens this. */
export function PassedTrial({ goal }: { readonly goal: string }): ReactNode {
  const t = useText()
  const [report, setReport] = useState<GoalReport>()
  const load = (): void => {
    if (!report) void diagnoseGoal({ goal, wantsTrial: true }).then(setReport)
  }
  return (
    <Disclosure summary={t("lesson>check>trial")} onOpen={load}>
      {report?.trial ? (
        <TrialHistory report={report} />
      ) : (
        <p className="text-muted">{t(report ? "lesson>check>trialEmpty" : "lesson>check>trialLoading")}</p>
      )}
    </Disclosure>
  )
}

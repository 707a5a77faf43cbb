import type { ReactNode } from "react"
import type { GoalQuestion, GoalReport } from "../../../worker/protocol/scenario.ts"
import { TextWithCode } from "../../widgets/text-with-code.tsx"
import { useText } from "../../widgets/text.ts"
import { useGoalReport } from "./use-goal-report.ts"
import { useFailedCheck } from "../../view-state/failed-check.ts"
import { lazyComponent } from "../../widgets/lazy.tsx"
import { chooseMessage } from "./choose-message.ts"
import { fallback, goalMessages } from "./goal-messages.ts"
import { useCheckPath } from "./use-check-path.ts"
import { Folded, MessageView } from "./message-view.tsx"

const RunHistory = lazyComponent(async () => (await import("../../widgets/run-history.tsx")).RunHistory)
export const CheckPath = lazyComponent(async () => (await import("./live-path.tsx")).LivePath)

interface Messages extends Pick<GoalQuestion, "goal"> {
  /** The author's message. */
  readonly why: string
  /** Shown if there is nothing else to say. */
  readonly otherwise?: string
}

/** Why the goal of that name has failed, or is not met yet. */
export function GoalFeedback(messages: Messages): ReactNode {
  return <FeedbackText report={useGoalReport({ goal: messages.goal }, true)} {...messages} />
}

/** The most specific of the author's advice, the check's finding and what "Why?" adds. */
export function FeedbackText({
  goal,
  why,
  otherwise = "",
  report,
}: Messages & { readonly report: GoalReport | undefined }): ReactNode {
  const t = useText()
  const choice = chooseMessage([...goalMessages(t, why, report), fallback(report ? otherwise : "")])
  const path = useCheckPath({ goal }, report)
  useFailedCheck(report && choice && choice.shown.source !== "waiting" ? choice.shown.text : "")
  const trial = report?.trialText
  const hasUntoldTrial = trial && ![choice?.shown, choice?.evidence].some((each) => each?.text.includes(trial))
  return (
    <div className="grid grid-cols-1 gap-1" data-testid="goal-feedback" data-stage={report?.stage}>
      {hasUntoldTrial && (
        <p className="text-body wrap-anywhere">
          <TextWithCode text={trial} />
        </p>
      )}
      {choice && <MessageView choice={choice} />}
      {path && (
        <Folded title={t("why>goal>path")}>
          <CheckPath path={path} />
        </Folded>
      )}
      {report && <TrialHistory report={report} />}
    </div>
  )
}

export function TrialHistory({
  report: { trial, earlierTrial },
  fills = false,
}: {
  readonly report: GoalReport
  readonly fills?: boolean
}): ReactNode {
  const t = useText()
  const first = earlierTrial && { name: t("runFigure>before"), history: earlierTrial }
  return trial && <RunHistory run={{ name: t("why>goal>trial"), history: trial }} first={first} fills={fills} />
}

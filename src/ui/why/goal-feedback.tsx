import type { ReactNode } from "react"
import { causesText } from "../../messages/explanation-text.ts"
import type { GoalReport } from "../../worker/protocol/scenario.ts"
import { useText } from "../text.ts"
import { TextWithCode } from "../widgets/text-with-code.tsx"
import { useGoalReport } from "./use-goal-report.ts"

interface Messages {
  /** The author's message. */
  readonly why: string
  /** Shown if there is nothing else to say. */
  readonly otherwise?: string
}

/** Why the goal of that name has failed, or is not met yet. */
export function GoalFeedback({ goal, ...messages }: Messages & { readonly goal: string }): ReactNode {
  return <FeedbackText report={useGoalReport({ goal }, true)} {...messages} />
}

/** The author's message, what the check found, and what "Why?" adds. */
export function FeedbackText({
  why,
  otherwise = "",
  report,
}: Messages & { readonly report: GoalReport | undefined }): ReactNode {
  const t = useText()
  const causes = causesText(report?.causes ?? [])
  // Until an attempt has settled, the author's message may describe the time before it.
  const paragraphs =
    report?.stage === "checking" || report?.stage === "settling"
      ? [t(`why>goal>${report.stage}`)]
      : [report?.why ?? why, report?.text ?? ""].filter((text) => text !== "")
  return (
    <span className="grid grid-cols-1 gap-1 wrap-anywhere" data-testid="goal-feedback" data-stage={report?.stage}>
      {report && paragraphs.length === 0 && otherwise}
      {paragraphs.map((text, i) => (
        <span key={i}>
          <TextWithCode text={text} />
        </span>
      ))}
      {causes !== "" && (
        <span>
          <strong className="font-semibold">{t("why>goal>causes")}</strong> {causes}
        </span>
      )}
    </span>
  )
}

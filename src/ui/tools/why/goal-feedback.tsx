import { ChevronRight } from "lucide-react"
import { useState, type ReactNode } from "react"
import { causesText } from "../../../messages/explanation-text.ts"
import type { GoalQuestion, GoalReport } from "../../../worker/protocol/scenario.ts"
import { useText } from "../../widgets/text.ts"
import { TextWithCode } from "../../widgets/text-with-code.tsx"
import { useGoalReport } from "./use-goal-report.ts"
import { useFailedCheck } from "../../view-state/failed-check.ts"
import { lazyComponent } from "../../widgets/lazy.tsx"

const RunHistory = lazyComponent(async () => (await import("../../widgets/run-history.tsx")).RunHistory)

const briefLength = 80

interface Messages {
  /** The author's message. */
  readonly why: string
  /** Shown if there is nothing else to say. */
  readonly otherwise?: string
}

/** Why the goal of that name has failed, or is not met yet. */
export function GoalFeedback({ goal, ...messages }: Messages & Pick<GoalQuestion, "goal">): ReactNode {
  return <FeedbackText report={useGoalReport({ goal }, true)} {...messages} />
}

/** The author's message, what the check found, and what "Why?" adds. */
export function FeedbackText({
  why,
  otherwise = "",
  report,
}: Messages & { readonly report: GoalReport | undefined }): ReactNode {
  const t = useText()
  const { stage, text: finding = "" } = report ?? {}
  // Until an attempt has settled, the author's message may describe the time before it.
  const message = stage === "checking" || stage === "settling" ? t(`why>goal>${stage}`) : (report?.why ?? why)
  const causes = causesText(report?.causes ?? [])
  const differences = causesText(report?.differences ?? [])
  // Between a message and a diagnosis, a long finding is mostly repetition.
  const isFolded = message !== "" && causes + differences !== "" && finding.length > briefLength
  const isFinal = stage === "settled" || stage === "unattempted"
  useFailedCheck(isFinal ? `${message} ${differences || causes || finding}`.trim() || otherwise : "")
  const evidence = (
    <span className={message === "" ? undefined : "text-muted"}>
      <TextWithCode text={finding} />
    </span>
  )
  return (
    <div className="grid grid-cols-1 gap-1 wrap-anywhere" data-testid="goal-feedback" data-stage={stage}>
      {report && message + finding + causes + differences === "" && otherwise}
      {message !== "" && (
        <span>
          <TextWithCode text={message} />
        </span>
      )}
      {finding !== "" && !isFolded && evidence}
      {causes + differences !== "" && (
        <span>
          <strong className="font-semibold">{t("why>goal>causes")}</strong>{" "}
          {differences === "" ? causes : <TextWithCode text={differences} />}
        </span>
      )}
      {causes !== "" && differences !== "" && <span>{causes}</span>}
      {isFolded && <Folded title={t("why>goal>finding")}>{evidence}</Folded>}
      {report && <TrialHistory report={report} />}
    </div>
  )
}

export function Folded({ title, children }: { readonly title: string; readonly children: ReactNode }): ReactNode {
  const [isOpen, setIsOpen] = useState(false)
  return (
    <>
      <button
        type="button"
        className="flex min-h-6 items-center gap-1 justify-self-start text-muted hover:underline"
        aria-expanded={isOpen}
        onClick={() => setIsOpen(!isOpen)}
      >
        <ChevronRight size={14} aria-hidden="true" className={isOpen ? "rotate-90" : undefined} />
        {title}
      </button>
      {isOpen && children}
    </>
  )
}

export function TrialHistory({ report: { trial, earlierTrial } }: { readonly report: GoalReport }): ReactNode {
  const t = useText()
  const first = earlierTrial && { name: t("runFigure>before"), history: earlierTrial }
  return trial && <RunHistory run={{ name: t("why>goal>trial"), history: trial }} first={first} />
}

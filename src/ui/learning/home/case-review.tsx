import { Repeat2 } from "lucide-react"
import { useState, type ReactNode } from "react"
import type { Case, Lesson } from "../../../teaching/lessons/contract.ts"
import { daysSince, nextRecap, type Recap } from "../../../teaching/lessons/recap.ts"
import { Card } from "../../widgets/card.tsx"
import { useText } from "../../widgets/text.ts"
import { replaceRecap } from "../course/progress.ts"
import { NextReview } from "./next-review.tsx"
import { CaseQuestion } from "../lesson/case/case-question.tsx"
import { Evidence } from "../lesson/case/evidence.tsx"
import { useSimulation } from "../lesson/case/use-simulation.ts"

interface Props {
  readonly lesson: Lesson
  readonly asked: Case
  readonly recap: Recap
  readonly onLeave: () => void
}

/** Asks about a lesson's idea again, days later and in another case. */
export function CaseReview({ lesson, asked, recap, onLeave }: Props): ReactNode {
  const t = useText()
  const [now] = useState(Date.now)
  const [answer, setAnswer] = useState<string>()
  const simulation = useSimulation(asked)
  const after = (given: string): Recap | undefined => nextRecap(recap, given === asked.question.truth, now)
  const settle = (given: string): void => {
    setAnswer(given)
    replaceRecap(recap, after(given))
  }
  return (
    <Card
      icon={Repeat2}
      title={t(asked.review ? "lesson>case>reviewTitle" : "lesson>recap>title")}
      waits={answer === undefined}
    >
      <CaseQuestion
        lesson={lesson}
        asked={asked}
        simulation={simulation}
        answer={answer}
        onAnswer={settle}
        onSkip={onLeave}
      >
        <Evidence asked={asked} simulation={simulation} isAnswered={answer !== undefined} />
      </CaseQuestion>
      {answer !== undefined && (
        <>
          {/* Any earlier, the lesson's title would hint at the cause. */}
          <p className="text-small text-muted">
            {t("lesson>recap>from", { count: daysSince(recap, now), title: lesson.title })}
          </p>
          <NextReview next={after(answer)} now={now} onLeave={onLeave} />
        </>
      )}
    </Card>
  )
}

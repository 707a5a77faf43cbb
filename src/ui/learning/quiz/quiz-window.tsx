import { useState, type ReactNode } from "react"
import { useStore } from "zustand"
import { passPercent, questionCount } from "../../../teaching/practice/questions/curriculum.ts"
import { useText } from "../../widgets/text.ts"
import { Window } from "../../widgets/window.tsx"
import { attemptStore, startAttempt } from "./attempt-store.ts"
import { Review } from "./review.tsx"
import { Sitting } from "./sitting.tsx"
import { Button } from "../../widgets/button.tsx"
import { closeOverlay } from "../../navigation/links.ts"
import { timeLimitWith } from "../../../teaching/practice/questions/attempt.ts"
import { useExtraTime } from "../course/extra-time.ts"
import { ExtraTimeNote, UntimedChoice } from "../course/extra-time-note.tsx"
import { addMessages } from "../../../messages/format.ts"
import { quiz as quizMessages } from "../../../messages/quiz.ts"

// These messages load with this code.
addMessages("quiz", quizMessages)

/** The multiple-choice exam: its introduction, its questions, or the review of the latest attempt. */
export function QuizWindow(): ReactNode {
  const t = useText()
  const { attempt, isStored } = useStore(attemptStore)
  return (
    <Window
      title={t("quiz>title")}
      className="flex w-[min(860px,calc(100vw-24px))] flex-col gap-3"
      testId="quiz"
      close={closeOverlay}
    >
      <Button className="absolute top-4 right-4" onClick={closeOverlay}>
        {t("quiz>close")}
      </Button>
      {!isStored && (
        <p role="alert" className="text-failed">
          {t("quiz>unsaved")}
        </p>
      )}
      <div className="-m-1 grid min-h-0 gap-3 overflow-y-auto p-1">
        {!attempt ? (
          <Introduction />
        ) : attempt.endedAt === undefined ? (
          <Sitting attempt={attempt} />
        ) : (
          <Review attempt={attempt} />
        )}
      </div>
    </Window>
  )
}

function Introduction(): ReactNode {
  const t = useText()
  const [isUntimed, setUntimed] = useState(false)
  const minutes = Math.floor(timeLimitWith(useExtraTime()) / 60e6)
  return (
    <>
      {!isUntimed && <ExtraTimeNote />}
      <p>
        {t(isUntimed ? "quiz>untimedRules" : "quiz>rules", { questions: questionCount, minutes, percent: passPercent })}
      </p>
      <p className="text-small text-muted">{t("quiz>disclaimer")}</p>
      <UntimedChoice isUntimed={isUntimed} onChange={setUntimed} />
      <Button variant="primary" className="justify-self-start" onClick={() => startAttempt(isUntimed)}>
        {t("quiz>start")}
      </Button>
    </>
  )
}

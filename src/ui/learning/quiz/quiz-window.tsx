import type { ReactNode } from "react"
import { useStore } from "zustand"
import { examMinutes, passPercent, questionCount } from "../../../teaching/practice/questions/curriculum.ts"
import { useText } from "../../widgets/text.ts"
import { Window } from "../../widgets/window.tsx"
import { attemptStore, startAttempt } from "./attempt-store.ts"
import { Review } from "./review.tsx"
import { Sitting } from "./sitting.tsx"
import { Button } from "../../widgets/button.tsx"
import { closeOverlay } from "../../navigation/links.ts"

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
  return (
    <>
      <p>{t("quiz>rules", { questions: questionCount, minutes: examMinutes, percent: passPercent })}</p>
      <p className="text-small text-muted">{t("quiz>disclaimer")}</p>
      <Button variant="primary" className="justify-self-start" onClick={startAttempt}>
        {t("quiz>start")}
      </Button>
    </>
  )
}

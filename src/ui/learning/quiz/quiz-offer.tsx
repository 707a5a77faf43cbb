import { ListChecks } from "lucide-react"
import type { ReactNode } from "react"
import { useProgress } from "../course/progress.ts"
import { useText } from "../../widgets/text.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { navigate } from "../../navigation/navigate.ts"
import { quizName } from "./name.ts"
import { TimeFactorLabel } from "../course/extra-time-note.tsx"

/** The offer of the multiple-choice exam, and the learner's best result. */
export function QuizOffer(): ReactNode {
  const t = useText()
  const best = useProgress(({ scenarios }) => scenarios[quizName])
  return (
    <section className="grid gap-2 rounded-lg border border-line p-3 text-small" data-testid="quiz-offer">
      <h3 className="text-[14px] font-semibold">{t("quiz>title")}</h3>
      <p className="text-muted">
        {best ? t("quiz>best", { points: best.points, all: best.pointsMax }) : t("quiz>offer")}
        <TimeFactorLabel factor={best?.timeFactor} />
      </p>
      <ButtonRow>
        <Button icon={ListChecks} variant="secondary" onClick={() => void navigate({ overlay: "quiz" })}>
          {t("quiz>open")}
        </Button>
      </ButtonRow>
    </section>
  )
}

import { Repeat2 } from "lucide-react"
import { useState, type ReactNode } from "react"
import type { Lesson } from "../../../teaching/lessons/contract.ts"
import { Guess } from "./prediction.tsx"
import { Blocks } from "./words.tsx"
import { Card } from "../../widgets/card.tsx"
import { questionToRecall } from "../../../teaching/lessons/recall.ts"
import { Button } from "../../widgets/button.tsx"
import { useText } from "../../widgets/text.ts"
import type { LessonRecord } from "../course/progress.ts"

interface Props {
  readonly lesson: Lesson
  readonly record: LessonRecord
}

/** Asks one of the lesson's questions again, without its choices, so that the learner answers from memory. */
export function Recall({ lesson, record: { walk } }: Props): ReactNode {
  const t = useText()
  const [isRevealed, setRevealed] = useState(false)
  const question = questionToRecall(lesson, walk)
  if (!question) return null
  const { prediction, truth } = question
  const values = new Map(Object.entries(walk.values[lesson.steps.indexOf(prediction)] ?? {}))
  return (
    <Card icon={Repeat2} title={t("lesson>ending>recall")} waits={!isRevealed}>
      <Blocks blocks={prediction.blocks} values={values} />
      <output className="empty:absolute" data-testid="recalled">
        {isRevealed && <Guess prediction={prediction} guess={truth} values={values} />}
      </output>
      {!isRevealed && (
        <Button
          variant="secondary"
          disappears
          className="justify-self-start"
          onClick={() => setRevealed(true)}
          data-testid="recall"
        >
          {t("lesson>ending>showAnswer")}
        </Button>
      )}
    </Card>
  )
}

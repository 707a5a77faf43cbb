import { FlaskConical } from "lucide-react"
import type { ReactNode } from "react"
import type { ExperimentStep, Lesson } from "../../../teaching/lessons/contract.ts"
import { isTask } from "../../../teaching/lessons/lesson-state.ts"
import { Button } from "../../widgets/button.tsx"
import { Card } from "../../widgets/card.tsx"
import { TaskStatusSlot } from "../../widgets/slot.tsx"
import { useText } from "../../widgets/text.ts"
import { HintButton, Hints } from "./hints.tsx"
import { finishReading } from "./runner/step-actions.ts"
import { resumeForTask } from "./runner/watch.ts"
import { TaskActions } from "./task-actions.tsx"
import { Blocks, type Values } from "./words.tsx"

interface Props {
  readonly lesson: Lesson
  readonly step: number
  readonly experiment: ExperimentStep
  readonly values: Values
  readonly waits: boolean
  readonly openedHints: number
}

/** What the learner is asked to try. The figure itself is on the stage. */
export function ExperimentCard({ lesson, step, experiment, values, waits, openedHints }: Props): ReactNode {
  const t = useText()
  const { id, blocks, hints } = experiment
  const finish = (): void => {
    finishReading(lesson, step)
    resumeForTask(lesson)
  }
  return (
    <Card icon={FlaskConical} title={t("lesson>experiment>title")} waits={waits}>
      <div className="task-statement flex flex-col gap-2.5">
        <Blocks blocks={blocks} values={values} />
      </div>
      {waits && <p className="sr-only">{t("lesson>experiment>spokenPlace")}</p>}
      <Hints hints={hints} opened={openedHints} values={values} />
      {waits && (
        <>
          <TaskStatusSlot.Content>
            {t(isTask(experiment) ? "lesson>experiment>open" : "lesson>experiment>separate")}
          </TaskStatusSlot.Content>
          <TaskActions>
            {!isTask(experiment) && (
              <Button variant="primary" disappears onClick={finish} data-testid="finish-experiment">
                {t("lesson>continue")}
              </Button>
            )}
            <HintButton lesson={lesson} id={id} hints={hints} opened={openedHints} />
          </TaskActions>
        </>
      )}
    </Card>
  )
}

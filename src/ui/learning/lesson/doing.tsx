// Shows how "Do this step for me" is getting on.
import type { ReactNode } from "react"
import { translateMessage } from "../../../messages/format.ts"
import type { Lesson } from "../../../teaching/lessons/contract.ts"
import { isStepDoneFor } from "../../../teaching/lessons/done-for.ts"
import { groupAt, isRequirement, waiting } from "../../../teaching/lessons/lesson-state.ts"
import { refuse } from "../../cluster/engine/world.ts"
import { Button } from "../../widgets/button.tsx"
import { useText } from "../../widgets/text.ts"
import type { LessonRecord } from "../course/progress.ts"
import { useLessonStore, type Doing } from "./lesson-store.ts"

/** Its code loads on demand, because it needs the terminal and the editor. */
export function startDoing(lesson: Lesson, position: number, restarts = false): void {
  void import("./runner/do-step.ts").then(
    ({ doStep }) => doStep(lesson, position, restarts),
    () => refuse({ message: translateMessage("lesson>doStep>unloaded") }),
  )
}

/** Undefined unless the learner has asked for the open task to be done. After a reload, only their progress says so. */
export function useDoing(lesson: Lesson, record: LessonRecord): Doing | undefined {
  const doing = useLessonStore((state) => state.doing)
  const position = waiting(lesson, record.walk)
  if (position === undefined || lesson.steps[position]?.type !== "check") return undefined
  if (doing?.position === position) return doing
  const wasAsked = groupAt(lesson, position).some((task) => isStepDoneFor(record, task))
  return wasAsked ? { position, state: "interrupted" } : undefined
}

interface Props {
  readonly lesson: Lesson
  readonly doing: Doing
}

/** A checklist's solutions run on top of the learner's work, so they may succeed without it. */
const offersRestart = ({ lesson, doing }: Props): boolean =>
  doing.state === "failed" && isRequirement(lesson.steps[doing.position])

export function DoingStatus(props: Props): ReactNode {
  const t = useText()
  const { state } = props.doing
  return (
    <output
      className="col-span-2 pr-22 text-body font-medium compact:text-small"
      data-testid="doing"
      data-state={state}
    >
      {t(`lesson>doStep>${offersRestart(props) ? "failedOnOwnWork" : state}`)}
    </output>
  )
}

export function DoingButton(props: Props): ReactNode {
  const t = useText()
  const { position, state, stop } = props.doing
  if (stop)
    return (
      <Button variant="secondary" disappears onClick={stop} data-testid="stop-doing">
        {t("lesson>doStep>stop")}
      </Button>
    )
  const restarts = offersRestart(props)
  if (state !== "interrupted" && !restarts) return null
  return (
    <Button
      variant="secondary"
      disappears
      onClick={() => startDoing(props.lesson, position, restarts)}
      data-testid="do-again"
    >
      {t(restarts ? "lesson>doStep>restart" : "lesson>doStep>name")}
    </Button>
  )
}

import {
  ArrowLeft,
  Bookmark,
  HandHelping,
  Flag,
  Link,
  PenLine,
  RotateCcw,
  SkipForward,
  SquareTerminal,
  Undo2,
} from "lucide-react"
import type { ReactNode } from "react"
import type { Lesson } from "../../../teaching/lessons/contract.ts"
import { isRequirement, waiting, waits } from "../../../teaching/lessons/lesson-state.ts"
import { assignmentsIn, lessonsIn, useLibrary } from "../course/library.ts"
import { linkTo } from "../course/pane-header.tsx"
import type { LessonRecord } from "../course/progress.ts"
import { openTerminal } from "../../cluster/engine/terminal-tabs.ts"
import { refuse, useWorld } from "../../cluster/engine/world.ts"
import { copyText } from "../../platform/clipboard.ts"
import { openDialog, showTab } from "../../view-state/settings.ts"
import { useText } from "../../widgets/text.ts"
import { clockText } from "../../platform/time.ts"
import type { Action } from "../../widgets/action.ts"
import type { MenuProps } from "../../widgets/menu-button.tsx"
import { MenuItems } from "../../widgets/menu-items.tsx"
import { Menu, MenuSeparator, Submenu } from "../../widgets/menu.tsx"
import { partsOf } from "../../../teaching/lessons/parts.ts"
import { restartLesson } from "../../navigation/links.ts"
import { restartStep, rewind, skipStep } from "./runner/step-actions.ts"
import { startDoing } from "./doing.tsx"
import { goalsThatAre } from "./runner/position.ts"
import { canDoStep } from "./runner/solution.ts"
import { packageHost } from "../../platform/package-host.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"

interface Props extends MenuProps {
  readonly lesson: Lesson
  readonly record: LessonRecord
  /** Whether the reader shows the task that the lesson is waiting on. */
  readonly isOpenTask: boolean
  readonly onPrevious: (() => void) | undefined
}

const Item = (action: Action): ReactNode => <MenuItems actions={[action]} />

/** What a learner needs now and then: going back, skipping and starting again. */
export function StepMenu({ lesson, record, isOpenTask, onPrevious, ...props }: Props): ReactNode {
  const t = useText()
  const index = isOpenTask ? waiting(lesson, record.walk) : undefined
  const step = lesson.steps[index ?? -1]
  const library = useLibrary()
  const item = lessonsIn(library).findLast(({ id }) => id === lesson.id)
  const isGraded = assignmentsIn(library).length > 0 || packageHost !== undefined
  const method = step?.type === "experiment" ? "ofExperiment" : isRequirement(step) ? "ofChecklist" : "ofTask"
  // An experiment has a cluster of its own.
  const isBuiltOn = step?.type === "check" && lesson.steps.slice((index ?? 0) + 1).some(waits)
  const link = item && linkTo(item)
  return (
    <Menu {...props} className="w-72">
      {onPrevious && <Item id="previous-step" icon={ArrowLeft} name={t("lesson>previousStep")} run={onPrevious} />}
      {index !== undefined && canDoStep(lesson, index, record.walk.values, goalsThatAre("passed")) && (
        <Item
          id="do-step"
          icon={HandHelping}
          name={t("lesson>doStep>name")}
          hint={`${t(`lesson>doStep>${method}`)} ${t(isGraded ? "lesson>doStep>noPoint" : "lesson>doStep>help")}`}
          run={() => startDoing(lesson, index)}
        />
      )}
      {/* The next steps discuss what a run shows, so it offers Skip by itself, if its event did not happen. */}
      {index !== undefined && step?.type !== "run" && step?.type !== "read" && (
        <Item
          id="leave-out"
          icon={SkipForward}
          name={t(isRequirement(step) ? "lesson>checklist>skip" : "lesson>skip")}
          {...(isBuiltOn && { hint: t("lesson>skipWarning") })}
          run={() => skipStep(lesson, index)}
        />
      )}
      <Item id="open-terminal" icon={SquareTerminal} name={t("lesson>check>terminal")} run={openTerminal} />
      {/* The editor's files are the laptop's, which a lab does not use. */}
      {!lesson.lab && (
        <Item id="open-editor" icon={PenLine} name={t("lesson>check>editor")} run={() => showTab("editor")} />
      )}
      <MenuSeparator />
      <Checkpoints lesson={lesson} />
      {step && record.checkpoint && (
        <Item
          id="restart-step"
          icon={Undo2}
          name={t("course>restartStep")}
          hint={t("course>restartStepHint")}
          run={() => restartStep(lesson)}
        />
      )}
      <Item
        id="restart-lesson"
        icon={RotateCcw}
        name={t("lesson>again")}
        hint={t("course>restartLessonHint")}
        destructive
        confirmation={t("lesson>confirmRestart")}
        run={() => restartLesson(lesson.id)}
      />
      {link !== undefined && (
        <Item
          id="copy-course-link"
          icon={Link}
          name={t("course>copyLink")}
          run={() => void copyText(link).catch(() => refuse({ message: t("course>copyFailed", { link }) }))}
        />
      )}
      {!isEmbedded && <Item id="report-step" icon={Flag} name={t("share>report")} run={() => openDialog("report")} />}
    </Menu>
  )
}

function Checkpoints({ lesson }: Pick<Props, "lesson">): ReactNode {
  const t = useText()
  const marks = useWorld(({ scenarioRun }) => scenarioRun?.marks)
  const epoch = useWorld(({ booted }) => booted?.epochMicros ?? 0)
  const parts = partsOf(lesson)
  const actions = lesson.steps.flatMap((step, index) => {
    const mark = step.type === "mark" ? marks?.find(({ name }) => name === step.id) : undefined
    if (!mark) return []
    const number =
      parts.filter(({ tasks }) => tasks.some((task) => task < index)).length - Number(lesson.lab?.hasIntro ?? false)
    const name = number <= 0 ? t("lesson>markAtStart") : t("lesson>mark", { number })
    return [
      {
        id: `mark-${mark.name}`,
        icon: Bookmark,
        name,
        hint: clockText(epoch, mark.at),
        run: () => rewind(mark.name),
      },
    ]
  })
  if (actions.length === 0) return null
  return (
    <Submenu id="checkpoints" icon={Bookmark} name={t("lesson>checkpoints")}>
      <MenuItems actions={actions} />
    </Submenu>
  )
}

import { ArrowRight } from "lucide-react"
import { useEffect, useMemo, useRef, useState, type ReactNode, type RefObject } from "react"
import type { Lesson, Step } from "../../teaching/lessons/contract.ts"
import { isHidden, waiting } from "../../teaching/lessons/lesson-state.ts"
import { useText } from "../text.ts"
import { Earned, NextSteps } from "./ending.tsx"
import { Outcome } from "./outcome.tsx"
import { currentPart, needsTerminal, partsOf, resultsStandAlone, statusOf, type Part } from "./parts.ts"
import type { LessonRecord } from "../course/progress.ts"
import { ReadingArea } from "./reading-area.tsx"
import { Restart } from "./restart.tsx"
import { OneStep } from "./step.tsx"
import { Stepper } from "./stepper.tsx"
import { useLessonDiagram } from "./use-lesson-diagram.ts"
import { useStepPage } from "./use-step-page.ts"
import { useTerminalRoom } from "./use-terminal-room.ts"
import { Button } from "../widgets/button.tsx"

interface Props {
  readonly lesson: Lesson
  readonly journey: LessonRecord
  /** Whether the open cluster is not the lesson's. The lesson can then be read, but its controls are disabled. */
  readonly isElsewhere: boolean
}

/** What the reader shows. It is reset whenever the learner reaches another part. */
interface Place {
  readonly current: number
  readonly shown: number
  readonly hasReadResults: boolean
}

/** The lesson reader: one part at a time, with its task in view below its text. */
export function LessonView({ lesson, journey: record, isElsewhere }: Props): ReactNode {
  const t = useText()
  const { walk } = record
  const parts = useMemo(() => partsOf(lesson), [lesson])
  const current = currentPart(parts, walk)
  const [place, setPlace] = useState<Place>({ current, shown: current, hasReadResults: false })
  if (place.current !== current) setPlace({ current, shown: current, hasReadResults: false })
  const { shown, hasReadResults } = place
  const whole = parts[shown] as Part
  const part = { ...whole, results: whole.results.filter((i) => !isHidden(lesson, walk, lesson.steps[i] as Step)) }
  const isCurrent = shown === current
  const isEnding = shown === parts.length - 1
  const isSplit = isCurrent && resultsStandAlone(lesson, part)
  const showsResults = !isSplit || !hasReadResults
  const showsRest = !isSplit || hasReadResults
  const screen = useFocusOnChange(`${shown} ${showsRest}`)
  useLessonDiagram(lesson, record, isElsewhere)
  useStepPage(lesson, walk, isElsewhere)
  useTerminalRoom(needsTerminal(lesson, parts[current] as Part))

  const show = (index: number): void => setPlace({ ...place, shown: index })
  const goBack = (): void =>
    isSplit && hasReadResults ? setPlace({ ...place, hasReadResults: false }) : show(Math.max(0, shown - 1))
  const previousTask = parts[shown - 1]?.tasks.at(-1)
  const render = (indexes: readonly number[]): ReactNode =>
    indexes.map((index) => {
      const step = lesson.steps[index] as Step
      return (
        <div key={index} className="grid grid-cols-1 gap-3 empty:hidden" data-step={step.type}>
          <OneStep lesson={lesson} journey={record} index={index} step={step} waits={index === waiting(lesson, walk)} />
        </div>
      )
    })
  return (
    <>
      <Stepper
        statuses={parts.map((_, index) => statusOf(parts, index, walk))}
        shown={shown}
        onShow={show}
        onPrevious={goBack}
      >
        {!isElsewhere && <Restart lesson={lesson} journey={record} />}
      </Stepper>
      <section
        key={`${shown} ${showsRest}`}
        ref={screen}
        tabIndex={-1}
        aria-label={lesson.title}
        lang={lesson.language}
        className="appear lesson-text flex min-h-0 flex-1 flex-col outline-none compact:overflow-y-auto"
        data-lesson
        data-here
        data-testid="lesson-text"
      >
        <ReadingArea>
          <fieldset disabled={isElsewhere} className="grid min-w-0 grid-cols-1 gap-3 px-4 py-3 empty:hidden">
            {showsResults && previousTask !== undefined && (
              <Outcome lesson={lesson} record={record} task={previousTask} />
            )}
            {showsResults && render(part.results)}
            {showsRest && isEnding && <Earned lesson={lesson} record={record} />}
            {showsRest && render(part.text)}
            {!isCurrent && render(part.tasks)}
          </fieldset>
        </ReadingArea>
        <div
          className="max-h-[72%] shrink-0 scroll-pb-12 overflow-y-auto border-y border-line bg-canvas px-4 compact:max-h-none compact:overflow-visible"
          data-task
        >
          {!isCurrent ? (
            <Proceed testId="current-step" label={t("lesson>currentStep")} onClick={() => show(current)} />
          ) : !showsRest ? (
            <Proceed
              testId="continue"
              label={t("lesson>continue")}
              onClick={() => setPlace({ ...place, hasReadResults: true })}
            />
          ) : isEnding ? (
            <NextSteps lesson={lesson} record={record} />
          ) : (
            <fieldset disabled={isElsewhere} className="min-w-0">
              {render(part.tasks)}
            </fieldset>
          )}
        </div>
      </section>
    </>
  )
}

function Proceed({
  testId,
  label,
  onClick,
}: {
  readonly testId: string
  readonly label: string
  readonly onClick: () => void
}): ReactNode {
  return (
    <Button variant="primary" className="my-2.5" onClick={onClick} data-testid={testId}>
      {label}
      <ArrowRight size={13} aria-hidden="true" />
    </Button>
  )
}

/** Focuses the new screen if focus was lost with the old one. It never takes focus from a field or the terminal. */
function useFocusOnChange(screen: string): RefObject<HTMLElement | null> {
  const element = useRef<HTMLElement>(null)
  useEffect(() => {
    if (document.activeElement === document.body) element.current?.focus({ preventScroll: true })
  }, [screen])
  return element
}

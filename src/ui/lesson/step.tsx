import { Bookmark, RotateCcw } from "lucide-react"
import { useMemo } from "react"
import { unreachable } from "../../core/base/assert.ts"
import type { Lesson, Step } from "../../teaching/lessons/contract.ts"
import { partStart } from "../../teaching/lessons/direction.ts"
import { isHidden, verdictIn } from "../../teaching/lessons/lesson-state.ts"
import { highlight } from "../diagram/highlight.ts"
import { runSuggestedAction, useSuggestedAction } from "../diagram/suggested-action.ts"
import { useWorld } from "../engine/world.ts"
import { useText } from "../text.ts"
import { clockText } from "../time.ts"
import { AttackCard } from "./attack.tsx"
import { Checklist } from "./checklist.tsx"
import { Debrief } from "./debrief.tsx"
import { Explanation } from "./explanation.tsx"
import { GoalCheck } from "./goal-check.tsx"
import { Prediction } from "./prediction.tsx"
import type { LessonRecord } from "../course/progress.ts"
import { rewind } from "../controls/lesson-runner.ts"
import { Watching } from "./watching.tsx"
import { Blocks, type Values } from "./words.tsx"
import { Button } from "../widgets/button.tsx"

/** Renders a step of any type. `waits` is true for the step that the lesson is waiting on. */
export function OneStep({
  lesson,
  journey: lessonRecord,
  index,
  step,
  waits,
}: {
  readonly lesson: Lesson
  readonly journey: LessonRecord
  readonly index: number
  readonly step: Step
  readonly waits: boolean
}) {
  const { walk, hints, lasted } = lessonRecord
  const stepValues = walk.values[index]
  const values: Values = useMemo(() => new Map(Object.entries(stepValues ?? {})), [stepValues])
  if (isHidden(lesson, walk, step)) return null
  switch (step.type) {
    case "words":
      return <Blocks blocks={step.blocks} values={values} />
    case "spotlight":
      return (
        <>
          <Blocks blocks={step.blocks} values={values} />
          {index >= partStart(walk) && <SuggestedActionButton />}
        </>
      )
    case "mark":
      return (
        <div className="text-small text-muted">
          <Mark id={step.id} />
          <Blocks blocks={step.blocks} values={values} />
        </div>
      )
    case "predict":
      return (
        <Prediction
          lesson={lesson}
          step={index}
          prediction={step}
          values={values}
          waits={waits}
          guess={walk.guesses[step.id] ?? ""}
          explained={verdictIn(lesson, walk, step.id) !== undefined}
        />
      )
    case "run":
      return <Watching lesson={lesson} step={index} run={step} values={values} waits={waits} lasted={lasted[index]} />
    case "explain":
      return <Explanation explain={step} outcome={verdictIn(lesson, walk, step.for)} values={values} />
    case "attack":
      return <AttackCard lesson={lesson} step={index} attack={step} record={lessonRecord} waits={waits} />
    case "check":
      if (step.title !== undefined)
        return <Checklist lesson={lesson} step={index} record={lessonRecord} waits={waits} />
      return (
        <GoalCheck
          lesson={lesson}
          step={index}
          check={step}
          values={values}
          waits={waits}
          skipped={walk.past[index] === "skipped"}
          hints={hints[step.goal] ?? 0}
        />
      )
    case "debrief":
      return <Debrief lesson={lesson} debrief={step} values={values} />
    default:
      return unreachable(step)
  }
}

/** The spotlight's suggested action as a button in the text, as an alternative to the one in the diagram. */
function SuggestedActionButton() {
  const suggestion = useSuggestedAction()
  if (!suggestion) return null
  return (
    <Button
      variant="primary"
      disappears
      className="justify-self-start"
      onClick={({ currentTarget }) =>
        runSuggestedAction(highlight.getState(), currentTarget.closest<HTMLElement>("section[tabindex]") ?? undefined)
      }
      data-testid="lesson-action"
    >
      {suggestion.label}
    </Button>
  )
}

/** A checkpoint that the learner can rewind to. */
function Mark({ id }: { readonly id: string }) {
  const t = useText()
  const at = useWorld(({ scenarioRun }) => scenarioRun?.marks.find(({ name }) => name === id)?.at)
  const epoch = useWorld(({ booted }) => booted?.epochMicros ?? 0)
  if (at === undefined) return null
  return (
    <button
      type="button"
      className="flex items-center gap-1.5 text-left text-small text-muted hover:text-text"
      title={t("lesson>rewind")}
      onClick={() => rewind(id)}
      data-testid={`mark-${id}`}
    >
      <Bookmark size={13} aria-hidden="true" />
      <span className="flex-1">{t("lesson>mark", { time: clockText(epoch, at) })}</span>
      <RotateCcw size={12} aria-hidden="true" />
    </button>
  )
}

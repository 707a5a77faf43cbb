import { CircleHelp } from "lucide-react"
import { useId, useState } from "react"
import { shownChoices } from "../../../teaching/lessons/choices.ts"
import type { Lesson, Prediction as Predicted } from "../../../teaching/lessons/contract.ts"
import { useText } from "../../widgets/text.ts"
import { Card } from "../../widgets/card.tsx"
import { Blocks, Words, type Values } from "./words.tsx"
import { Button } from "../../widgets/button.tsx"
import { TaskActions } from "./task-actions.tsx"
import { submitPrediction } from "./runner/step-actions.ts"

interface Props {
  readonly lesson: Lesson
  readonly step: number
  readonly prediction: Predicted
  readonly values: Values
  readonly waits: boolean
  /** "" if there is no answer. */
  readonly guess: string
  /** Whether the outcome has been explained. The answer can then no longer be changed. */
  readonly explained: boolean
}

/** Asks the learner to predict what will happen. The answer is saved, and shown later next to the outcome. */
export function Prediction({ lesson, step, prediction, values, waits, guess, explained }: Props) {
  const t = useText()
  const [again, setAgain] = useState(false)
  const about = useId()
  const open = waits || again
  return (
    <Card icon={CircleHelp} title={t("lesson>predict>title")} waits={waits}>
      <div id={about} className="grid grid-cols-1 gap-2.5">
        <Blocks blocks={prediction.blocks} values={values} />
      </div>
      {open ? (
        <Question
          about={about}
          lesson={lesson}
          prediction={prediction}
          values={values}
          first={guess}
          onGuess={(answer) => {
            setAgain(false)
            submitPrediction(lesson, step, answer)
          }}
          onSkip={undefined}
        />
      ) : (
        <div className="flex flex-wrap items-baseline justify-between gap-x-2">
          <p className="min-w-0">
            {guess === "" ? (
              <span className="text-muted">{t("lesson>predict>none")}</span>
            ) : (
              <Guess prediction={prediction} guess={guess} values={values} />
            )}
          </p>
          {!explained && (
            <Button disappears className="-mx-2" onClick={() => setAgain(true)}>
              {t("lesson>predict>other")}
            </Button>
          )}
        </div>
      )}
    </Card>
  )
}

/** The text of the learner's answer or of the correct one. */
export function Guess({
  prediction: { choices, unit },
  guess,
  values,
}: {
  readonly prediction: Predicted
  readonly guess: string
  readonly values: Values
}) {
  const choice = choices.find(({ id }) => id === guess)
  return (
    <strong className="font-medium">
      {choice ? <Words words={choice.words} values={values} /> : `${guess} ${unit}`.trim()}
    </strong>
  )
}

interface QuestionProps {
  /** The ID of the element that contains the question. */
  readonly about: string
  readonly lesson: Lesson
  readonly prediction: Predicted
  readonly values: Values
  readonly first: string
  readonly isDisabled?: boolean
  readonly onGuess: (answer: string) => void
  readonly onSkip: (() => void) | undefined
}

export function Question({ about, lesson, prediction, values, first, isDisabled, onGuess, onSkip }: QuestionProps) {
  const choices = shownChoices(lesson, prediction)
  const t = useText()
  const name = useId()
  const [answer, setAnswer] = useState(first)
  const [missing, setMissing] = useState(false)
  const commit = (): void => (answer.trim() === "" ? setMissing(true) : onGuess(answer.trim()))
  return (
    <form
      id={name}
      className="grid gap-2.5"
      onSubmit={(event) => {
        event.preventDefault()
        commit()
      }}
    >
      {choices.length > 0 ? (
        <div role="radiogroup" aria-labelledby={about} className="grid gap-1.5">
          {choices.map(({ id, words }) => (
            <label
              key={id}
              className="flex cursor-pointer items-start gap-2 rounded-card border border-line bg-canvas px-3 py-2 compact:py-1.5 hover:bg-hover has-disabled:pointer-events-none has-disabled:text-muted has-checked:border-accent has-checked:bg-accent/8 has-focus-visible:outline-2 has-focus-visible:outline-offset-1 has-focus-visible:outline-accent"
            >
              <input
                type="radio"
                name={name}
                value={id}
                disabled={isDisabled}
                checked={answer === id}
                onChange={() => setAnswer(id)}
                className="mt-1 size-3.5 shrink-0 accent-accent outline-none"
                data-testid={`choice-${id}`}
              />
              <span className="min-w-0">
                <Words words={words} values={values} />
              </span>
            </label>
          ))}
        </div>
      ) : (
        <label className="flex items-center gap-2">
          <input
            inputMode="decimal"
            maxLength={20}
            aria-describedby={about}
            pattern="[0-9]+([.,][0-9]+)?"
            value={answer}
            onChange={({ currentTarget }) => setAnswer(currentTarget.value.replace(",", "."))}
            className="w-20 rounded-card border border-line-strong bg-canvas px-2 py-1 text-right text-[16px] tabular-nums"
            data-testid="number"
          />
          {prediction.unit}
        </label>
      )}
      {missing && answer === "" && (
        <p role="alert" className="text-small text-muted">
          {t(choices.length > 0 ? "lesson>predict>choose" : "lesson>predict>number")}
        </p>
      )}
      <TaskActions>
        <Button type="submit" form={name} variant="primary" disabled={isDisabled} data-testid="guess">
          {t("lesson>predict>commit")}
        </Button>
        {onSkip && (
          <Button onClick={onSkip} data-testid="leave-out">
            {t("lesson>skip")}
          </Button>
        )}
      </TaskActions>
    </form>
  )
}

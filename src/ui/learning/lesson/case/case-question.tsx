import { Check, X } from "lucide-react"
import { useId, type ReactNode } from "react"
import { approval, type Case, type Lesson, type Prediction } from "../../../../teaching/lessons/contract.ts"
import { holdInView } from "../../../platform/scroll.ts"
import { useText } from "../../../widgets/text.ts"
import { Guess, Question } from "../prediction.tsx"
import { Blocks, type Values } from "../words.tsx"
import type { Simulation } from "./use-simulation.ts"

interface Props {
  readonly lesson: Lesson
  readonly asked: Case
  /** Nobody should have to answer before the evidence is there, unless it cannot be produced. */
  readonly simulation: Simulation
  readonly answer: string | undefined
  readonly onAnswer: (answer: string) => void
  readonly onSkip: () => void
  /** The evidence. */
  readonly children: ReactNode
}

const noValues: Values = new Map()

export function CaseQuestion({ lesson, asked, simulation, answer, onAnswer, onSkip, children }: Props): ReactNode {
  const t = useText()
  const [about, prompt] = [useId(), useId()]
  const choices = asked.question.choices.map((choice) =>
    asked.review && choice.id === approval ? { ...choice, words: [t("lesson>case>approve")] } : choice,
  )
  const question = { ...asked.question, choices }
  return (
    <>
      <div id={about} className="grid grid-cols-1 gap-2.5" data-testid="case">
        <Blocks blocks={question.blocks} values={noValues} />
      </div>
      {children}
      {answer === undefined && asked.review && (
        <p id={prompt} className="font-semibold">
          {t("lesson>case>question")}
        </p>
      )}
      {answer === undefined && (
        <Question
          about={asked.review ? prompt : about}
          lesson={lesson}
          prediction={question}
          values={noValues}
          first=""
          isDisabled={simulation.evidence === "running"}
          onGuess={onAnswer}
          onSkip={onSkip}
        />
      )}
      <div aria-live="polite" className="empty:absolute" data-testid="case-verdict">
        {answer !== undefined && <Verdict question={question} answer={answer} />}
      </div>
    </>
  )
}

/** Why the learner's choice is wrong, if it is, and why the correct one is right. */
function Verdict({ question, answer }: { readonly question: Prediction; readonly answer: string }): ReactNode {
  const t = useText()
  const explained = [...new Set([answer, question.truth])].flatMap((id) =>
    question.choices.filter((each) => each.id === id),
  )
  return (
    <div ref={holdInView} className="appear grid grid-cols-1 gap-2">
      {explained.map(({ id, feedback = [] }) => {
        const isRight = id === question.truth
        const Icon = isRight ? Check : X
        return (
          <div key={id} className="grid grid-cols-1 gap-1 rounded-card border border-line bg-canvas px-3 py-2">
            <p
              className={`flex items-center gap-1.5 text-small font-semibold ${isRight ? "text-ready" : "text-muted"}`}
            >
              <Icon size={14} aria-hidden="true" />
              {t(!isRight ? "lesson>explain>yours" : id === answer ? "lesson>case>right" : "lesson>case>key")}
            </p>
            <p>
              <Guess prediction={question} guess={id} values={noValues} />
            </p>
            <Blocks blocks={feedback} values={noValues} />
          </div>
        )
      })}
    </div>
  )
}

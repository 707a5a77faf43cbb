import { Check, Flag, Play, X } from "lucide-react"
import { useState, type ReactNode } from "react"
import {
  choicesOf,
  rightChoice,
  scoreOf,
  type Attempt,
  type Item,
} from "../../../teaching/practice/questions/attempt.ts"
import type { Demo, Question } from "../../../teaching/practice/questions/bank.ts"
import { domains, passPercent } from "../../../teaching/practice/questions/curriculum.ts"
import { demoScenario } from "../../../teaching/practice/questions/demo.ts"
import { TextWithCode } from "../../widgets/text-with-code.tsx"
import { showTab } from "../../view-state/settings.ts"
import { useText } from "../../widgets/text.ts"
import { startAttempt } from "./attempt-store.ts"
import { questionNamed } from "./questions.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { navigate } from "../../navigation/navigate.ts"
import { ExtraTimeNote, TimeFactorLabel, UntimedChoice } from "../course/extra-time-note.tsx"

/** The result of an attempt, and its questions by domain with their explanations. */
export function Review({ attempt: { items, timeFactor } }: { readonly attempt: Attempt }): ReactNode {
  const t = useText()
  const [showsAll, setShowsAll] = useState(false)
  const [isUntimed, setUntimed] = useState(timeFactor === "untimed")
  const { points, pointsMax, passed } = scoreOf(items)
  return (
    <>
      <output className="text-[15px] font-medium" data-testid="quiz-result">
        {t(passed ? "quiz>passed" : "quiz>failed", {
          points,
          all: pointsMax,
          percent: Math.floor((100 * points) / pointsMax),
          needed: passPercent,
        })}
        <TimeFactorLabel factor={timeFactor} />
      </output>
      {!isUntimed && <ExtraTimeNote />}
      <ButtonRow>
        <label className="mr-auto flex items-center gap-1.5 text-small">
          <input type="checkbox" checked={showsAll} onChange={() => setShowsAll(!showsAll)} />
          {t("quiz>showAll")}
        </label>
        <UntimedChoice isUntimed={isUntimed} onChange={setUntimed} />
        <Button variant="primary" onClick={() => startAttempt(isUntimed)}>
          {t("quiz>again")}
        </Button>
      </ButtonRow>
      {domains.map((domain) => {
        const own = items.filter(({ id }) => questionNamed(id)?.domain === domain)
        return (
          <details key={domain.id} className="rounded-card border border-line px-3 py-2">
            <summary className="cursor-pointer font-medium">
              {domain.title}
              <span className="float-right tabular-nums">
                {t("quiz>score", { points: scoreOf(own).points, all: own.length })}
              </span>
            </summary>
            {own
              .filter(({ chosen, isFlagged }) => showsAll || isFlagged || chosen !== rightChoice)
              .map((item) => (
                <Explanation key={item.id} item={item} />
              ))}
          </details>
        )
      })}
      <p className="text-small text-muted">{t("quiz>disclaimer")}</p>
    </>
  )
}

function Explanation({ item: { id, order, chosen, isFlagged } }: { readonly item: Item }): ReactNode {
  const t = useText()
  const question = questionNamed(id)
  if (!question) return null
  const { demo } = question
  return (
    <article className="mt-2.5 grid gap-1 border-t border-line pt-2.5">
      <h3 className="font-medium">
        {isFlagged && <Flag size={13} aria-label={t("quiz>flagged")} className="mr-1.5 inline text-not-ready" />}
        <TextWithCode text={question.question} />
      </h3>
      <ul className="grid gap-0.5">
        {order.map((choice) => (
          <li key={choice} className={`flex items-center gap-1.5 ${choice === rightChoice ? "font-medium" : ""}`}>
            <span className="w-4 shrink-0">
              {choice === rightChoice && <Check size={14} aria-label={t("quiz>rightAnswer")} className="text-accent" />}
              {choice !== rightChoice && choice === chosen && (
                <X size={14} aria-hidden="true" className="text-failed" />
              )}
            </span>
            <span>
              <TextWithCode text={choicesOf(question)[choice] ?? ""} />
              {choice === chosen && <span className="text-muted"> {t("quiz>yourAnswer")}</span>}
            </span>
          </li>
        ))}
      </ul>
      {chosen === undefined && <p className="text-small text-failed">{t("quiz>noAnswer")}</p>}
      <p className="text-muted">
        <TextWithCode text={question.explanation} />
      </p>
      {demo && (
        <Button
          icon={Play}
          variant="secondary"
          className="justify-self-start"
          onClick={() => void openDemo(question, demo)}
        >
          {t("quiz>demo")}
        </Button>
      )}
    </article>
  )
}

async function openDemo(question: Question, demo: Demo): Promise<void> {
  showTab("terminal")
  await navigate({ type: "scenario", choice: { text: demoScenario(question, demo) }, skipsStartPage: true })
}

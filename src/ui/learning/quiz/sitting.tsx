import { Flag } from "lucide-react"
import { useEffect, useState, type ReactNode } from "react"
import { choicesOf, type Attempt, type Item } from "../../../teaching/practice/questions/attempt.ts"
import { TextWithCode } from "../../widgets/text-with-code.tsx"
import { TimeWarning, warningMinutes } from "../../widgets/time-warning.tsx"
import { speechText } from "../../widgets/speech-text.ts"
import { useText } from "../../widgets/text.ts"
import { changeCurrentItem, showQuestion, submitAttempt } from "./attempt-store.ts"
import { questionNamed } from "./questions.ts"
import { Button, ButtonRow } from "../../widgets/button.tsx"
import { TimeFactorLabel } from "../course/extra-time-note.tsx"

/** A running attempt: one question at a time, with no feedback. */
export function Sitting({
  attempt: { items, current, deadline, timeFactor },
}: {
  readonly attempt: Attempt
}): ReactNode {
  const t = useText()
  const item = items[current] as Item
  return (
    <>
      <div className="flex flex-wrap gap-x-3 text-small text-muted">
        <output className="mr-auto">{t("quiz>position", { number: current + 1, all: items.length })}</output>
        <TimeFactorLabel factor={timeFactor} />
        {timeFactor !== "untimed" && <Countdown deadline={deadline} />}
      </div>
      <Choices key={item.id} item={item} />
      <ButtonRow>
        <Button disabled={current === 0} onClick={() => showQuestion(current - 1)}>
          {t("quiz>previous")}
        </Button>
        <Button variant="primary" disabled={current === items.length - 1} onClick={() => showQuestion(current + 1)}>
          {t("quiz>next")}
        </Button>
        <Button aria-pressed={item.isFlagged} onClick={() => changeCurrentItem({ isFlagged: !item.isFlagged })}>
          <Flag size={13} aria-hidden="true" fill={item.isFlagged ? "currentColor" : "none"} />
          {t("quiz>flag")}
        </Button>
      </ButtonRow>
      <nav aria-label={t("quiz>questions")} className="flex flex-wrap gap-1 border-t border-line pt-3">
        {items.map(({ id, chosen, isFlagged }, i) => (
          <button
            key={id}
            type="button"
            aria-current={i === current}
            aria-label={[
              i + 1,
              t(chosen === undefined ? "quiz>unanswered" : "quiz>answered"),
              ...(isFlagged ? [t("quiz>flagged")] : []),
            ].join(", ")}
            className={`relative h-7 w-9 rounded-card border text-small tabular-nums aria-[current=true]:ring-2 aria-[current=true]:ring-accent ${chosen === undefined ? "border-dashed border-line-strong text-muted" : "border-accent bg-hover font-semibold"}`}
            onClick={() => showQuestion(i)}
          >
            {i + 1}
            {isFlagged && (
              <Flag
                size={10}
                aria-hidden="true"
                fill="currentColor"
                className="absolute top-0 right-0 text-not-ready"
              />
            )}
          </button>
        ))}
      </nav>
      <Submit items={items} />
    </>
  )
}

function Choices({ item: { id, order, chosen } }: { readonly item: Item }): ReactNode {
  const question = questionNamed(id)
  if (!question) return null
  return (
    <fieldset className="grid min-h-56 content-start gap-1.5">
      <legend className="mb-2.5 text-[15px] font-medium">
        <TextWithCode text={question.question} />
      </legend>
      {order.map((choice) => (
        <label
          key={choice}
          className="flex cursor-pointer items-center gap-2.5 rounded-card border border-line px-3 py-2 hover:bg-hover has-checked:border-accent"
        >
          <input
            type="radio"
            name={id}
            checked={chosen === choice}
            onChange={() => changeCurrentItem({ chosen: choice })}
          />
          <span>
            <TextWithCode text={choicesOf(question)[choice] ?? ""} />
          </span>
        </label>
      ))}
    </fieldset>
  )
}

/** Shows the time left, and submits the attempt when there is none. */
function Countdown({ deadline }: { readonly deadline: number }): ReactNode {
  const t = useText()
  const [now, setNow] = useState(Date.now)
  const left = Math.max(0, Math.ceil((deadline - now) / 1000))
  useEffect(() => {
    if (now >= deadline) return submitAttempt()
    const timer = setTimeout(() => setNow(Date.now()), 1000)
    return () => clearTimeout(timer)
  }, [now, deadline])
  return (
    <span>
      <span role="timer" aria-label={speechText("run>left", { count: Math.ceil(left / 60) })} className="tabular-nums">
        {t("quiz>timeLeft", { time: `${Math.floor(left / 60)}:${String(left % 60).padStart(2, "0")}` })}
      </span>
      <TimeWarning minutes={warningMinutes(left)} atFirst={t("time>clockRuns")} />
    </span>
  )
}

function Submit({ items }: Pick<Attempt, "items">): ReactNode {
  const t = useText()
  const [isAsking, setAsking] = useState(false)
  const unanswered = items.filter(({ chosen }) => chosen === undefined).length
  const flagged = items.filter(({ isFlagged }) => isFlagged).length
  return (
    <ButtonRow>
      <output className="mr-auto text-small text-muted">
        {t("quiz>remaining", { unanswered, flagged })} {isAsking && t("quiz>confirm")}
      </output>
      {isAsking && (
        <Button variant="primary" onClick={submitAttempt}>
          {t("quiz>submit")}
        </Button>
      )}
      <Button onClick={() => setAsking(!isAsking)}>{t(isAsking ? "quiz>keepWorking" : "quiz>finish")}</Button>
    </ButtonRow>
  )
}

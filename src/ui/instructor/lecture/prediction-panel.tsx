import { Check } from "lucide-react"
import { useLayoutEffect, useRef, type ReactNode } from "react"
import type { Prediction } from "../../../worker/protocol/lecture.ts"
import { useLecture } from "../../view-state/lecture.ts"
import { useText } from "../../widgets/text.ts"
import { letterOf } from "./script.ts"
import { useStage, revealPrediction } from "./stage-state.ts"

/** The text sizes, in em, that are tried until the panel holds everything. */
const sizes = [1.15, 1, 0.9, 0.8, 0.7, 0.6]

/** A question for the room, with its choices and later its answer. */
export function PredictionPanel({ prediction }: { readonly prediction: Prediction }): ReactNode {
  const t = useText()
  const isRevealed = useStage((state) => state.isRevealed)
  const terminal = useStage((state) => state.terminal)
  const zoom = useLecture((state) => state.zoom)
  const panel = useRef<HTMLElement>(null)
  useLayoutEffect(() => {
    const element = panel.current
    for (const size of sizes) {
      element?.style.setProperty("font-size", `${size}em`)
      if (element && element.scrollHeight <= element.clientHeight) break
    }
  }, [prediction, isRevealed, terminal, zoom])
  const { question, choices, answer, explanation } = prediction
  return (
    <div className="lecture-prediction">
      <section
        ref={panel}
        aria-live="polite"
        className="flex size-full flex-col gap-[0.5em] overflow-y-auto p-[0.8em] leading-[1.25] wrap-anywhere"
        data-testid="lecture-prediction"
      >
        <h3 className="font-semibold">{question}</h3>
        <ol className="flex flex-col gap-[0.35em]">
          {choices.map((choice, i) => {
            const isAnswer = isRevealed && i === answer
            const look = isAnswer ? "border-ready font-semibold" : `border-line ${isRevealed ? "text-muted" : ""}`
            return (
              <li
                key={i}
                hidden={choice.trim() === ""}
                className={`flex items-center gap-[0.6em] rounded-card border-2 bg-raised px-[0.6em] py-[0.35em] ${look}`}
                data-answer={isAnswer || undefined}
              >
                <span className={`font-semibold ${isRevealed ? "" : "text-accent"}`}>{letterOf(i)}</span>
                <span className="flex-1">{choice}</span>
                {isAnswer && (
                  <Check
                    aria-label={t("lecture>prediction>answer")}
                    strokeWidth={3}
                    className="size-[1.1em] shrink-0 text-ready"
                  />
                )}
              </li>
            )
          })}
        </ol>
        {isRevealed ? (
          <p className="text-[0.9em]">{explanation}</p>
        ) : (
          <button
            type="button"
            aria-keyshortcuts="R"
            className="mt-auto self-end text-[0.7em] text-muted hover:text-text"
            onClick={revealPrediction}
            data-no-export
          >
            {t("lecture>prediction>reveal")}
          </button>
        )}
      </section>
    </div>
  )
}

import type { ReactNode } from "react"
import { createPortal } from "react-dom"
import type { Text } from "../../../messages/format.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useText } from "../../widgets/text.ts"
import { next, previous, returnToScript, useIsOffScript, usePresenter, useStep } from "./presenter.ts"
import { letterOf, nameOf, type Step } from "./script.ts"
import { useSpeakerBody } from "./speaker-window.ts"

const button = "rounded-card border border-line-strong px-5 py-2 hover:bg-hover"

/** The notes, the answer and the next step, in a window for the lecturer's own screen. */
export function SpeakerView(): ReactNode {
  const t = useText()
  const body = useSpeakerBody()
  const step = useStep()
  const following = usePresenter(({ steps, position }) => steps[position + 1])
  const count = useWorld(({ moments }) => moments.length)
  const isOffScript = useIsOffScript()
  if (!body || !step) return null
  const { moment, index } = step
  const { prediction } = moment
  return createPortal(
    <main className="flex h-full flex-col gap-4 p-5 text-[17px] leading-snug">
      <h1 className="flex justify-between gap-4 text-[22px] font-semibold">
        <span className="min-w-0 wrap-anywhere">{nameOf(moment, index)}</span>
        <span className="shrink-0 text-muted">{t("lecture>stage>position", { number: index + 1, count })}</span>
      </h1>
      <p className="min-h-0 flex-1 overflow-y-auto text-[21px] leading-normal wrap-anywhere whitespace-pre-wrap">
        {moment.notes?.trim() || <span className="text-muted">{t("lecture>speaker>noNotes")}</span>}
      </p>
      {prediction && (
        <p className="rounded-card bg-surface p-3 wrap-anywhere">
          {prediction.question}
          <strong className="block font-semibold">
            {letterOf(prediction.answer)}: {prediction.choices[prediction.answer]}
          </strong>
        </p>
      )}
      <p className="text-muted">
        {following ? t("lecture>speaker>next", { step: describe(t, following, step) }) : t("lecture>speaker>last")}
      </p>
      <div className="flex gap-2">
        <button type="button" className={button} onClick={previous}>
          {t("lecture>stage>previous")}
        </button>
        <button type="button" className={button} onClick={next}>
          {t("lecture>stage>next")}
        </button>
        {isOffScript && (
          <button type="button" className={button} onClick={returnToScript}>
            {t("lecture>stage>back")}
          </button>
        )}
      </div>
    </main>,
    body,
  )
}

function describe(t: Text, step: Step, before: Step): string {
  if (step.index !== before.index) return nameOf(step.moment, step.index)
  return t(step.isRevealed ? "lecture>speaker>answer" : "lecture>speaker>question")
}

import { X } from "lucide-react"
import type { ReactNode } from "react"
import { momentLimits, type Prediction } from "../../../worker/protocol/lecture.ts"
import { useText } from "../../widgets/text.ts"
import { IconButton } from "../../widgets/icon-button.tsx"
import { inputStyle, TextField } from "./fields.tsx"
import { letterOf } from "./script.ts"

export const newPrediction: Prediction = { question: "", choices: ["", ""], answer: 0, explanation: "" }

interface Props {
  readonly prediction: Prediction
  readonly change: (prediction: Prediction) => void
}

export function PredictionForm({ prediction, change }: Props): ReactNode {
  const t = useText()
  const { question, choices, answer, explanation } = prediction
  const set = (fields: Partial<Prediction>): void => change({ ...prediction, ...fields })
  const remove = (i: number): void =>
    set({ choices: choices.toSpliced(i, 1), answer: answer === i ? 0 : answer - Number(i < answer) })
  return (
    <>
      <p className="text-small text-muted">{t("lecture>editor>askHint")}</p>
      <TextField
        label={t("lecture>editor>question")}
        value={question}
        max={momentLimits.question}
        change={(text) => set({ question: text })}
      />
      {choices.map((choice, i) => {
        const letter = letterOf(i)
        return (
          <div key={i} className="flex items-center gap-2">
            <span className="w-3 shrink-0 font-semibold">{letter}</span>
            <input
              aria-label={t("lecture>editor>choice", { letter })}
              className={inputStyle}
              value={choice}
              maxLength={momentLimits.choice}
              onChange={({ currentTarget }) => set({ choices: choices.with(i, currentTarget.value) })}
            />
            <label className="flex shrink-0 items-center gap-1 text-small">
              <input
                type="radio"
                name="answer"
                aria-label={t("lecture>editor>isAnswer", { letter })}
                checked={answer === i}
                onChange={() => set({ answer: i })}
              />
              {t("lecture>prediction>answer")}
            </label>
            <IconButton
              icon={X}
              label={t("lecture>editor>removeChoice", { letter })}
              className="size-7!"
              disabled={choices.length <= 2}
              onClick={() => remove(i)}
            />
          </div>
        )
      })}
      {choices.length < momentLimits.choices && (
        <button
          type="button"
          className="justify-self-start font-medium text-accent hover:underline"
          onClick={() => set({ choices: [...choices, ""] })}
        >
          {t("lecture>editor>addChoice")}
        </button>
      )}
      <TextField
        label={t("lecture>editor>explanation")}
        value={explanation}
        max={momentLimits.explanation}
        change={(text) => set({ explanation: text })}
      />
    </>
  )
}

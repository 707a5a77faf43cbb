import type { ReactNode } from "react"
import type { Lesson, Step } from "../../../teaching/lessons/contract.ts"
import { useText } from "../../widgets/text.ts"
import { Blocks, type Values } from "./words.tsx"
import { Summary } from "./summary.tsx"

interface Props {
  readonly lesson: Lesson
  readonly debrief: Extract<Step, { type: "debrief" }>
  readonly values: Values
}

/** A lesson's summary, and how faithful the simulation was. */
export function Debrief({ lesson, debrief, values }: Props): ReactNode {
  const t = useText()
  const fidelity = Object.entries(lesson.fidelity)
  const text = <Blocks blocks={debrief.blocks} values={values} />
  const isEnding = lesson.steps.at(-1) === debrief && !lesson.lab
  return (
    <>
      {isEnding ? (
        <Summary lesson={lesson} isLong={debrief.blocks.some(({ type }) => type === "heading")}>
          {text}
        </Summary>
      ) : (
        text
      )}
      {fidelity.length > 0 && (
        <div className="text-small text-muted">
          <h3 className="font-medium">{t("lesson>debrief>fidelity")}</h3>
          <ul>
            {fidelity.map(([subject, how]) => (
              <li key={subject}>
                {subject}: {t(`lesson>debrief>${how}`)}
              </li>
            ))}
          </ul>
        </div>
      )}
    </>
  )
}

// What a test has found, from the verdict down to the assumptions.
import { useState, type ReactNode } from "react"
import { summaryOf, verdictOf } from "../../../messages/test-verdict.ts"
import {
  stopsAnywhere,
  type Choices,
  type Observation,
  type StartReport,
  type Symptom,
} from "../../../worker/protocol/start-test.ts"
import { answerUrl, hasAnswers } from "../../platform/site-url.ts"
import { TextWithCode } from "../../widgets/text-with-code.tsx"
import { useText } from "../../widgets/text.ts"
import { Assumptions } from "./assumptions.tsx"
import { Disruptions } from "./disruptions.tsx"
import { Findings } from "./findings.tsx"
import { LineLink } from "./line-link.tsx"
import type { TestInput } from "./start-tester.ts"

interface Props {
  readonly report: StartReport
  /** What the report is about. */
  readonly tested: TestInput
  /** False while a later text or choice is being tested. */
  readonly isCurrent: boolean
  readonly choices: Choices
  readonly onChoose: (choices: Choices) => void
}

export function Report({ report, tested, isCurrent, choices, onChoose }: Props): ReactNode {
  const t = useText()
  const { notices, observations, assumptions, findings, tracks, isComplete } = report
  const [chosen, setChosen] = useState<Symptom | "none">()
  const symptom = chosen === "none" ? undefined : (chosen ?? observations[0]?.symptom)
  const canBeDisrupted = !stopsAnywhere(report) && tracks.some(({ subject }) => subject === "request")
  return (
    <div className="grid grid-cols-1 gap-4 p-4 @4xl:px-5">
      <header className="flex items-baseline gap-3">
        <h2 className="mr-auto text-[18px] leading-6 font-semibold" data-testid="test-verdict">
          <output>{verdictOf(report, tested.choices, t)}</output>
        </h2>
        {!(isCurrent && isComplete) && (
          <span className="shrink-0 text-small text-muted" data-testid="test-progress">
            {t(isCurrent ? "resilience>lookingFurther" : "resilience>running")}
          </span>
        )}
      </header>
      <div
        className={`grid grid-cols-1 gap-4 transition-opacity delay-200 empty:hidden ${isCurrent ? "" : "opacity-60"}`}
      >
        {notices.map(({ line, text }) => (
          <p key={line} className="text-[15px]" data-testid="test-notice">
            <TextWithCode text={text} /> <LineLink line={line} />
          </p>
        ))}
        {observations.length > 0 && <Observations observations={observations} />}
        {tracks.length > 0 && (
          <Findings findings={findings} tracks={tracks} summary={summaryOf(report, tested.choices, symptom, t)} />
        )}
      </div>
      {assumptions.length > 0 && (
        <Assumptions {...{ assumptions, symptom, choices, onChoose }} onSymptom={(next) => setChosen(next ?? "none")} />
      )}
      {canBeDisrupted && (
        <Disruptions manifest={tested.text} choices={tested.choices} listed={assumptions.map(({ text }) => text)} />
      )}
    </div>
  )
}

function Observations({ observations }: { readonly observations: readonly Observation[] }): ReactNode {
  const t = useText()
  return (
    <section
      className="grid grid-cols-1 gap-1.5 rounded-lg border border-line bg-surface p-3"
      data-testid="test-observations"
    >
      <h3 className="font-semibold">{t("resilience>reported")}</h3>
      {observations.map(({ line, text, answer }) => (
        <p key={line} className="flex flex-wrap items-baseline gap-x-3">
          <code translate="no" className="text-small wrap-anywhere">
            {text}
          </code>
          <LineLink line={line} />
          {answer && hasAnswers() && (
            <a
              href={`${answerUrl(answer.answer)}${answer.anchor && `#${answer.anchor}`}`}
              target="_blank"
              rel="noopener"
              className="text-accent underline"
            >
              {t("resilience>answer")}
            </a>
          )}
        </p>
      ))}
    </section>
  )
}

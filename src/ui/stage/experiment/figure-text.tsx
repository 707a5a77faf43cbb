import type { ReactNode } from "react"
import { translateMessage as t } from "../../../messages/format.ts"
import { meetsGoals, type Result, type Setting } from "../../../worker/protocol/experiment.ts"
import { resultLabel, resultText, settingValueText, type RankedResult } from "./finding.ts"
import type { SweepPoint } from "./sweep-axis.ts"

interface Props {
  readonly sentences: readonly string[]
  readonly sweeps: readonly { readonly setting: Setting; readonly points: readonly SweepPoint[] }[]
  readonly results: readonly RankedResult[]
}

/** The chosen run in sentences, and each setting's curves as a table. */
export const FigureText = ({ sentences, sweeps, results }: Props): ReactNode => (
  <section
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable
    tabIndex={0}
    aria-label={t("experiment>current")}
    className="h-full space-y-1 overflow-auto -outline-offset-2"
    data-testid="figure-text"
  >
    {sentences.map((sentence, i) => (
      <p key={i}>{sentence}</p>
    ))}
    {sweeps.map(({ setting, points }) => (
      <table
        key={setting.name}
        className="mt-2 w-full text-left [&_:is(td,th)]:pr-2 [&_tr]:border-t [&_tr]:border-line"
      >
        <thead>
          <tr>
            {[setting.label, ...results.map(resultLabel)].map((heading, i) => (
              <th key={i} scope="col" className="font-semibold">
                {heading}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {points.map(({ value, run }) => (
            <tr key={String(value)}>
              <th scope="row" className="font-normal">
                {settingValueText(setting, value)} {meetsGoals(run) && `(${t("experiment>allMet")})`}
              </th>
              {results.map((plan) => (
                <td key={plan.index}>{cellText(plan, run.results[plan.index])}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    ))}
  </section>
)

function cellText(plan: RankedResult, result: Result | undefined): string {
  const [from, to] = (result?.range ?? []).map((value) => resultText(plan, { value }))
  const text = resultText(plan, result)
  return from === to ? text : t("experiment>withRange", { text, from, to })
}

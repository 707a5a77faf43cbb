import type { ReactNode } from "react"
import { translateMessage as t } from "../../../messages/format.ts"
import type { Experiment, FigureRun } from "../../../worker/protocol/experiment.ts"
import { labelWidth } from "../../widgets/history/labels.ts"
import { findingOf, settingText, settingValueText, type RankedResult } from "./finding.ts"

interface Props {
  readonly experiment: Experiment
  readonly results: readonly RankedResult[]
  readonly run: FigureRun | undefined
  readonly first: FigureRun | undefined
  /** Shown while there is no result. */
  readonly status: string
  readonly width: number
}

/** The result of the chosen run, and that of the first. A long sentence gets smaller, so that its height stays. */
export function FigureSentence({ experiment: { settings }, results, run, first, status, width }: Props): ReactNode {
  // Several settings would make the sentence long, and each control shows its value.
  const [only] = settings.length === 1 ? settings : []
  const finding = run ? findingOf(results, run) : status
  const setting = run && only ? t("experiment>with", { setting: settingText(only, run.values[only.name]) }) : ""
  const firstName = only
    ? t("experiment>firstWith", { value: settingValueText(only, only.initial) })
    : t("experiment>first")
  const [whole = "", short] = [results, results.slice(0, 1)].map(
    (each) => first && `${firstName}: ${findingOf(each, first)}`,
  )
  const lines = width < 600 ? 2 : 1
  const fitting = (12 * width * lines * (lines > 1 ? 0.88 : 0.96)) / labelWidth(`${finding} ${setting}`)
  return (
    <figcaption
      className="shrink-0 overflow-hidden"
      style={{ height: lines * 20 + (lines > 1 ? 19 : 24) }}
      data-testid="finding"
    >
      <p className="leading-5" style={{ fontSize: Math.max(13, Math.min(lines > 1 ? 15 : 17, Math.floor(fitting))) }}>
        <strong className={run ? "font-semibold" : "font-normal text-muted"}>
          {finding.replaceAll(/(\d) /g, "$1\u00a0")}
        </strong>{" "}
        <span className={`font-semibold text-accent ${fitting >= 15 ? "inline-block" : ""}`}>{setting}</span>
      </p>
      {first && run !== first && (
        <p className="truncate text-small text-muted">{labelWidth(whole) <= width ? whole : short}</p>
      )}
    </figcaption>
  )
}

import { translateMessage as t } from "../../../messages/format.ts"
import { memo, type ReactNode } from "react"
import { measureText, readoutText } from "../../../messages/history-text.ts"
import { meetsGoals, type Experiment, type SettingValues } from "../../../worker/protocol/experiment.ts"
import type { ClusterHistory } from "../../../worker/protocol/history.ts"
import { Button } from "../../widgets/button.tsx"
import { HistoryChart } from "../../widgets/history/history-chart.tsx"
import { FailedRequests } from "../../widgets/history/history-legend.tsx"
import { HistorySentences } from "../../widgets/history/history-sentences.tsx"
import type { KeptRun } from "./experiment-store.ts"

interface Props {
  readonly experiment: Experiment
  readonly values: SettingValues
  readonly run: KeptRun | undefined
  readonly place: "first" | "current" | "previous"
  /** The histories of all runs that are shown. */
  readonly peers: readonly ClusterHistory[]
  readonly isText: boolean
  readonly waitingText: string
  readonly onRetry: () => void
}

export const settingsText = ({ settings }: Experiment, values: SettingValues): string =>
  settings.map(({ name, label, unit }) => `${label}: ${measureText(values[name] ?? null, unit)}`).join(", ")

/** One run of an experiment: its settings, its results and its history. */
export function RunPanel({ experiment, values, run, place, peers, isText, waitingText, onRetry }: Props): ReactNode {
  const { history, status = "running", readouts = [], problems = [] } = run ?? {}
  const [first] = peers
  return (
    <li
      className="border-t border-line px-3 py-2"
      data-testid={`run-${place}`}
      data-status={run?.isPreview ? "preview" : status}
    >
      <div className="sticky top-0 z-10 flex flex-wrap items-baseline gap-x-4 bg-canvas pb-1">
        <p className="mr-auto">
          <strong className="mr-2 font-semibold">{settingsText(experiment, values)}</strong>{" "}
          <span className="text-small whitespace-nowrap text-muted">
            {status === "running" ? waitingText : t(`experiment>${place}`)}
          </span>
        </p>
        {run?.status === "done" && run.goals.length > 0 && (
          <span className={meetsGoals(run) ? "font-semibold text-ready" : "text-muted"}>
            {t(meetsGoals(run) ? "experiment>allMet" : "experiment>notAllMet")}
          </span>
        )}
        {readouts.map((readout, i) => (
          <span key={i} className="text-muted">
            {readout.label}: <strong className="font-semibold text-text tabular-nums">{readoutText(readout)}</strong>
          </span>
        ))}
        {history && <FailedRequests history={history} />}
      </div>
      {problems.length > 0 && (
        <ExperimentProblems problems={problems} onRetry={status === "failed" ? onRetry : undefined} />
      )}
      {isText ? (
        history && <HistorySentences history={history} origin={history.from} />
      ) : (
        <div className="grid grid-cols-1 items-start *:col-start-1 *:row-start-1">
          {/* The first run keeps the room free, so that the page does not move while this one is drawn. */}
          {status === "running" && (
            <div className="invisible min-h-32">{first && place !== "first" && <Placeholder history={first} />}</div>
          )}
          {history && (
            <HistoryChart
              name={t(`experiment>${place}`)}
              history={history}
              axis={{ from: history.from, until: history.from + experiment.seconds }}
              origin={history.from}
              peers={peers}
            />
          )}
        </div>
      )}
    </li>
  )
}

const Placeholder = memo(HistoryChart)

export function ExperimentProblems({
  problems,
  onRetry,
}: {
  readonly problems: readonly string[]
  readonly onRetry: (() => void) | undefined
}): ReactNode {
  return (
    <div
      role="alert"
      className="my-1 flex flex-col items-start gap-1 border-l-2 border-failed pl-2"
      data-testid="experiment-problems"
    >
      {problems.slice(0, 10).map((problem, i) => (
        <code key={i} className="wrap-anywhere whitespace-pre-wrap">
          {problem}
        </code>
      ))}
      {onRetry && (
        <Button variant="secondary" onClick={onRetry}>
          {t("experiment>retry")}
        </Button>
      )}
    </div>
  )
}

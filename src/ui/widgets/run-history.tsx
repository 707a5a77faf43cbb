import type { ReactNode } from "react"
import { HistorySentences } from "./history/history-sentences.tsx"
import { RunFigure } from "./run-figure/run-figure.tsx"
import type { Run } from "./run-figure/run-finding.ts"

type FinishedRun = Omit<Run, "origin">

interface Props {
  readonly run: FinishedRun
  readonly first?: FinishedRun | undefined
  /** Whether it fills a pane, whose bar names the run. */
  readonly fills?: boolean
}

const fromItsStart = (run: FinishedRun): Run => ({ ...run, origin: run.history.from })

/** The figure of a finished run in a copy of a cluster. Each run's times count from its own start. */
export const RunHistory = ({ run, first, fills = false }: Props): ReactNode => (
  <div
    className={`min-w-0 bg-canvas [--backdrop:var(--canvas)] ${fills ? "flex flex-1 flex-col overflow-y-auto px-4 pt-3" : "rounded-card border border-line px-2 pt-1.5"}`}
    data-testid="run-history"
  >
    {!fills && <p className="text-small text-muted">{run.name}</p>}
    <RunFigure
      fills={fills}
      skipsQuietTime
      run={fromItsStart(run)}
      first={first && fromItsStart(first)}
      details={<HistorySentences history={run.history} origin={run.history.from} />}
    />
  </div>
)

import type { ReactNode } from "react"
import { HistorySentences } from "./history/history-sentences.tsx"
import { RunFigure } from "./run-figure/run-figure.tsx"
import type { Run } from "./run-figure/run-finding.ts"

type FinishedRun = Omit<Run, "origin">

interface Props {
  readonly run: FinishedRun
  readonly first?: FinishedRun | undefined
}

const fromItsStart = (run: FinishedRun): Run => ({ ...run, origin: run.history.from })

/** The figure of a finished run in a copy of a cluster. Each run's times count from its own start. */
export const RunHistory = ({ run, first }: Props): ReactNode => (
  <div
    className="min-w-0 rounded-card border border-line bg-canvas px-2 pt-1.5 [--backdrop:var(--canvas)]"
    data-testid="run-history"
  >
    <p className="text-small text-muted">{run.name}</p>
    <RunFigure
      run={fromItsStart(run)}
      first={first && fromItsStart(first)}
      details={<HistorySentences history={run.history} origin={run.history.from} />}
    />
  </div>
)

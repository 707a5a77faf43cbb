import { List } from "lucide-react"
import { useState, type ReactNode } from "react"
import type { ClusterHistory } from "../../worker/protocol/history.ts"
import { Button } from "./button.tsx"
import { HistoryChart } from "./history/history-chart.tsx"
import { FailedRequests, HistoryLegend } from "./history/history-legend.tsx"
import { HistorySentences } from "./history/history-sentences.tsx"
import { useText } from "./text.ts"

interface Props {
  readonly title: string
  readonly history: ClusterHistory
  /** The length of the axis, to line it up with another run's. */
  readonly seconds?: number
}

/** The history of a finished run in a copy of a cluster, as a chart or as text. Its times count from its start. */
export function RunHistory({ title, history, seconds = history.until - history.from }: Props): ReactNode {
  const t = useText()
  const [isText, setIsText] = useState(false)
  const { from } = history
  return (
    <figure aria-live="off" className="grid min-w-0 grid-cols-1 gap-1 text-small" data-testid="run-history">
      <figcaption className="flex flex-wrap items-center gap-x-2">
        <span className="mr-auto font-medium">{title}</span>
        <FailedRequests history={history} />
        <Button
          icon={List}
          aria-pressed={isText}
          className="aria-pressed:text-accent"
          onClick={() => setIsText(!isText)}
        >
          {t("history>asText")}
        </Button>
      </figcaption>
      {isText ? (
        <HistorySentences history={history} origin={from} />
      ) : (
        <>
          <HistoryChart name={title} history={history} origin={from} axis={{ from, until: from + seconds }} />
          <HistoryLegend histories={[history]} />
        </>
      )}
    </figure>
  )
}

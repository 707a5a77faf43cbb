import type { ReactNode } from "react"
import { drawWorkloads } from "../../../../worker/protocol/figure.ts"
import { failedRequestCount, type ClusterHistory, type Interval } from "../../../../worker/protocol/history.ts"
import { DrawingFigure } from "../../../widgets/run-chart/drawing-figure.tsx"
import { useText } from "../../../widgets/text.ts"

interface Props {
  readonly history: ClusterHistory
  readonly interval: Interval
  readonly names: readonly string[]
}

/** How two workloads of one cluster came through the same events. */
export function WorkloadComparison({ history, interval, names }: Props): ReactNode {
  const t = useText()
  const [first = "", second = ""] = names
  const failedOf = (name: string): number =>
    failedRequestCount({ ...history, traffic: history.traffic.filter((each) => each.name === name) })
  const sentence = t("runFigure>workloads", { first, second, count: failedOf(first), other: failedOf(second) })
  return (
    <figure className="size-full overflow-y-auto px-4 py-3" data-export data-testid="workload-comparison">
      <figcaption className="pb-3 text-[15px] font-semibold">{sentence}</figcaption>
      <DrawingFigure
        name={sentence}
        hasTallRequests
        drawing={drawWorkloads(history, interval, names)}
        axis={{ from: 0, until: interval.until - interval.from }}
      />
    </figure>
  )
}

import type { ReactNode } from "react"
import { signals, type Signal, type WorkloadMetrics } from "../../../../worker/protocol/metrics.ts"
import { Notice } from "./notice.tsx"
import { OverviewPanels } from "./overview.tsx"
import { Releases } from "./releases.tsx"
import { Legend, SignalGraph } from "./signal-graph.tsx"
import { t } from "./text.ts"

/** One workload's requests and resources, beside the releases. */
export function WorkloadsTab({ shown, overview, axis }: WorkloadMetrics): ReactNode {
  if (overview) return <OverviewPanels {...overview} axis={axis} />
  if (!shown) return <Notice text={t("noWorkloads")} />
  const hasRequests = shown.graphs.rate.series.some(({ values }) => values.some(Boolean))
  const emptyText = (signal: Signal): string =>
    t(!hasRequests && (signal === "errors" || signal === "latency") ? "noRequests" : emptyMessages[signal])
  return (
    <div className="flex h-full flex-col px-2 pb-1">
      <Legend graphs={Object.values(shown.graphs)} />
      <div className="grid min-h-0 flex-1 auto-rows-[minmax(112px,1fr)] grid-cols-1 @max-[420px]:grid-rows-[112px_112px_max-content] gap-x-3 gap-y-1 @min-[420px]:grid-cols-2 @min-[660px]:grid-cols-3">
        {signals.map((signal) => (
          <SignalGraph
            key={signal}
            signal={signal}
            graph={shown.graphs[signal]}
            axis={axis}
            emptyText={emptyText(signal)}
          />
        ))}
        <Releases
          releases={axis.releases}
          className="@max-[420px]:row-start-3 @min-[420px]:@max-[660px]:col-start-2 @min-[420px]:@max-[660px]:row-span-3 @min-[420px]:@max-[660px]:row-start-2"
        />
      </div>
    </div>
  )
}

const emptyMessages = {
  rate: "noRequestMetrics",
  errors: "noStatus",
  latency: "noHistogram",
  cpu: "noSamples",
  memory: "noSamples",
} as const

import type { ReactNode } from "react"
import type { GraphUnit, Overview, TimeAxis, WorkloadHealth } from "../../../../worker/protocol/metrics.ts"
import { chooseDisplay } from "../direction.ts"
import { Releases } from "./releases.tsx"
import { Legend, SignalGraph } from "./signal-graph.tsx"
import { t } from "./text.ts"
import { valueText } from "./units.ts"

const columns = ["ready", "restarts", "rate", "errors", "latency", "memory"] as const

/** The symptom above, and below it where to look next: the workloads, and what has changed. */
export function OverviewPanels({ graphs, workloads, axis }: Overview & { readonly axis: TimeAxis }): ReactNode {
  return (
    <div className="flex flex-col gap-1 px-2 pb-1 @min-[660px]:h-full" data-testid="metrics-overview">
      <div className="grid flex-1 auto-cols-fr auto-rows-[minmax(112px,1fr)] gap-x-3 @min-[660px]:grid-flow-col">
        {graphs.map((each) => (
          <SignalGraph key={each.signal} {...each} axis={axis} emptyText={t("noSamples")} />
        ))}
      </div>
      <Legend graphs={graphs.map(({ graph }) => graph)} />
      <div className="grid min-h-24 grid-cols-1 gap-x-3 @min-[660px]:flex-1 @min-[660px]:grid-cols-3 @min-[660px]:grid-rows-1">
        <div className="overflow-auto @min-[660px]:col-span-2">
          <table className="w-full text-right text-small whitespace-nowrap tabular-nums" data-testid="workload-health">
            <thead className="sticky top-0 bg-canvas">
              <tr className="leading-6">
                <th className="px-1 text-left text-body font-medium">{t("workload")}</th>
                {columns.map((column) => (
                  <th key={column} title={t(`health>about>${column}`)} className="px-1.5 font-normal text-muted">
                    {t(`health>${column}`)}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody translate="no">
              {workloads.map((workload) => (
                <Row key={workload.id} {...workload} />
              ))}
            </tbody>
          </table>
        </div>
        <Releases releases={axis.releases} />
      </div>
    </div>
  )
}

const cellText = (value: number | undefined, unit: GraphUnit): string =>
  value === undefined ? "–" : valueText(value, unit)

function Row({ id, pods, readyPods, restarts, rate, errorRatio, latency, memory }: WorkloadHealth): ReactNode {
  const cell = (text: string, isProblem = false): ReactNode => (
    <td className={`px-1.5 ${isProblem ? "font-semibold text-(--problem)" : ""}`}>{text}</td>
  )
  return (
    <tr className="odd:bg-surface">
      <th scope="row" className="text-left font-normal">
        <button
          type="button"
          className="min-h-6 rounded px-1 text-accent -outline-offset-2 hover:underline"
          onClick={() => chooseDisplay({ workload: id })}
        >
          {id}
        </button>
      </th>
      {cell(`${readyPods}/${pods}`, readyPods < pods || pods === 0)}
      {cell(String(restarts), restarts > 0)}
      {cell(cellText(rate, "rate"))}
      {cell(cellText(rate ? errorRatio : undefined, "ratio"), errorRatio > 0)}
      {cell(cellText(latency, "seconds"))}
      {cell(cellText(memory, "bytes"))}
    </tr>
  )
}

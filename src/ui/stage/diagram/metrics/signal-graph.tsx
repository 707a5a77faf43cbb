import { Code } from "lucide-react"
import type { ReactNode } from "react"
import type { Graph, Signal, TimeAxis } from "../../../../worker/protocol/metrics.ts"
import { chooseDisplay } from "../direction.ts"
import { Chart } from "./chart.tsx"
import { Swatch } from "./readout.tsx"
import { useRewoundTo } from "./rewind.ts"
import { t } from "./text.ts"
import { valueText } from "./units.ts"

interface Props {
  readonly signal: Signal | "alert"
  readonly graph: Graph
  readonly axis: TimeAxis
  readonly emptyText: string
}

/** A graph with its title and its current value. */
export function SignalGraph({ signal, graph, axis, emptyText }: Props): ReactNode {
  const name = t(`signal>${signal}`)
  const now = useRewoundTo() ?? Infinity
  const index = axis.times.findLastIndex((at) => at <= now)
  const current = graph.series.flatMap(({ values, isLimit }) => (isLimit ? [] : (values[index] ?? [])))
  const highest = Math.max(0, ...current)
  const value = valueText(highest, graph.unit)
  const isHighest = current.length > 1 && highest > 0
  return (
    <figure className="flex min-h-0 min-w-0 flex-col" data-testid={`signal-${signal}`}>
      <figcaption className="flex items-center gap-2 pl-1 whitespace-nowrap">
        <span className="font-medium whitespace-normal">{name}</span>
        {current.length > 0 && (
          // Without enough room, the words before the value are cut, and then the name wraps. The value stays.
          <span
            dir="rtl"
            className={`flex-1 text-left tabular-nums ${isHighest ? "min-w-[9ch] truncate" : ""} ${signal === "errors" && highest > 0 ? "font-semibold text-(--problem)" : "text-muted"}`}
            data-testid="current"
          >
            <bdi dir="ltr">{isHighest ? t("highest", { value }) : value}</bdi>
          </span>
        )}
        <button
          type="button"
          title={t("showQuery")}
          aria-label={t("showQueryOf", { name })}
          className="mr-3 ml-auto grid size-6 shrink-0 place-items-center rounded text-muted hover:bg-hover"
          onClick={() => chooseDisplay({ metrics: "query", query: graph.query })}
        >
          <Code size={13} aria-hidden="true" />
        </button>
      </figcaption>
      {graph.series.length > 0 ? (
        <Chart name={name} graph={graph} axis={axis} />
      ) : (
        <p className="m-1 grid min-h-0 flex-1 place-items-center overflow-hidden rounded-card bg-surface px-2 text-center text-small text-muted">
          {graph.error ?? emptyText}
        </p>
      )}
    </figure>
  )
}

/** Names the colours that these graphs share. */
export function Legend({ graphs }: { readonly graphs: readonly Graph[] }): ReactNode {
  const entries = new Map(
    graphs.flatMap((graph) =>
      graph.series.flatMap(({ name, legendIndex }, series) =>
        legendIndex === undefined ? [] : [[name, { graph, series }] as const],
      ),
    ),
  )
  return (
    <ul
      translate="no"
      className="flex shrink-0 flex-wrap gap-x-4 px-1 text-small text-muted empty:hidden"
      data-testid="legend"
    >
      {[...entries].map(([name, swatch]) => (
        <li key={name}>
          <Swatch {...swatch} /> {name}
        </li>
      ))}
    </ul>
  )
}

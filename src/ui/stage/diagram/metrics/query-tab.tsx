import type { ReactNode } from "react"
import type { QueryCompletions, QueryMetrics } from "../../../../worker/protocol/metrics.ts"
import { ManualLink } from "../../../widgets/manual-link.tsx"
import { chooseDisplay, useDisplay } from "../direction.ts"
import { Chart } from "./chart.tsx"
import { Notice } from "./notice.tsx"
import { QueryBox } from "./query-box.tsx"
import { Swatch } from "./readout.tsx"
import { useSavedQueries } from "../../../view-state/saved-queries.ts"
import { t } from "./text.ts"
import { timeText } from "../../../cluster/engine/time-text.ts"

const examples = [
  "sum by (job) (up)",
  "sum by (code) (rate(http_requests_total[1m]))",
  'topk(5, sum by (pod) (container_memory_working_set_bytes{container!=""}))',
]

interface Props {
  readonly result: QueryMetrics
  readonly completions: QueryCompletions | undefined
}

/** The query box, and its result as a graph and a table. */
export function QueryTab({ result, completions }: Props): ReactNode {
  const { query } = useDisplay()
  const saved = useSavedQueries()
  return (
    <div className="flex h-full min-h-52 flex-col gap-1.5 px-3 pt-1 pb-2">
      <QueryBox query={query} completions={completions} />
      {query === "" ? (
        <div className="min-h-0 overflow-y-auto">
          {saved.length > 0 && <QueryList title={t("query>saved")} queries={saved} />}
          <QueryList title={t("query>examples")} queries={examples} />
          <ManualLink topic="promql">{t("query>manual")}</ManualLink>
        </div>
      ) : (
        result.query === query && <Result {...result} />
      )}
    </div>
  )
}

const QueryList = ({ title, queries }: { readonly title: string; readonly queries: readonly string[] }): ReactNode => (
  <section aria-label={title} className="my-2">
    <h3 className="font-medium">{title}</h3>
    {queries.map((query) => (
      <button
        key={query}
        type="button"
        translate="no"
        className="block max-w-full rounded p-1 text-left font-mono text-small break-words -outline-offset-2 hover:bg-hover"
        onClick={() => chooseDisplay({ query })}
      >
        {query}
      </button>
    ))}
  </section>
)

function Result({ query, graph, axis, at, commonLabels, rows, seriesCount, error, warnings }: QueryMetrics): ReactNode {
  if (error !== undefined)
    return (
      <p
        role="alert"
        translate="no"
        className="rounded-card bg-(--problem-fill) px-2 py-1.5 break-words text-(--problem)"
      >
        {error}
      </p>
    )
  const notes = [
    ...warnings,
    ...(seriesCount > rows.length ? [t("query>truncated", { shown: rows.length, count: seriesCount })] : []),
  ]
  return (
    <>
      {notes.map((note) => (
        <p key={note} className="text-small break-words text-muted">
          {note}
        </p>
      ))}
      {rows.length === 0 && <Notice text={t("query>empty")} />}
      {rows.length > 0 && graph && <Chart name={query} graph={graph} axis={axis} />}
      {rows.length > 0 && (
        <section
          // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrolling region must take the focus
          tabIndex={0}
          aria-label={t("query>series")}
          className={`overflow-y-auto ${graph ? "max-h-[36%]" : ""}`}
        >
          <table className="w-full text-small" data-testid="query-result">
            <thead className="text-muted">
              <tr className="align-top">
                <th className="text-left font-normal wrap-anywhere">
                  {t("query>series")} <code translate="no">{commonLabels}</code>
                </th>
                <th className="pl-3 text-right font-normal whitespace-nowrap">
                  {t("query>value", { time: timeText(at) })}
                </th>
              </tr>
            </thead>
            <tbody translate="no" className="font-mono">
              {rows.map(({ name, value }, index) => (
                <tr key={name} className="align-top odd:bg-surface">
                  <td className="wrap-anywhere">
                    {graph && <Swatch graph={graph} series={index} />} {name}
                  </td>
                  <td className="pl-3 text-right whitespace-pre">{value}</td>
                </tr>
              ))}
            </tbody>
          </table>
        </section>
      )}
    </>
  )
}

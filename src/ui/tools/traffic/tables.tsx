import { useMemo } from "react"
import type { FlowView } from "../../../worker/protocol/traffic.ts"
import { useWorld, world } from "../../cluster/engine/world.ts"
import { useText } from "../../widgets/text.ts"
import { clockText } from "../../platform/time.ts"
import { latencyText, rowsOf, type endpointsOf } from "./stats.ts"

/** The text alternative to the charts: one row per second, newest first, with failures by kind. */
export function SeriesTable({ flow }: { readonly flow: FlowView }) {
  const t = useText()
  const epoch = useWorld(({ booted }) => booted?.epochMicros ?? 0)
  const second = useWorld(({ now }) => Math.floor(now / 1_000_000))
  // oxlint-disable-next-line react-hooks/exhaustive-deps -- a row is added every second
  const rows = useMemo(() => rowsOf(flow.spans, world.getState().now), [flow.spans, second])
  const cell = "pr-4 text-right tabular-nums"
  const latency = (value: number | undefined): string => (value === undefined ? "–" : latencyText(value))
  return (
    <table className="text-small" data-testid="traffic-table">
      <caption className="sr-only">{t("traffic>table>caption", { id: flow.id })}</caption>
      <thead className="text-muted">
        <tr>
          {(["time", "sent", "ok", "failed", "p50", "p95", "p99"] as const).map((column, i) => (
            <th key={column} scope="col" className={`pr-4 font-normal ${i === 0 ? "text-left" : "text-right"}`}>
              {t(`traffic>table>${column}`)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ at, sent, answered, failed, errors, p50, p95, p99 }) => (
          <tr key={at}>
            <th scope="row" className="pr-4 text-left font-normal tabular-nums">
              {clockText(epoch, at)}
            </th>
            <td className={cell}>{sent}</td>
            <td className={cell}>{answered}</td>
            <td className={`${cell} ${failed > 0 ? "font-medium text-text" : "text-muted"}`}>
              {failed === 0
                ? "0"
                : Object.entries(errors)
                    .map(([kind, count]) => `${count} ${t(`traffic>kind>${kind as "timeout"}`)}`)
                    .join(", ")}
            </td>
            <td className={cell}>{latency(p50)}</td>
            <td className={cell}>{latency(p95)}</td>
            <td className={cell}>{latency(p99)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

export function EndpointTable({
  id,
  endpoints,
}: {
  readonly id: string
  readonly endpoints: ReturnType<typeof endpointsOf>
}) {
  const t = useText()
  return (
    <table className="h-fit text-small" data-testid="traffic-endpoints">
      <caption className="sr-only">{`${id}: ${t("traffic>endpoints>caption")}`}</caption>
      <thead className="text-muted">
        <tr>
          {(["endpoint", "ok", "failed"] as const).map((column, i) => (
            <th key={column} scope="col" className={`pr-4 font-normal ${i === 0 ? "text-left" : "text-right"}`}>
              {t(`traffic>endpoints>${column}`)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {endpoints.map(({ endpoint, ok, failed }) => (
          <tr key={endpoint}>
            <th translate="no" scope="row" className="pr-4 text-left font-mono font-normal">
              {endpoint}
            </th>
            <td className="pr-4 text-right tabular-nums">{ok}</td>
            <td className="pr-4 text-right tabular-nums">{failed}</td>
          </tr>
        ))}
      </tbody>
    </table>
  )
}

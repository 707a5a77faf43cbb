import type { Compared } from "../../../worker/protocol/time.ts"
import type { TrafficSeries } from "../../../worker/protocol/traffic.ts"
import { useText } from "../../widgets/text.ts"
import { timeRangeOf } from "./curves.ts"

interface Props {
  readonly compared: Compared
  readonly names: readonly [string, string]
}

const width = 400
const height = 34

/**
 * Compares the simulated users' requests on two branches of the history: totals as text, and failures per second on one
 * time axis. Hidden if neither branch has traffic.
 */
export function TrafficComparison({ compared, names }: Props) {
  const t = useText()
  const { traffic } = compared
  if (traffic.every((flows) => flows.length === 0)) return null
  const [from, until] = timeRangeOf(compared)
  const most = Math.max(1, ...traffic.flat().flatMap(({ failures }) => failures))
  return (
    <div className="mt-1 shrink-0" data-testid="compared-traffic">
      <p className="text-tiny text-muted [@container_outcome_(height<220px)]:hidden">{t("traffic>compared>title")}</p>
      <svg
        viewBox={`0 0 ${width} ${height}`}
        preserveAspectRatio="none"
        aria-hidden="true"
        className="h-9 w-full border-b border-line [@container_outcome_(height<220px)]:hidden"
      >
        {([1, 0] as const).flatMap((i) =>
          (traffic[i] ?? []).map((flow) => (
            <path
              key={`${i} ${flow.id}`}
              d={pathOf(flow, from, until, most)}
              fill="none"
              className={i === 1 ? "text-text" : "text-accent"}
              stroke="currentColor"
              strokeWidth={1.5}
              strokeDasharray={i === 1 ? "5 3" : "none"}
              vectorEffect="non-scaling-stroke"
            />
          )),
        )}
      </svg>
      <ul className="flex flex-wrap gap-x-4 text-small">
        {([0, 1] as const).flatMap((i) => {
          const flows = traffic[i] ?? []
          return flows.length === 0
            ? [<li key={i}>{t("traffic>compared>none", { name: names[i] })}</li>]
            : flows.map(({ id, answered, failed }) => (
                <li key={`${i} ${id}`}>{t("traffic>compared>said", { name: names[i], id, answered, failed })}</li>
              ))
        })}
      </ul>
    </div>
  )
}

/** The SVG path of failures per second over a time range. */
function pathOf({ at, failures }: TrafficSeries, from: number, until: number, most: number): string {
  const points = at.flatMap((time, i) =>
    time < from || time > until
      ? []
      : [
          `${(((time - from) / Math.max(1, until - from)) * width).toFixed(1)} ${(height - 2 - ((failures[i] ?? 0) / most) * (height - 4)).toFixed(1)}`,
        ],
  )
  return points.length === 0 ? "" : `M${points.join("L")}`
}

import type { ReactNode } from "react"
import { minutes } from "../../../../core/base/time.ts"
import type { WorkloadMetrics } from "../../../../worker/protocol/metrics.ts"
import { useDiagramView, setGraphOptions } from "../../../view-state/diagram-view.ts"
import { useText } from "../../../widgets/text.ts"
import { spanText } from "../../../platform/time.ts"
import { chooseDisplay } from "../direction.ts"
import { entryText, t } from "./text.ts"
import { valueText } from "./units.ts"

const selectStyle = "h-7 max-w-56 @max-[660px]:max-w-36 rounded-card border border-line bg-canvas px-1.5 text-text"
const rangesMinutes = [5, 15, 30, 60, 120]

export function WorkloadSelect({ workloads, overviews, overview, shown: workload }: WorkloadMetrics): ReactNode {
  const shown = overview ?? workload
  if (!shown) return null
  return (
    <select
      aria-label={t("workload")}
      value={shown.id}
      className={`${selectStyle} font-medium`}
      onChange={({ target }) => chooseDisplay({ workload: target.value })}
    >
      {overviews.map((id) => (
        <option key={id} value={id}>
          {entryText(id)}
        </option>
      ))}
      {workloads.map(({ id, errorRatio }) => (
        <option key={id} value={id} translate="no">
          {errorRatio > 0 && id !== shown.id ? t("failing", { name: id, ratio: valueText(errorRatio, "ratio") }) : id}
        </option>
      ))}
    </select>
  )
}

export function ByPodToggle(): ReactNode {
  return (
    <label className="flex h-7 items-center gap-1.5 px-1 whitespace-nowrap">
      <input
        type="checkbox"
        checked={useDiagramView(({ byPod }) => byPod)}
        onChange={({ target }) => setGraphOptions({ byPod: target.checked })}
      />
      {t("byPod")}
    </label>
  )
}

export function RangeSelect(): ReactNode {
  const pageText = useText()
  return (
    <select
      aria-label={t("range")}
      value={useDiagramView(({ rangeMinutes }) => rangeMinutes)}
      className={selectStyle}
      onChange={({ target }) => setGraphOptions({ rangeMinutes: Number(target.value) })}
    >
      {rangesMinutes.map((range) => (
        <option key={range} value={range}>
          {t("last", { span: spanText(pageText, minutes(range)) })}
        </option>
      ))}
    </select>
  )
}

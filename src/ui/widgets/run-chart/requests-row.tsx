import type { ReactNode } from "react"
import type { RequestsRow } from "../../../worker/protocol/figure.ts"
import type { RowProps } from "./row-plan.ts"

/** Keeps one failure among many requests visible. */
const pixelsMin = 3

/** A bar for each step of time, with its failures on top. */
export function RequestBars({ row, first, place, scale }: RowProps<RequestsRow>): ReactNode {
  const draw = ({ step, succeeded, failed, retried = [] }: RequestsRow, bottom: number, height: number): ReactNode => {
    const paths = { succeeded: "", retried: "", failed: "" }
    for (const i of succeeded.keys()) {
      const left = scale.x(scale.axis.from + i * step)
      const width = Math.max(1, scale.x(scale.axis.from + (i + 1) * step) - left - 1)
      let y = bottom
      for (const outcome of ["succeeded", "retried", "failed"] as const) {
        const count = { succeeded, retried, failed }[outcome][i] ?? 0
        if (count === 0) continue
        const length = Math.max(outcome === "succeeded" ? 1 : pixelsMin, (count / place.range.high) * height)
        paths[outcome] += `M${left} ${y}h${width}v${-length}h${-width}z`
        y -= length
      }
    }
    return Object.entries(paths).map(([outcome, path]) => <path key={outcome} d={path} data-outcome={outcome} />)
  }
  return (
    <>
      {row && draw(row, place.body, place.body)}
      <g className="run-ghost">{first && place.ghost > 0 && draw(first, place.body + place.ghost, place.ghost - 3)}</g>
    </>
  )
}

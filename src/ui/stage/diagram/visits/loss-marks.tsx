import type { ReactNode } from "react"
import type { Loss } from "../../../../worker/protocol/visits.ts"
import { useText } from "../../../widgets/text.ts"
import type { Layout } from "../layout/layout.ts"
import { textWidth } from "../layout/text-width.ts"
import { labelSize } from "../layout/wire.ts"
import { useScene } from "../scene.ts"
import { courseOf } from "./course.ts"

const noLosses: readonly Loss[] = []
/** More crosses than this have no words. */
const labelledMax = 3
const radius = 8
/** Nearer marks count as one. */
const distanceMin = 24

/** A red line and a cross where requests were lost in the last seconds. They stay when nothing moves. */
export function LossMarks({ layout }: { readonly layout: Layout }): ReactNode {
  const t = useText()
  const losses = useScene(({ diagram }) => diagram.losses ?? noLosses)
  const marks = losses.flatMap((loss) => {
    const course = courseOf(layout, loss, false)
    const end = course?.points.at(-1)
    return course && end ? { ...course, ...end, words: t(`views>loss>${loss.failure}`) } : []
  })
  const distinct = marks.filter(
    (mark) => marks.find(({ x, y }) => Math.hypot(x - mark.x, y - mark.y) < distanceMin) === mark,
  )
  if (distinct.length === 0) return null
  return (
    <svg aria-hidden="true" width={layout.width} height={layout.height} fill="none" className="absolute z-4">
      {distinct.map(({ x, y, lastLeg, end, words }) => {
        const width = textWidth(words, labelSize, "bold") + 8
        const left = x + radius + width + 4 > layout.width ? -radius - width - 2 : radius + 2
        return (
          <g key={`${x} ${y}`} data-testid="loss" data-end={end}>
            <polyline
              points={lastLeg.map((each) => `${each.x},${each.y}`).join(" ")}
              stroke="var(--problem)"
              strokeWidth="2"
            />
            <g transform={`translate(${x} ${y})`}>
              <circle r={radius} fill="var(--problem)" />
              <path d="M-3-3l6 6m0-6l-6 6" stroke="var(--canvas)" strokeWidth="2" strokeLinecap="round" />
              {distinct.length <= labelledMax && (
                <g transform={`translate(${left} ${lastLeg.length > 2 ? -20 : 0})`}>
                  <rect width={width} height="16" rx="4" fill="var(--problem-fill)" />
                  <text x="4" y="12" fontSize={labelSize} fontWeight="600" fill="var(--problem)">
                    {words}
                  </text>
                </g>
              )}
            </g>
          </g>
        )
      })}
    </svg>
  )
}

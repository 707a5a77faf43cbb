import type { ReactNode } from "react"
import type { TimeScale } from "./scale.ts"

interface Props {
  readonly at: number | undefined
  readonly scale: TimeScale
  readonly top: number
  readonly bottom: number
  /** The plot area, to which its line is clipped. */
  readonly clipPath: string
}

/** The time to which the cluster is rewound. What comes after it is dimmed. */
export function Playhead({ at, scale: { axis, x, right }, top, bottom, clipPath }: Props): ReactNode {
  if (at === undefined || at >= axis.until) return null
  return (
    <g pointerEvents="none" data-testid="history-playhead">
      <rect x={x(at)} y={top} width={right - x(at)} height={bottom - top} className="fill-canvas/40" />
      {at >= axis.from && (
        <path d={`M${x(at)} ${top}V${bottom}`} clipPath={clipPath} strokeWidth={2} className="stroke-accent" />
      )}
    </g>
  )
}

import type { ReactNode } from "react"
import { seconds } from "../../../core/base/time.ts"
import { secondsText } from "../../../messages/history-text.ts"
import { elapsedText, type TimeText } from "../../platform/time.ts"
import { labelWidth } from "./labels.ts"
import { timeTicks, type TimeScale } from "./scale.ts"

/** The time since `origin` or, without one, as the page's clock shows it. */
export const historyTimeText = (at: number, origin: number | undefined, timeText: TimeText = elapsedText): string =>
  origin === undefined ? timeText(seconds(at)) : secondsText(at - origin)

export function TimeAxis({
  scale,
  timeText,
}: {
  readonly scale: TimeScale
  readonly timeText: TimeText | undefined
}): ReactNode {
  const ticks = timeTicks(scale, 0)
  const textOf = (at: number): string => historyTimeText(at, undefined, timeText)
  return (
    <svg
      width="100%"
      height={16}
      aria-hidden="true"
      className="sticky bottom-0 bg-(--backdrop,var(--canvas)) fill-muted"
    >
      {ticks.map((at) => (
        <text key={at} x={Math.min(scale.x(at), scale.right - labelWidth(textOf(at)) / 2)} y={12} textAnchor="middle">
          {textOf(at)}
        </text>
      ))}
    </svg>
  )
}

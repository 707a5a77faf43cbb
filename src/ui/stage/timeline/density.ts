import type { TimelineView } from "../../../worker/protocol/time.ts"
import { positionOf, type TrackScale } from "../../tools/actions/timeline-scale.ts"

/** The width of a bar, wide enough to be visible. */
const barPixels = 4

/**
 * The activity along the timeline, as bar heights from 0 to 1. Each height is proportional to the square root of its
 * count, because a rollout causes a hundred times as many writes as an idle minute and both should be visible.
 */
export function densityOf(
  { widthMicros, counts }: TimelineView["activity"],
  scale: TrackScale,
  pixels: number,
): readonly number[] {
  const bars = Array.from({ length: Math.max(1, Math.floor(pixels / barPixels)) }, () => 0)
  counts.forEach((count, i) => {
    // Each count covers `widthMicros` of time. If that is wider than a bar, spread the count over the bars that it
    // covers.
    const from = Math.min(bars.length - 1, Math.floor(positionOf(i * widthMicros, scale) * bars.length))
    const to = Math.min(
      bars.length,
      Math.max(from + 1, Math.round(positionOf((i + 1) * widthMicros, scale) * bars.length)),
    )
    for (let bar = from; bar < to; bar++) bars[bar] = (bars[bar] ?? 0) + count / (to - from)
  })
  const most = Math.max(...bars)
  return most === 0 ? bars : bars.map((height) => Math.sqrt(height / most))
}

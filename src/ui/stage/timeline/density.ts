import type { Micros } from "../../../core/base/time.ts"
import type { TimelineView } from "../../../worker/protocol/time.ts"

/** The width of a bar, wide enough to be visible. */
const barPixels = 4

/**
 * The activity along the timeline, as bar heights from 0 to 1. Each height is proportional to the square root of its
 * count, because a rollout causes a hundred times as many writes as an idle minute and both should be visible.
 */
export function densityOf(
  { widthMicros, counts }: TimelineView["activity"],
  span: Micros,
  pixels: number,
): readonly number[] {
  const bars = Array.from({ length: Math.max(1, Math.floor(pixels / barPixels)) }, () => 0)
  counts.forEach((count, i) => {
    // Each count covers `widthMicros` of time. If that is wider than a bar, spread the count over the bars that it
    // covers.
    const from = Math.min(bars.length - 1, Math.floor(((i * widthMicros) / span) * bars.length))
    const to = Math.min(bars.length, Math.max(from + 1, Math.round((((i + 1) * widthMicros) / span) * bars.length)))
    for (let bar = from; bar < to; bar++) bars[bar] = (bars[bar] ?? 0) + count / (to - from)
  })
  const most = Math.max(...bars)
  return most === 0 ? bars : bars.map((height) => Math.sqrt(height / most))
}

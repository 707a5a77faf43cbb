import { useLayoutEffect, useMemo } from "react"
import { seconds } from "../../../core/base/time.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useScrub } from "../../tools/actions/scrub.ts"
import { spanOf, trackScale, type TrackScale } from "../../tools/actions/timeline-scale.ts"
import { setDrawnAxis, useTimeAxis, type Edges } from "../../view-state/time-axis.ts"

/** The track's scale, which stays fixed during a drag. The charts above the track are told where it is drawn. */
export function useTrackScale(track: Edges | undefined): TrackScale {
  const period = useTimeAxis(({ strip, traffic }) => strip ?? traffic)
  // A period that grows with the present arrives a moment after it.
  const span = useWorld(({ end }) =>
    period && end <= seconds(period.until + 0.2) ? seconds(period.until) : spanOf(end),
  )
  const current = useMemo(() => trackScale(span, period), [span, period])
  const scale = useScrub(({ fixedScale }) => fixedScale) ?? current
  useLayoutEffect(() => {
    if (!track) return undefined
    const x = (position: number): number => track.left + position * (track.right - track.left)
    setDrawnAxis({
      track,
      period: { from: scale.from / seconds(1), until: scale.until / seconds(1) },
      edges: { left: x(scale.left), right: x(scale.right) },
    })
    return () => setDrawnAxis(undefined)
  }, [scale, track])
  return scale
}

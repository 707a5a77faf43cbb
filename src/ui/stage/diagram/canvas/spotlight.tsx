import { useId, type ReactNode } from "react"
import { useWorld } from "../../../cluster/engine/world.ts"
import type { Rect } from "../../../widgets/rect.ts"

/** Space between a box and its frame. */
const margin = 3

interface Props {
  readonly rects: readonly Rect[]
  readonly bounds: Rect
  /** Whether to dim the rest briefly. */
  readonly dims: boolean
}

/** Frames the boxes that a lesson points at. It takes no clicks. */
export function Spotlight({ rects, bounds, dims }: Props): ReactNode {
  const mask = useId()
  const isFollowing = useWorld((state) => state.following.on)
  // While an action is followed, its messages guide the eye.
  if (rects.length === 0 || isFollowing) return null
  const frames = rects.map(({ x, y, width, height }) => ({
    x: x - margin,
    y: y - margin,
    width: width + 2 * margin,
    height: height + 2 * margin,
    rx: 9,
  }))
  return (
    <svg
      aria-hidden="true"
      width="1"
      height="1"
      className="appear absolute z-5 overflow-visible"
      data-testid="spotlight"
      data-no-export
    >
      <mask id={mask}>
        <rect {...bounds} fill="white" />
        {frames.map((frame, i) => (
          <rect key={i} {...frame} fill="black" />
        ))}
      </mask>
      {dims && <rect {...bounds} fill="var(--canvas)" className="pointing" mask={`url(#${mask})`} />}
      {frames.map((frame, i) => (
        <rect key={i} {...frame} fill="none" stroke="var(--accent)" strokeWidth="2" />
      ))}
    </svg>
  )
}

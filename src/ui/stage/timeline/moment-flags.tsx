import type { ReactNode } from "react"
import { positionOf, type TrackScale } from "../../tools/actions/timeline-scale.ts"
import { useWorld } from "../../cluster/engine/world.ts"

/** The numbers of the lecture's moments on this branch, along the lower edge of the track. */
export function MomentFlags({ scale }: { readonly scale: TrackScale }): ReactNode {
  const moments = useWorld((state) => state.moments)
  const shown = useWorld((state) => state.branch)
  return moments.map(
    ({ branch, at, name }, i) =>
      branch === shown && (
        <span
          key={i}
          aria-hidden="true"
          title={name}
          className="absolute bottom-0 min-w-3.5 rounded-r-[3px] bg-accent px-0.5 text-center text-tiny leading-[13px] font-medium text-on-accent before:absolute before:bottom-full before:left-0 before:h-2 before:w-px before:bg-accent"
          style={{ left: `${positionOf(at, scale) * 100}%` }}
          data-testid="moment-flag"
        >
          {i + 1}
        </span>
      ),
  )
}

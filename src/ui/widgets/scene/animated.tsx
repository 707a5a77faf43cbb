import { useLayoutEffect, useRef, type ComponentProps, type ReactNode } from "react"

/** A movement during a part of a film. Its times are seconds of watching. */
export interface Track {
  readonly keyframes: Keyframe[]
  readonly from: number
  readonly until: number
  /** The `origin` of the playback's clock. */
  readonly origin: number
}

/** An element that the browser's compositor moves, so that the page runs no code for the frames in between. */
export function Animated({
  track,
  ...props
}: ComponentProps<"div"> & { readonly track: Track | undefined }): ReactNode {
  const ref = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    if (!track || !ref.current) return undefined
    const { keyframes, from, until, origin } = track
    const timing = { delay: from * 1_000, duration: (until - from) * 1_000, fill: "both" } as const
    const animation = ref.current.animate(keyframes, timing)
    animation.startTime = origin
    return () => animation.cancel()
  }, [track])
  return <div ref={ref} {...props} />
}

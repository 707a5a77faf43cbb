import { emitHostEvent } from "../platform/host-events.ts"

/** Below this width the machines are stacked vertically and need more height. */
const narrow = 560
const heights = { usual: 480, high: 680 } as const

/**
 * Reports the embed's preferred height to the host page, now and whenever a resize changes it. `hasLongText` means that
 * the pane below the diagram shows a lesson or scenario, and needs more room.
 */
export function reportHeight(hasLongText: boolean): void {
  let reported = 0
  const update = (): void => {
    const height = hasLongText || innerWidth < narrow ? heights.high : heights.usual
    if (height === reported) return
    reported = height
    emitHostEvent({ type: "resize", height })
  }
  addEventListener("resize", update)
  update()
}

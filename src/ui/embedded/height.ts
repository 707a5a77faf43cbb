import { tell } from "../state/announcements.ts"

/** Below this width the machines are stacked vertically and need more height. */
const narrow = 560
const heights = { usual: 480, high: 680 } as const

/**
 * Reports the embed's preferred height to the host page. `hasLongText` means that the pane below the diagram needs more
 * room.
 */
export function keepHeight(reads: boolean): void {
  let told = 0
  const look = (): void => {
    const height = reads || innerWidth < narrow ? heights.high : heights.usual
    if (height === told) return
    told = height
    tell({ type: "resize", height })
  }
  addEventListener("resize", look)
  look()
}

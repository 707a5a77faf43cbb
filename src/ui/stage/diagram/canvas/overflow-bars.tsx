import type { ReactNode } from "react"
import { useViewport } from "reactflow"
import type { Size } from "../../../widgets/rect.ts"

/** Less than this is only the view's margin. */
const fadeMin = 8

/** Thin bars at the pane's edges that show, like scroll bars, how much of the view is out of sight. The view fades there. */
export function OverflowBars({ content, pane }: { readonly content: Size; readonly pane: Size }): ReactNode {
  const { x, y, zoom } = useViewport()
  const percent = (part: number, whole: number): string => `${(100 * Math.max(0, part)) / whole}%`
  const [width, height] = [content.width * zoom, content.height * zoom]
  const fade = "pointer-events-none absolute inset-x-0 z-5 h-4 from-canvas to-transparent"
  const bar = "pointer-events-none absolute z-10 rounded-full bg-line-strong"
  return (
    <div data-no-export>
      {y < -fadeMin && <div className={`${fade} top-0 bg-linear-to-b`} />}
      {y + height > pane.height + fadeMin && <div className={`${fade} bottom-0 bg-linear-to-t`} />}
      {height > pane.height + 1 && (
        <div
          className={`${bar} right-px w-[3px]`}
          style={{ top: percent(-y, height), height: percent(pane.height, height) }}
          data-testid="overflow-bar"
        />
      )}
      {width > pane.width + 1 && (
        <div
          className={`${bar} bottom-px h-[3px]`}
          style={{ left: percent(-x, width), width: percent(pane.width, width) }}
          data-testid="overflow-bar"
        />
      )}
    </div>
  )
}

import { TriangleAlert } from "lucide-react"
import type { ReactNode } from "react"
import { useViewport } from "reactflow"
import { useLecture } from "../../../view-state/lecture.ts"
import { DiagramBarSlot } from "../../../widgets/slot.tsx"
import { useText } from "../../../widgets/text.ts"
import { isDimmed, useHighlight } from "../highlight.ts"
import { isFault, type Box } from "../layout/sheet.ts"
import type { Rect, Size } from "../../../widgets/rect.ts"
import { outOfView } from "./viewport.ts"

/** In a narrower toolbar, the words would leave no room for the tabs. */
const labelledWidthMin = 480
const inCorner = "absolute right-2 bottom-1.5 z-10"

interface Props {
  readonly boxes: readonly Box[]
  readonly pane: Size
  readonly reveal: (rect: Rect) => void
}

/** A button that counts the red cards outside the pane, and pans to the next one. In the toolbar, it covers no card. */
export function HiddenProblems({ boxes, pane, reveal }: Props): ReactNode {
  const t = useText()
  const dimmed = useHighlight((highlight) => highlight.dimmed)
  const problems = boxes.filter((box) => isFault(box) && !isDimmed({ dimmed }, box)).map(({ rect }) => rect)
  const hidden = outOfView(useViewport(), problems, pane)
  // A lecture has no toolbar.
  const isLecture = useLecture(({ task }) => task !== undefined)
  const [next] = hidden
  if (!next) return null
  const label = t("views>hiddenProblems", { count: hidden.length })
  const button = (
    <button
      type="button"
      aria-label={label}
      className="flex shrink-0 items-center gap-1 rounded-full border border-failed bg-canvas px-2 py-0.5 text-small font-medium whitespace-nowrap text-failed"
      data-no-export
      data-testid="hidden-problems"
      onClick={() => reveal(next)}
    >
      <TriangleAlert size={12} aria-hidden="true" />
      {pane.width < labelledWidthMin ? hidden.length : label}
    </button>
  )
  if (isLecture) return <div className={inCorner}>{button}</div>
  return <DiagramBarSlot.Content fallbackClassName={inCorner}>{button}</DiagramBarSlot.Content>
}

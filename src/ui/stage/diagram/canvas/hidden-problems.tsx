import { TriangleAlert } from "lucide-react"
import type { ReactNode } from "react"
import { useViewport } from "reactflow"
import { DiagramBarSlot } from "../../../widgets/slot.tsx"
import { useText } from "../../../widgets/text.ts"
import { isDimmed, useHighlight } from "../highlight.ts"
import { isFault, type Box } from "../layout/sheet.ts"
import type { Rect, Size } from "../../../widgets/rect.ts"
import { outOfView } from "./viewport.ts"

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
  const [next] = hidden
  if (!next) return null
  return (
    <DiagramBarSlot.Content fallbackClassName="absolute right-2 bottom-1.5 z-10">
      <button
        type="button"
        className="flex shrink-0 items-center whitespace-nowrap gap-1 rounded-full border border-failed bg-canvas px-2 py-0.5 text-small font-medium text-failed"
        data-no-export
        data-testid="hidden-problems"
        onClick={() => reveal(next)}
      >
        <TriangleAlert size={12} aria-hidden="true" />
        {t("views>hiddenProblems", { count: hidden.length })}
      </button>
    </DiagramBarSlot.Content>
  )
}

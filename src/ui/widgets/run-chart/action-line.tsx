import type { ReactNode } from "react"
import type { ActionLabel } from "./labels.ts"

export const actionRowHeight = 16

/** The line of an action, which is one pixel wide. */
export const actionLine = (x: number, top: number, bottom: number): string => `M${Math.floor(x) - 0.5} ${top}V${bottom}`

/** An action's text above the rows, with the start of its line. */
export function ActionFlag({ action, top }: { readonly action: ActionLabel; readonly top: number }): ReactNode {
  const { x, text, fullText, row, isLeftOfLine } = action
  const y = top - actionRowHeight * (row + 1)
  return (
    <g>
      <title>{fullText}</title>
      <path d={actionLine(x, y, top - 2)} className="run-action" />
      <text x={isLeftOfLine ? x - 5 : x + 4} y={y + 10} textAnchor={isLeftOfLine ? "end" : "start"} fontWeight={500}>
        {text}
      </text>
    </g>
  )
}

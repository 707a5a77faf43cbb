import type { ReactNode } from "react"
import { ViewportPortal } from "reactflow"
import { moveSelection } from "../../../view-state/settings.ts"
import type { Rect } from "../../../widgets/rect.ts"

interface Props {
  readonly rect: Rect | undefined
  readonly label: string
  /** Keys, as in a selection. */
  readonly chosen: string
  readonly choices: readonly string[]
}

/** A list in the diagram from which the user selects what a view shows. */
export function Chooser({ rect, label, chosen, choices }: Props): ReactNode {
  return (
    <ViewportPortal>
      <select
        translate="no"
        data-no-export
        aria-label={label}
        value={chosen}
        className="nopan pointer-events-auto absolute z-5 rounded-card border border-line bg-canvas px-1.5 text-small"
        style={{ left: rect?.x, top: rect?.y, width: rect?.width, height: rect?.height }}
        onChange={(event) => moveSelection(event.currentTarget.value)}
      >
        {choices.map((key) => (
          <option key={key} value={key}>
            {key.replace(/^pods\/(default\/)?/, "")}
          </option>
        ))}
      </select>
    </ViewportPortal>
  )
}

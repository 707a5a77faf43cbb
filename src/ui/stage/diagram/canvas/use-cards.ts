import { useEffect, type FocusEvent, type KeyboardEvent, type MouseEvent } from "react"
import type { ReactFlowProps } from "reactflow"
import { setSelection, useSettings } from "../../../view-state/settings.ts"
import { isArrowKey, isMenuKey, neighbour } from "../arrow-keys.ts"
import {
  focus,
  focusCard,
  openMenu,
  openMenuAt,
  setFocusedCard,
  setHoveredCard,
  setTabStop,
} from "../../../view-state/diagram-focus.ts"
import { isCard, type Painted } from "../drawn.ts"
import { useHighlight } from "../highlight.ts"
import type { Box } from "../layout/sheet.ts"
import type { Point, Rect } from "../rect.ts"
import { hasMenu, type BoxNode } from "./box-node.tsx"
import type { WireEdge } from "./wire-edge.tsx"

interface Options {
  readonly boxes: readonly Box[]
  readonly painted: Painted | undefined
  readonly isReadOnly: boolean
  readonly reveal: (rect: Rect) => void
  readonly pointOf: (event: { readonly clientX: number; readonly clientY: number }) => Point
}

/** What pointer and keys do on cards. React Flow reports the events; the selection belongs to the whole page. */
export function useCardEvents({
  boxes,
  painted,
  isReadOnly,
  reveal,
  pointOf,
}: Options): ReactFlowProps<BoxNode, WireEdge> {
  const cardOf = (id: string | undefined): Box | undefined =>
    id === undefined ? undefined : (boxes.find((box) => box.id === id && isCard(box)) ?? painted?.boxOf(id))
  const selection = useSettings((state) => state.selection)
  const highlighted = useHighlight(({ on }) => on[0])
  // One card stays in the tab order: what was last selected or highlighted, else the current one, else the first.
  const tabStop = (id: string | undefined): string | undefined => (isReadOnly ? undefined : cardOf(id)?.id)
  const fallback = tabStop(focus.getState().tabStop) ? undefined : tabStop(boxes.find(isCard)?.id)
  useTabStop(fallback)
  useTabStop(tabStop(selection))
  useTabStop(tabStop(highlighted))
  if (isReadOnly) return {}

  const cardAt = ({ target }: KeyboardEvent | FocusEvent): Box | undefined =>
    cardOf((target as HTMLElement).dataset["card"])
  const hover = (hovered: string | undefined): void => {
    if (focus.getState().hovered !== hovered) setHoveredCard(hovered)
  }
  return {
    onNodeClick: (_, { data: { box } }) => setSelection(box.selects ?? box.id),
    onNodeMouseEnter: (_, { id }) => hover(id),
    onNodeMouseLeave: () => hover(undefined),
    onNodeContextMenu: (event, { data: { box } }) => {
      if (!hasMenu(box)) return
      event.preventDefault()
      openMenu(box.id, event.clientX, event.clientY)
    },
    onPaneClick: (event) => setSelection(painted?.at(pointOf(event))),
    ...(painted && {
      onPaneMouseMove: (event: MouseEvent) => {
        if (event.buttons === 0 && !(event.target as Element).closest(".react-flow__node"))
          hover(painted.at(pointOf(event)))
      },
      onPaneMouseLeave: () => hover(undefined),
    }),
    onFocus: (event) => {
      const card = cardAt(event)
      if (card) setFocusedCard(card.id)
      if (card && event.target.matches(":focus-visible")) reveal(card.rect)
    },
    onBlur: () => setFocusedCard(undefined),
    onKeyDown: (event) => {
      const card = cardAt(event)
      if (!card || event.ctrlKey || event.metaKey || event.altKey) return
      if (isArrowKey(event.key)) {
        const next = neighbour([...boxes.filter(isCard), ...(painted?.targets() ?? [])], card.id, event.key)
        if (next) focusCard(next.id)
      } else if (hasMenu(card) && isMenuKey(event)) openMenuAt(card.id)
      else return
      event.preventDefault()
      event.stopPropagation()
    },
  }
}

function useTabStop(id: string | undefined): void {
  useEffect(() => {
    if (id !== undefined) setTabStop(id)
  }, [id])
}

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
import { setCardOpen } from "../../../view-state/opened-cards.ts"
import { isCard, type Painted } from "../drawn.ts"
import { useHighlight } from "../highlight.ts"
import { groupId, type Box } from "../layout/sheet.ts"
import { inside, type Point, type Rect } from "../../../widgets/rect.ts"
import { hasMenu, type BoxNode } from "./box-node.tsx"
import type { WireEdge } from "./wire-edge.tsx"

/** What a view adds to selecting and opening its cards. */
export interface Gestures {
  /** Returns whether it has handled the click. */
  readonly onCardClick?: (box: Box) => boolean
  /** A click beside all wires chooses none. */
  readonly onChooseWire?: (choice: string | undefined) => void
  /** Whether a wire can be dragged from a card. */
  readonly connects?: (id: string) => boolean
  /** `to` is the card or group on which the wire was dropped. */
  readonly onConnect?: (from: string, to: string) => void
}

interface Options {
  readonly gestures: Gestures
  readonly boxes: readonly Box[]
  readonly painted: Painted | undefined
  readonly isReadOnly: boolean
  readonly reveal: (rect: Rect) => void
  readonly pointOf: (event: { readonly clientX: number; readonly clientY: number }) => Point
}

/** What pointer and keys do on cards. React Flow reports the events; the selection belongs to the whole page. */
export function useCardEvents({
  gestures,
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
  /** The heading of the nearest open card that this one is, or is in. */
  const openAround = (box: Box | undefined): Box | undefined => {
    if (!box || box.disclosure === "open") return box
    const group = boxes.find(({ id }) => id === box.parent)
    const heading = boxes.find(({ id, disclosure }) => groupId(id) === group?.id && disclosure === "open")
    return heading ?? openAround(group)
  }
  return {
    onNodeClick: (_, { data: { box } }) => {
      if (gestures.onCardClick?.(box)) return
      if (box.disclosure === "onClick") setCardOpen(box.id, true)
      else setSelection(box.selects ?? box.id)
    },
    onNodeDoubleClick: (_, { data: { box } }) => box.disclosure === "closed" && setCardOpen(box.id, true),
    onEdgeClick: (_, { data }) => gestures.onChooseWire?.(data?.wire.choice),
    onConnectEnd: (event, { fromNode }) => {
      const point = pointOf("changedTouches" in event ? (event.changedTouches[0] as Touch) : event)
      const target = boxes.findLast(({ rect }) => inside(rect, point))
      if (fromNode && target) gestures.onConnect?.(fromNode.id, target.subject ?? target.selects ?? target.id)
    },
    onNodeMouseEnter: (_, { id }) => hover(id),
    onNodeMouseLeave: () => hover(undefined),
    onNodeContextMenu: (event, { data: { box } }) => {
      if (!hasMenu(box)) return
      event.preventDefault()
      openMenu(box.id, event.clientX, event.clientY)
    },
    onPaneClick: (event) => {
      gestures.onChooseWire?.(undefined)
      setSelection(painted?.at(pointOf(event)))
    },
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
      // Escape closes the inspector first.
      const open = event.key === "Escape" && selection === undefined ? openAround(card) : undefined
      if (open) {
        setCardOpen(open.id, false)
        requestAnimationFrame(() => focusCard(open.id))
      } else if (isArrowKey(event.key)) {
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

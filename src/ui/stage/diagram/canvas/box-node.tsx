import { Ellipsis, Maximize2, Minimize2 } from "lucide-react"
import { memo, type CSSProperties, type ReactNode } from "react"
import { Handle, Position, type Node, type NodeProps } from "reactflow"
import { useSettings } from "../../../view-state/settings.ts"
import { useText } from "../../../widgets/text.ts"
import { openMenu, useFocus } from "../../../view-state/diagram-focus.ts"
import { setCardOpen } from "../../../view-state/opened-cards.ts"
import type { Frame, Mark } from "../layout/content.ts"
import type { Box } from "../layout/sheet.ts"
import { phraseGap, spanGap, type Line } from "../layout/typeset.ts"
import { isDimmed, useHighlight } from "../highlight.ts"
import { SpanView } from "./span.tsx"

export type BoxNode = Node<
  {
    readonly box: Box
    readonly button?: { readonly isPressed: boolean; readonly isTabStop: boolean; readonly connects: boolean }
  },
  "box"
>

export const hasMenu = ({ description, subject, selects }: Box): boolean =>
  description !== undefined && subject === undefined && selects === undefined

interface NodeState {
  /** Whether its id is also a group's, which is then the thing that is outlined. */
  readonly isHeading: boolean
  /** Whether the current step of a lesson names it. */
  readonly isNamed: boolean
  readonly parent: Box | undefined
  readonly selection: string | undefined
  readonly tabStop: string
  readonly isReadOnly: boolean
  /** Whether a wire can be dragged from it. */
  readonly connects: boolean
}

/** The React Flow node for a box. A card contains a button; only one of them is in the tab order. */
export function nodeOf(
  box: Box,
  { isHeading, isNamed, parent, selection, tabStop, isReadOnly, connects }: NodeState,
): BoxNode {
  const { id, rect, subject, description } = box
  const { width, height } = rect
  const isButton = description !== undefined && subject === undefined && !isReadOnly
  const attributes = {
    "aria-roledescription": undefined,
    "aria-describedby": undefined,
    "data-box": subject ?? (isHeading ? undefined : id),
    "data-named": isNamed ? id : undefined,
    "data-testid": subject === "tray" ? "tray" : undefined,
  }
  return {
    id,
    type: "box",
    data: { box, ...(isButton && { button: { isPressed: selection === id, isTabStop: tabStop === id, connects } }) },
    position: { x: rect.x - (parent?.rect.x ?? 0), y: rect.y - (parent?.rect.y ?? 0) },
    ...(parent && { parentId: parent.id }),
    width,
    height,
    measured: { width, height },
    zIndex: subject === undefined ? 2 : 0,
    selected: !isHeading && box.frame !== "pod" && selection === (subject ?? id),
    ...(description !== undefined && !isButton && { ariaRole: "img", ariaLabel: description }),
    domAttributes: attributes,
    // React Flow gives every node the pointer; frames and labels must leave it to the pane.
    style: { pointerEvents: isButton ? "all" : "none" },
  }
}

const frames: Readonly<Record<Frame, string>> = {
  none: "rounded-card",
  card: "diagram-card p-0",
  quiet: "diagram-card p-0 bg-surface",
  group: "diagram-group",
  tray: "rounded-[10px] border border-dashed border-line-strong",
  pill: "diagram-pill",
  port: "rounded-card border border-line-strong bg-raised",
  pod: "rounded-2xl border-2 border-identity",
}

const marks: Readonly<Record<Mark, string>> = {
  identity: "diagram-identity",
  tint: "diagram-tint",
  problem: "diagram-problem",
  cause: "diagram-problem border-l-problem ring-1 ring-problem forced-colors:border-4 forced-colors:border-solid",
  suspect: "border-affected bg-affected/12 ring-1 ring-affected forced-colors:border-3 forced-colors:border-dotted",
  affected: "border-affected ring-[0.5px] ring-affected forced-colors:border-dashed",
  alert: "border-problem bg-problem-fill/60 forced-colors:border-3 forced-colors:border-double",
  dashed: "border-dashed",
  strong: "border-line-strong",
  leader: "border-accent ring-1 ring-accent forced-colors:border-2",
  stale: "border-dashed bg-surface",
}

/** Draws a card or a group. */
export const BoxView = memo(function BoxView({ data: { box, button }, selected }: NodeProps<BoxNode>): ReactNode {
  const { id, frame, colour, object, lead, lines, padding, description, isCentred, disclosure } = box
  const isDecoy = useHighlight((highlight) => isDimmed(highlight, box))
  const isFiltered = useSettings(
    ({ search }) => object !== undefined && !object.name.includes(search.trim().toLowerCase()),
  )
  const isOwnerHovered = useFocus(
    ({ hovered }) => object !== undefined && hovered === object.workload && hovered !== id,
  )
  const isLaneHovered = useFocus(({ hoveredLane }) => hoveredLane === id)
  const classes = [
    "absolute inset-0",
    frames[frame],
    ...(box.marks ?? []).map((mark) => marks[mark]),
    (selected || isLaneHovered) && "outline-2 outline-accent",
    isOwnerHovered && "ring-2 ring-identity",
  ]
  const control = button && (
    // Its clicks and keys bubble to React Flow.
    <button
      type="button"
      aria-label={description}
      aria-pressed={disclosure === "onClick" ? undefined : button.isPressed}
      aria-expanded={disclosure === "onClick" || disclosure === "open" ? disclosure === "open" : undefined}
      title={description}
      tabIndex={button.isTabStop ? 0 : -1}
      data-card={id}
      data-disclosure={disclosure}
      data-testid={`card-${id}`}
      className="absolute inset-0 rounded-card hover:bg-text/4"
    />
  )
  return (
    <div
      className={`group/card size-full ${isFiltered || isDecoy ? "opacity-35" : ""} ${isDecoy ? "grayscale" : ""}`}
      style={{ "--identity": colour } as CSSProperties}
      data-look={object?.look}
    >
      <div className={classes.filter(Boolean).join(" ")} />
      {button?.connects ? (
        <Handle id="drag" type="source" position={Position.Right} className="card-handle">
          {control}
        </Handle>
      ) : (
        control
      )}
      <div
        className="pointer-events-none relative flex size-full items-center whitespace-nowrap"
        style={{ paddingLeft: padding.left, paddingRight: padding.right, gap: phraseGap }}
      >
        {lead && <SpanView span={lead} />}
        <div className="min-w-0 flex-1">
          {lines.map((line, i) => (
            <LineView key={i} line={line} isCentred={isCentred} />
          ))}
        </div>
      </div>
      {hasMenu(box) && button && lines.length > 0 && <MenuButton id={id} frame={frame} />}
      {button && (disclosure === "closed" || disclosure === "open") && (
        <Toggle id={id} isOpen={disclosure === "open"} />
      )}
      <Handle type="source" position={Position.Top} isConnectable={false} className="opacity-0" />
    </div>
  )
})

const alignments = { end: "ml-auto", fill: "grow not-first:ml-1" } as const

function LineView({ line, isCentred }: { readonly line: Line; readonly isCentred: boolean | undefined }): ReactNode {
  const { height, indent, phrases } = line
  return (
    <div
      className={`flex items-center ${isCentred ? "justify-center" : ""}`}
      style={{ height, lineHeight: `${height}px`, paddingLeft: indent, gap: phraseGap }}
    >
      {phrases.map(({ spans, align, testId }, i) => (
        <span
          key={i}
          className={`flex min-w-0 items-center ${align ? alignments[align] : ""}`}
          style={{ gap: spanGap }}
          data-testid={testId}
        >
          {spans.map((span, j) => (
            <SpanView key={j} span={span} />
          ))}
        </span>
      ))}
    </div>
  )
}

const shortcut = "absolute flex w-6 cursor-pointer items-center justify-center text-muted hover:text-text"
/** A heading has room for its buttons. */
const inHeading = `${shortcut} top-px h-6 max-h-[calc(100%-2px)] rounded-card hover:bg-hover`
/** A card has none, so its buttons are tabs on its upper border. They take clicks in a larger area. */
const onBorder = `${shortcut} -top-1.5 h-[11px] rounded-full border border-line-strong bg-raised opacity-0 group-hover/card:opacity-100 before:absolute before:-inset-x-px before:-top-px before:h-6`

/** A shortcut for the pointer. The card's menu has the same. */
function Toggle({ id, isOpen }: { readonly id: string; readonly isOpen: boolean }): ReactNode {
  const t = useText()
  const Icon = isOpen ? Minimize2 : Maximize2
  return (
    <span
      aria-hidden="true"
      data-testid={`toggle-${id}`}
      data-no-export
      title={t(isOpen ? "views>card>close" : "views>card>open")}
      className={isOpen ? `${inHeading} right-6` : `${onBorder} right-8 [@media(hover:none)]:hidden`}
      onClick={(event) => {
        event.stopPropagation()
        setCardOpen(id, !isOpen)
      }}
    >
      <Icon size={isOpen ? 13 : 9} />
    </span>
  )
}

/** A shortcut for the pointer. The keyboard opens the same menu with M. */
function MenuButton({ id, frame }: Pick<Box, "id" | "frame">): ReactNode {
  const t = useText()
  return (
    <span
      aria-hidden="true"
      data-testid={`menu-${id}`}
      data-no-export
      title={t("diagram>menuOf", { name: id.slice(id.lastIndexOf("/") + 1) })}
      className={frame === "none" ? `${inHeading} right-px` : `${onBorder} right-1.5`}
      onClick={(event) => {
        event.stopPropagation()
        openMenu(id, event.clientX, event.clientY)
      }}
    >
      <Ellipsis size={16} className="shrink-0" />
    </span>
  )
}

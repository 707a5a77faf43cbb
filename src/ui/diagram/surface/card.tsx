import { Ellipsis, TriangleAlert } from "lucide-react"
import { use, type CSSProperties, type MouseEvent, type ReactNode } from "react"
import type { Look } from "../../../protocol/diagram.ts"
import { setSelection, useSettings } from "../../state/settings.ts"
import { useText } from "../../text.ts"
import { statusIcon } from "../../widgets/status-icon.tsx"
import { focus, openMenu, useFocus } from "../focus.ts"
import { OtherBranchContext } from "./scene.ts"

interface CardProps {
  /** Names the box for wires, spotlights and the keyboard. */
  readonly id: string
  /** What a click selects, if not `id`. Such a card has no menu. */
  readonly selects?: string | undefined
  /** The accessible name: everything the card shows. */
  readonly description: string
  readonly colour?: string | undefined
  /** The card is the heading of a group, and the group is the box. */
  readonly heading?: boolean
  readonly className?: string
  readonly children: ReactNode
}

/** A box that can be focused and selected, with a menu of actions. */
export function Card({ id, selects, description, colour, heading = false, className = "", children }: CardProps) {
  const t = useText()
  const isReadOnly = use(OtherBranchContext)
  const isSelected = useSettings(({ selection }) => selection === id)
  const isTabStop = useFocus(({ stop }) => stop === id)
  const hasMenu = !isReadOnly && selects === undefined
  const showMenu = (event: MouseEvent): void => {
    event.preventDefault()
    openMenu(id, event.clientX, event.clientY)
  }
  return (
    <div
      data-box={heading ? undefined : id}
      className={`group/card pointer-events-none relative min-w-0 ${isSelected && !heading ? "outline-2 outline-accent" : ""} ${className}`}
      style={colour ? ({ "--identity": colour } as CSSProperties) : undefined}
    >
      {!isReadOnly && (
        <button
          type="button"
          data-stop={id}
          data-has-menu={hasMenu || undefined}
          data-testid={`stop-${id}`}
          aria-label={description}
          aria-pressed={isSelected}
          title={description}
          tabIndex={isTabStop ? 0 : -1}
          className="pointer-events-auto absolute -inset-px scroll-m-4 rounded-card hover:bg-text/4"
          onClick={() => setSelection(selects ?? id)}
          onContextMenu={hasMenu ? showMenu : undefined}
          onFocus={() => focus.setState({ stop: id })}
          onPointerEnter={() => focus.setState({ hovered: id })}
          onPointerLeave={() => focus.setState({ hovered: undefined })}
        />
      )}
      {children}
      {hasMenu && (
        <button
          type="button"
          tabIndex={-1}
          data-testid={`menu-${id}`}
          data-no-export
          aria-label={t("diagram>menuOf", { name: id.slice(id.lastIndexOf("/") + 1) })}
          aria-haspopup="menu"
          className={`pointer-events-auto absolute top-0 right-0 inline-flex h-6 max-h-full w-6 items-center justify-center rounded-card text-muted hover:bg-hover hover:text-text ${heading ? "" : "bg-raised opacity-0 group-hover/card:opacity-100"}`}
          onClick={showMenu}
        >
          <Ellipsis size={16} aria-hidden="true" />
        </button>
      )}
    </div>
  )
}

/** A status as a shape, a colour and words. */
export function Status({
  look,
  className = "",
  children,
}: {
  readonly look: Look | "none"
  readonly className?: string
  readonly children?: ReactNode
}) {
  return (
    <span
      className={`flex min-w-0 items-center gap-1 text-small tight:text-tiny ${look === "failed" ? "font-medium text-problem" : "text-muted"} ${className}`}
    >
      {statusIcon(look, 12)}
      {children}
    </span>
  )
}

/** The reason why something is broken. No density hides it. */
export function Problem({ className = "", children }: { readonly className?: string; readonly children: ReactNode }) {
  if (!children) return null
  return (
    <p
      className={`flex gap-1 text-small font-medium text-problem tight:text-tiny ${className}`}
      data-testid="diagram-problem"
    >
      <TriangleAlert size={12} aria-hidden="true" className="mt-0.5 shrink-0 tight:mt-px" />
      <span className="line-clamp-4 min-w-0 wrap-anywhere">{children}</span>
    </p>
  )
}

/** A secondary line of a card. */
export function Detail({ className = "", children }: { readonly className?: string; readonly children: ReactNode }) {
  return children ? (
    <p className={`text-small wrap-anywhere text-muted tight:text-tiny ${className}`}>
      {typeof children === "string" ? <Term>{children}</Term> : children}
    </p>
  ) : null
}

/** Before a capitalized word, and after the punctuation of a host name, path or selector. */
const wordBoundary = /(?<=[a-z:])(?=[A-Z][a-z])|(?<=\w[./=,])(?=[a-z])/

/** Lets a term such as CrashLoopBackOff or shop.example.com wrap between its words. */
export function Term({ children }: { readonly children: string }) {
  return children.split(wordBoundary).flatMap((word, i) => (i === 0 ? [word] : [<wbr key={i} />, word]))
}

import { ChevronLeft, ChevronRight, CircleX, ListOrdered } from "lucide-react"
import { useState, type KeyboardEvent, type ReactNode } from "react"
import type { RequestPath } from "../../../worker/protocol/request-path.ts"
import { useText } from "../../widgets/text.ts"
import { IconButton } from "../../widgets/icon-button.tsx"
import { Drawing } from "./drawing.tsx"
import { HopDetail, HopList } from "./hop-detail.tsx"
import { openingHop, sectionsOf } from "./sections.ts"
import { usePathFocus } from "./use-path-focus.ts"

/** One request: its machines, the current hop, and the controls to step through it. `children` is its heading. */
export function HopsView({ path, children }: { readonly path: RequestPath; readonly children: ReactNode }): ReactNode {
  const t = useText()
  const [chosen, choose] = useState<number>()
  const [showsList, setShowsList] = useState(false)
  const root = usePathFocus()
  const last = path.hops.length - 1
  const index = Math.min(chosen ?? openingHop(path), last)
  const go = (to: number): void => choose(Math.max(0, Math.min(last, to)))
  const onKeyDown = (event: KeyboardEvent): void => {
    const to = { ArrowLeft: index - 1, ArrowRight: index + 1, Home: 0, End: last }[event.key]
    if (to === undefined || event.altKey || event.ctrlKey || event.metaKey) return
    event.preventDefault()
    go(to)
  }
  return (
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- the keys work on every control inside
    <div
      ref={root}
      tabIndex={-1}
      className="@container absolute inset-0 flex flex-col outline-none"
      data-testid="request-path"
      onKeyDown={onKeyDown}
    >
      <div className="flex shrink-0 items-center gap-x-2 border-b border-line px-1 text-small @max-[640px]:flex-wrap">
        {children}
        <Sections path={path} index={index} onChoose={go} />
      </div>
      <div className="flex min-h-0 flex-1 @max-[520px]:flex-col">
        <div className="relative min-w-0 flex-1">
          {showsList ? (
            <HopList path={path} index={index} onChoose={go} />
          ) : (
            <Drawing path={path} index={index} onChoose={go} />
          )}
        </div>
        <div className="flex w-[clamp(15rem,38%,25rem)] shrink-0 flex-col border-l border-line bg-surface @max-[520px]:h-[55%] @max-[520px]:border-t @max-[520px]:w-full @max-[520px]:border-l-0">
          <div className="flex shrink-0 items-center px-1 text-small text-muted">
            <IconButton
              icon={ChevronLeft}
              label={t("requestPath>previous")}
              press="ArrowLeft"
              aria-disabled={index === 0}
              className="!size-7 aria-disabled:opacity-40"
              onClick={() => go(index - 1)}
            />
            <span className="min-w-24 text-center tabular-nums">
              {t("requestPath>position", { number: index + 1, total: last + 1 })}
            </span>
            <IconButton
              icon={ChevronRight}
              label={t("requestPath>next")}
              press="ArrowRight"
              aria-disabled={index === last}
              className="!size-7 aria-disabled:opacity-40"
              onClick={() => go(index + 1)}
            />
            <IconButton
              icon={ListOrdered}
              label={t("requestPath>showHops")}
              aria-pressed={showsList}
              className="ml-auto !size-7 aria-pressed:text-accent"
              onClick={() => setShowsList(!showsList)}
            />
          </div>
          <div
            aria-live="polite"
            aria-atomic
            // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- long rules scroll by keyboard
            tabIndex={0}
            className="min-h-0 flex-1 overflow-y-auto px-3 pb-2 outline-offset-[-2px]"
            data-testid="path-hop"
          >
            <HopDetail path={path} index={index} />
          </div>
        </div>
      </div>
    </div>
  )
}

interface SectionsProps {
  readonly path: RequestPath
  readonly index: number
  readonly onChoose: (index: number) => void
}

/** Scrolls only the row, since `scrollIntoView` would also scroll the page around an embed. */
function revealInRow(button: HTMLElement | null): void {
  const row = button?.parentElement
  if (button && row) row.scrollLeft = button.offsetLeft - (row.clientWidth - button.offsetWidth) / 2
}

function Sections({ path, index, onChoose }: SectionsProps): ReactNode {
  const t = useText()
  return (
    <nav
      aria-label={t("requestPath>sections")}
      className="relative ml-auto flex min-w-0 overflow-x-auto [scrollbar-width:none]"
    >
      {sectionsOf(path).map(({ first, last, connection, isReply, failed }) => {
        const isCurrent = first <= index && index <= last
        return (
          <button
            key={first}
            ref={isCurrent ? revealInRow : undefined}
            type="button"
            title={connection.title}
            aria-current={isCurrent && "step"}
            className={`diagram-button outline-offset-[-2px] ${isCurrent ? "!bg-hover font-medium !text-text" : ""}`}
            onClick={() => onChoose(first)}
          >
            {failed && <CircleX size={12} aria-hidden="true" className="text-failed" />}
            {t(`requestPath>section>${connection.kind}>${isReply ? "back" : "out"}`, { server: connection.server })}
          </button>
        )
      })}
    </nav>
  )
}

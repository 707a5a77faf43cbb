import { ArrowDown } from "lucide-react"
import { useRef, type ReactNode } from "react"
import { scrollForReader } from "../../platform/scroll.ts"
import { useText } from "../../widgets/text.ts"
import { useOverflow } from "../../widgets/use-overflow.ts"

/** The one scroll area of a lesson. It says so while some of its text is out of view. */
export function ReadingArea({ children }: { readonly children: ReactNode }): ReactNode {
  const t = useText()
  const area = useRef<HTMLDivElement>(null)
  const { before, after } = useOverflow(area, "y")
  const edge = useRef<HTMLDivElement>(null)
  const readOn = (): void => {
    const shownPixels = edge.current?.offsetTop ?? 0
    if (area.current) scrollForReader(area.current, Math.max(shownPixels - 60, shownPixels * 0.6))
  }
  return (
    <div className="reading-area relative flex min-h-0 flex-col" data-has-more={after || undefined}>
      <div
        ref={area}
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable
        tabIndex={before || after ? 0 : undefined}
        className="relative scroll-pb-12 overflow-y-auto -outline-offset-2 [scrollbar-width:thin] motion-safe:scroll-smooth"
        data-scroller={before ? "scrolled" : ""}
      >
        {children}
      </div>
      {after && (
        <div
          ref={edge}
          className="absolute inset-x-0 bottom-[var(--pinned-height,0px)] flex h-px items-start justify-end bg-line pr-(--gutter)"
        >
          <button
            type="button"
            // The arrow keys scroll the text itself.
            tabIndex={-1}
            className="flex h-6 items-center gap-1 rounded-b-lg border border-line bg-raised px-2.5 text-small font-medium text-accent hover:bg-hover"
            onClick={readOn}
            data-testid="read-on"
          >
            <ArrowDown size={13} aria-hidden="true" />
            {t("lesson>readOn")}
          </button>
        </div>
      )}
    </div>
  )
}

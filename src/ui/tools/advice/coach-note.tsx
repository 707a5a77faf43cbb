import { Lightbulb, X } from "lucide-react"
import type { ReactNode } from "react"
import { useStore } from "zustand"
import type { Text } from "../../../messages/format.ts"
import type { Fix } from "../../../worker/protocol/coach.ts"
import { TextWithCode } from "../../widgets/text-with-code.tsx"
import { useSettings } from "../../view-state/settings.ts"
import { useText } from "../../widgets/text.ts"
import { IconButton } from "../../widgets/icon-button.tsx"
import { forget, recordHelp } from "../coach/ask.ts"
import { coachStore, type Note } from "../coach/store.ts"
import { isGuided } from "../../view-state/panes.ts"
import { scrollIntoView } from "../../platform/scroll.ts"

/** The coach's advice. `place` is a terminal tab's id, "editor", or "task", where a practice task shows all of it. */
export function CoachNote({ place }: { readonly place: string }) {
  const t = useText()
  const isOn = useSettings(({ coach }) => coach)
  const note = useStore(coachStore, (state) => state.note)
  const isOwn = note?.place === place || (note?.place === undefined && place !== "editor")
  const isHere = useSettings(isGuided) ? place === "task" : isOwn && place !== "task"
  return (
    <div aria-live="polite" className="shrink-0 empty:sr-only">
      {isOn && note && isHere && (
        <div
          className={`flex items-start gap-2 border-line bg-canvas py-1.5 pr-1 pl-3 text-body ${place === "task" ? "rounded-lg border" : "border-t"}`}
          data-testid="coach"
          key={note.text}
          ref={place === "task" ? scrollIntoView : undefined}
        >
          <Lightbulb size={14} aria-hidden="true" className="mt-1 shrink-0 text-accent" />
          <span className="sr-only">{t("coach>title")}:</span>
          <div className="flex min-h-6 min-w-0 flex-1 flex-wrap items-center gap-x-2 gap-y-1">
            <p className="min-w-0 break-words" data-testid="coach-text">
              <TextWithCode text={note.text} />
            </p>
            <CoachFixes note={note} />
          </div>
          <IconButton icon={X} label={t("coach>dismiss")} className="!size-6 shrink-0" onClick={forget} />
        </div>
      )}
    </div>
  )
}

export const CoachFixes = ({ note }: { readonly note: Note }): ReactNode =>
  note.fixes.map((fix, i) => <FixButton key={i} fix={fix} here={note.host} />)

function FixButton({ fix, here }: { readonly fix: Fix; readonly here: string | undefined }) {
  const t = useText()
  const apply = async (): Promise<void> => {
    const { applyFix } = await import("./coach-fixes.ts")
    forget()
    if (fix.type === "insert" || fix.type === "edit") recordHelp()
    applyFix(fix)
  }
  return (
    <button
      type="button"
      className="inline-flex max-w-full items-baseline gap-1.5 rounded border border-line-strong px-1.5 text-body hover:bg-hover"
      title={fix.type === "insert" ? fix.line : undefined}
      onClick={() => void apply()}
      data-testid={`coach-${fix.type}`}
    >
      <span className="shrink-0 font-medium">{labelOf(t, fix, here)}</span>
      {fix.type === "insert" && (
        <code translate="no" className="max-w-96 truncate text-tiny text-muted">
          {fix.line}
        </code>
      )}
    </button>
  )
}

function labelOf(t: Text, fix: Fix, here: string | undefined): string {
  if (fix.type === "insert" && fix.host !== here) return t("coach>insertOn", { host: fix.host ?? t("terminal>laptop") })
  return t(`coach>fix>${fix.type}`, fix.type === "show-line" ? { line: fix.line } : undefined)
}

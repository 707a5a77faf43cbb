import { Undo2 } from "lucide-react"
import { useEffect, useRef, useState } from "react"
import type { EventLogLine } from "../../../worker/protocol/protocol.ts"
import { useWorld, world } from "../../cluster/engine/world.ts"
import { lineText } from "../../../messages/format.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { isLive } from "../../platform/is-live.ts"
import { useText } from "../../widgets/text.ts"
import { newUndoable, undo } from "../../tools/actions/undo.ts"
import { useSettings } from "../../view-state/settings.ts"
import { isCalm } from "../../view-state/panes.ts"

const shownMillis = 12_000

/**
 * Shows the last undoable action with an Undo button. A command that has its own toast offers Undo there instead,
 * through `UndoCommand`.
 */
export function UndoToast() {
  const line = useRecentUndoable()
  // Of the commands ("terminal/line"), only `kubectl apply` gets this toast. In an embed no command gets it, because
  // the command may come from the host page's author rather than the reader. A lesson restarts a step instead.
  if (useSettings(isCalm) || !line || (line.say === "terminal/line" && (isEmbedded || !isApply(line)))) return null
  return (
    <output
      className="floating appear pointer-events-auto flex max-w-full items-center gap-2 py-px pr-1 pl-3"
      data-testid="undo-toast"
    >
      <span className="min-w-0 truncate" title={lineText(line)}>
        {lineText(line)}
      </span>
      <UndoButton line={line} />
    </output>
  )
}

/**
 * Whether a log line reports a `kubectl apply`. Such a command has no toast of its own in which to offer Undo, because
 * the editor shows Apply results.
 */
const isApply = ({ about }: EventLogLine): boolean => String(about["line"]).startsWith("kubectl apply")

/** The Undo button for the last command, next to its output. */
export function UndoCommand({ command }: { readonly command: string }) {
  const line = useRecentUndoable()
  return line?.about["line"] === command ? <UndoButton line={line} /> : null
}

function UndoButton({ line }: { readonly line: EventLogLine }) {
  const t = useText()
  return (
    <button
      type="button"
      title={t("undo>hint")}
      className="inline-flex shrink-0 items-center gap-1.5 rounded px-2 py-[3px] font-medium text-accent hover:bg-hover"
      onClick={() => undo(t, line)}
      data-testid="undo"
    >
      <Undo2 size={14} aria-hidden="true" />
      {t("undo>do")}
    </button>
  )
}

/** The last undoable action, for a while after the user performed it. */
function useRecentUndoable(): EventLogLine | undefined {
  const lines = useWorld((state) => state.lines)
  const history = useWorld(({ now, end }) => now < end)
  const previousLines = useRef(world.getState().lines)
  const [fresh, setFresh] = useState<EventLogLine>()
  useEffect(() => {
    const before = previousLines.current.at(-1)
    previousLines.current = lines
    const place = before ? lines.lastIndexOf(before) : -1
    // If the last line seen is gone, the event log was replaced with that of another branch of the history, so there is
    // no new action.
    if (before && place < 0) return setFresh(undefined)
    const done = newUndoable(lines.slice(place + 1), world.getState())
    if (done) setFresh(done)
  }, [lines])
  useEffect(() => {
    if (!fresh) return undefined
    const timer = setTimeout(() => setFresh(undefined), shownMillis)
    return () => clearTimeout(timer)
  }, [fresh])
  return history || isLive ? undefined : fresh
}

import { Check } from "lucide-react"
import { useEffect, useState } from "react"
import { useCommands, type LoggedCommand } from "../../cluster/engine/command-log.ts"
import { useCompact } from "../../platform/use-compact.ts"
import { useText } from "../../widgets/text.ts"
import { UndoCommand } from "../../stage/timeline/undo-toast.tsx"
import { openCommands } from "../../cluster/engine/terminal-tabs.ts"
import { isGuided } from "../../view-state/panes.ts"
import { useSettings } from "../../view-state/settings.ts"
import { DismissButton } from "../../widgets/dismiss-button.tsx"

const shownMillis = 6_000

/**
 * Briefly shows the last command that a button or menu ran, and its output. A failure stays until dismissed. The editor
 * shows its own Apply results.
 */
export function CommandToast() {
  const t = useText()
  const compact = useCompact()
  const isLesson = useSettings(isGuided)
  const last = useCommands().findLast(({ hasToast }) => hasToast)
  // A change of layout mounts the toast again, which must not bring back an old command.
  const [dismissedId, setDismissedId] = useState(last?.finished ? last.id : 0)
  const id = last?.id ?? 0
  const failed = last?.finished !== undefined && last.finished.exit !== 0
  const ended = last?.finished !== undefined
  useEffect(() => {
    if (!ended || failed) return undefined
    const timer = setTimeout(() => setDismissedId(id), shownMillis)
    return () => clearTimeout(timer)
  }, [id, ended, failed])
  // In the compact layout, show the toast only after the command ends. Before that, it would cover the diagram, which
  // is showing the command's effects. A lesson reports a success itself.
  if (!last || dismissedId === id || (compact && !(isLesson ? failed : ended))) return null
  return (
    <output
      className={`floating appear pointer-events-auto flex max-w-full items-center gap-2 py-0.5 pr-1 pl-3 ${failed ? "" : "sm:max-w-[min(100%,560px)]"}`}
      data-testid="command-toast"
      data-exit={last.finished?.exit}
    >
      <button
        type="button"
        title={t("commands>show")}
        className={`min-w-0 text-left ${failed ? "py-1" : "flex items-center gap-2"}`}
        onClick={() => openCommands()}
      >
        <code translate="no" className={`block truncate ${failed ? "text-muted" : ""}`}>
          $ {last.line}
        </code>
        <CommandOutput command={last} />
      </button>
      <UndoCommand command={last.line} />
      <DismissButton label={t("commands>away")} onClick={() => setDismissedId(id)} />
    </output>
  )
}

function CommandOutput({ command: { finished } }: { readonly command: LoggedCommand }) {
  const t = useText()
  if (!finished) return <span className="shrink-0 text-muted">{t("commands>running")}</span>
  const text = `${finished.stderr}${finished.stdout}`.trim()
  if (finished.exit !== 0)
    return <span className="block max-h-24 overflow-hidden break-words whitespace-pre-wrap text-failed">{text}</span>
  return (
    <span title={text}>
      <Check size={14} aria-hidden="true" className="text-ready" />
      <span className="sr-only">{text}</span>
    </span>
  )
}

import { useLayoutEffect, useRef } from "react"
import { useCommands, type LoggedCommand } from "../../cluster/engine/command-log.ts"
import { pageActions } from "../../tools/actions/page-actions.ts"
import { PageOffer } from "../../tools/actions/page-button.tsx"
import { useText } from "../../widgets/text.ts"

/** A read-only log of the kubectl commands that ran on the user's simulated laptop, with their output. */
export function Commands() {
  const t = useText()
  const commands = useCommands()
  const box = useRef<HTMLElement>(null)
  useLayoutEffect(() => {
    if (box.current) box.current.scrollTop = box.current.scrollHeight
  }, [commands])
  if (commands.length === 0) {
    return (
      <div className="max-w-[80ch] p-3 text-muted">
        <p>{t("commands>empty")}</p>
        <PageOffer action={pageActions.palette} />
      </div>
    )
  }
  return (
    <section
      ref={box}
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable
      tabIndex={0}
      aria-label={t("commands>log")}
      className="h-full overflow-y-auto px-3 py-2 outline-offset-[-2px]"
      data-testid="commands"
    >
      <ol className="grid gap-2">
        {commands.map((command) => (
          <Command key={command.id} command={command} />
        ))}
      </ol>
    </section>
  )
}

function Command({ command: { line, stdinLines, finished } }: { readonly command: LoggedCommand }) {
  const t = useText()
  return (
    <li translate="no" className="font-mono text-small leading-[17px]" data-exit={finished?.exit}>
      <div>
        <span className="text-accent">$ </span>
        <span className="font-medium break-all">{line}</span>
        {stdinLines > 0 && (
          <span className="ml-2 text-tiny text-muted">{t("commands>stdin", { count: stdinLines })}</span>
        )}
        {!finished && <span className="ml-2 text-tiny text-muted">{t("commands>running")}</span>}
      </div>
      {finished && (
        <pre translate="no" className="break-words whitespace-pre-wrap">
          {finished.stdout}
          {finished.stderr !== "" && <span className="text-failed">{finished.stderr}</span>}
        </pre>
      )}
    </li>
  )
}

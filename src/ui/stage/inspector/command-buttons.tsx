import { useState } from "react"
import { openActions } from "../../tools/actions/open-page.ts"
import type { Commandable } from "../../cluster/engine/object-commands.ts"
import type { Action } from "../../widgets/action.ts"
import { commandActions } from "../../tools/actions/object-actions.ts"
import { useText } from "../../widgets/text.ts"
import { Button } from "../../widgets/button.tsx"

/**
 * An object's actions as buttons. The hovered or focused one shows its kubectl command, and a destructive one asks for
 * confirmation.
 */
export function CommandButtons({ object }: { readonly object: Commandable }) {
  const t = useText()
  const [shown, setShown] = useState<string>()
  const [confirming, setConfirming] = useState<Action>()
  const line = confirming?.line ?? shown
  return (
    <fieldset className="mt-2 min-w-0" aria-label={t("command>title")}>
      {confirming ? (
        <Question
          name={object.name}
          onKeep={() => setConfirming(undefined)}
          onDelete={() => {
            confirming.run()
            setConfirming(undefined)
          }}
        />
      ) : (
        <div className="flex flex-wrap gap-1.5 compact:flex-nowrap compact:overflow-x-auto">
          {[...openActions(t, object), ...commandActions(t, object)].map((action) => (
            <Button
              key={action.id}

              data-testid={action.id}
              title={action.line ?? action.hint}
              variant="secondary"
              className="shrink-0"
              onClick={() => (action.destructive ? setConfirming(action) : action.run())}
              onPointerEnter={() => setShown(action.line)}
              onPointerLeave={() => setShown(undefined)}
              onFocus={() => setShown(action.line)}
              onBlur={() => setShown(undefined)}
            >
              <action.icon size={13} strokeWidth={1.75} aria-hidden="true" className="text-muted" />
              {action.name}
            </Button>
          ))}
        </div>
      )}
      <p
        translate="no"
        className="mt-1 h-4 truncate font-mono text-tiny leading-4 text-muted compact:hidden"
        data-testid="command-line"
      >
        {line && `$ ${line}`}
      </p>
    </fieldset>
  )
}

function Question({
  name,
  onKeep,
  onDelete,
}: {
  readonly name: string
  readonly onKeep: () => void
  readonly onDelete: () => void
}) {
  const t = useText()
  return (
    <div className="flex flex-wrap items-center gap-1.5">
      <span className="mr-1 min-w-0 text-small break-words">{t("command>sure", { name })}</span>
      <button
        type="button"
        // oxlint-disable-next-line jsx-a11y/no-autofocus -- it replaces the button that had focus
        autoFocus
        className="rounded-card bg-failed px-2 py-1 text-small font-medium text-canvas hover:brightness-110"
        onClick={onDelete}
        data-testid="sure"
      >
        {t("command>delete")}
      </button>
      <Button variant="secondary" onClick={onKeep}>
        {t("command>keep")}
      </Button>
    </div>
  )
}

import { useShallow } from "zustand/react/shallow"
import { runLine } from "../../cluster/engine/command-log.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { setSelection } from "../../view-state/settings.ts"
import { useText } from "../../widgets/text.ts"
import { useDelayedFlag } from "../../platform/use-delayed-flag.ts"
import { StatusShape, statusMessage } from "../../widgets/shape.tsx"

/**
 * A newly opened cluster reports its machines over several updates, so wait this long before treating one as missing.
 */
const delayMillis = 1_000
const shownMax = 3

/** The names of Nodes whose machine has been removed. */
function useOrphanedNodes(): readonly string[] {
  const names = useWorld(
    useShallow(({ hosts, nodes }) =>
      hosts.size === 0 ? [] : [...nodes.values()].filter(({ host }) => !hosts.has(host)).map(({ name }) => name),
    ),
  )
  return useDelayedFlag(names.length > 0, delayMillis) ? names : []
}

/** A notice above the diagram that lists Nodes whose machine was removed, and how to delete them. */
export function OrphanedNodes() {
  const t = useText()
  const names = useOrphanedNodes()
  if (names.length === 0) return null
  return (
    <section
      aria-label={t("topology>left>title")}
      className="appear max-h-[40%] shrink-0 overflow-y-auto border-b border-line bg-surface px-2 py-1"
      data-testid="left-nodes"
    >
      <ul className="grid gap-2">
        {names.slice(0, shownMax).map((name) => (
          <li key={name}>
            <OrphanedNode name={name} />
          </li>
        ))}
      </ul>
      {names.length > shownMax && (
        <p className="mt-1.5 text-small text-muted">{t("topology>left>more", { count: names.length - shownMax })}</p>
      )}
    </section>
  )
}

/** A Node whose machine was removed: its reported status, and the command that deletes it. */
export function OrphanedNode({ name }: { readonly name: string }) {
  const t = useText()
  const status = useWorld(({ nodes }) => nodes.get(name)?.status)
  const pods = useWorld(({ podsOn }) => podsOn.get(name)?.size ?? 0)
  if (!status) return null
  const line = `kubectl delete node ${name}`
  return (
    <div className="flex flex-wrap items-center gap-x-3 gap-y-1 text-small">
      <button
        type="button"
        className="flex items-start gap-2 rounded text-left hover:bg-hover"
        onClick={() => setSelection(name)}
      >
        <span className="mt-0.5">
          <StatusShape status={status} size={12} />
        </span>
        <span>
          {t("topology>left>node", { name, status: t(statusMessage(status)) })}{" "}
          {pods > 0 && t("topology>left>pods", { count: pods })}
        </span>
      </button>
      <button
        type="button"
        title={t("topology>left>run")}
        className="w-fit rounded-card border border-line px-2 py-0.5 font-mono text-tiny hover:bg-hover"
        data-testid={`delete-${name}`}
        onClick={() => void runLine(line)}
      >
        {line}
      </button>
    </div>
  )
}

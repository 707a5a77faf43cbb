import { useMemo, useState, type KeyboardEvent } from "react"
import { applyFirstExample } from "../editor/load-example.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useText } from "../../widgets/text.ts"
import { SearchField } from "../../widgets/search-field.tsx"
import { useSettings, searchFor } from "../../view-state/settings.ts"
import { Press } from "../../widgets/strip.tsx"
import { KindGroup } from "./kind-group.tsx"
import { NamespaceFilter } from "./namespace-filter.tsx"
import { groupsOf, hasWorkloads } from "./tree.ts"
import { Button } from "../../widgets/button.tsx"

/** Lists the objects in the visible namespaces by kind, each with the objects that it owns. */
export function Explorer() {
  const t = useText()
  const search = useSettings((state) => state.search)
  const hiddenNamespaces = useSettings((state) => state.hiddenNamespaces)
  const pods = useWorld((state) => state.pods)
  const resources = useWorld((state) => state.resources)
  const ownedBy = useWorld((state) => state.ownedBy)
  const ofPlural = useWorld((state) => state.ofPlural)
  const keyOf = useWorld((state) => state.keyOf)
  // A lesson or scenario has its own workloads, which it may be hiding.
  const isGuided = useWorld(({ scenarioRun }) => scenarioRun !== undefined)
  const groups = useMemo(
    () => groupsOf({ pods, resources, ownedBy, ofPlural, keyOf }, { hiddenNamespaces, search }),
    [pods, resources, ownedBy, ofPlural, keyOf, hiddenNamespaces, search],
  )
  const working = hasWorkloads({ pods, resources, ownedBy, ofPlural, keyOf }, hiddenNamespaces)
  return (
    <div className="flex h-full flex-col" data-testid="explorer">
      <div className="flex h-10 shrink-0 items-center gap-1.5 border-b border-line px-2 compact:h-8">
        <SearchField className="flex-1" testId="search" />
        <NamespaceFilter />
      </div>
      <div
        className="min-h-0 flex-1 overflow-y-auto pb-4"
        data-testid="objects"
        onKeyDown={moveByArrows}
        role="presentation"
      >
        {!working && !isGuided && search === "" && <FirstStep />}
        {groups.length === 0 && (
          <p className="p-4 text-muted">
            {t("explorer>noMatch")} <Press text={t("explorer>clear")} press={() => searchFor("")} />
          </p>
        )}
        {groups.map(({ kind, roots }) => (
          <KindGroup key={kind} kind={kind} roots={roots} searching={search !== ""} />
        ))}
      </div>
    </div>
  )
}

/** Suggests a first command, and runs it on request. */
function FirstStep() {
  const t = useText()
  const [doing, setDoing] = useState(false)
  const start = async (): Promise<void> => {
    setDoing(true)
    await applyFirstExample()
    setDoing(false)
  }
  return (
    <div className="m-3 rounded-card border border-line bg-canvas p-3" data-testid="first-step">
      <p className="font-medium">{t("explorer>empty")}</p>
      <p className="mt-0.5 text-muted">{t("explorer>emptyHint")}</p>
      <code translate="no" className="mt-2 block text-muted">
        $ {t("explorer>emptyCommand")}
      </code>
      <Button disabled={doing} variant="primary" className="mt-2.5" onClick={() => void start()}>
        {t("explorer>emptyDo")}
      </Button>
    </div>
  )
}

/** Moves focus between rows with the up and down arrow keys. */
function moveByArrows(event: KeyboardEvent<HTMLElement>): void {
  const by = { ArrowDown: 1, ArrowUp: -1 }[event.key]
  if (by === undefined || !(event.target instanceof HTMLElement)) return
  const rows = [...event.currentTarget.querySelectorAll<HTMLElement>("[data-row]")]
  const at = rows.indexOf(event.target)
  if (at < 0) return
  rows[at + by]?.focus()
  event.preventDefault()
}

import { useWorld } from "../../cluster/engine/world.ts"
import { useShowsOnlyListed } from "../../cluster/engine/policy.ts"
import { useText } from "../../widgets/text.ts"
import { subjectOf } from "../../view-state/selection.ts"
import { askObject, keyToAsk } from "../../tools/actions/ask-why.ts"
import { WhyButton } from "../../tools/why/why-button.tsx"
import { WhyPanel } from "../../tools/why/why-panel.tsx"
import { setSelection, useSettings } from "../../view-state/settings.ts"
import { OrphanedNode } from "../machines/orphaned-nodes.tsx"
import { MachineDetails } from "./machine-details.tsx"
import { ObjectDetails } from "./object-details.tsx"
import { ProcessDetails } from "./process-details.tsx"
import { Term } from "../../tools/glossary/term.tsx"
import { SeenDetails } from "./seen-details.tsx"
import { Button } from "../../widgets/button.tsx"

/** The inspector for the current selection. */
export function Panel() {
  const selection = useSettings((state) => state.selection)
  const requested = useSettings((state) => state.whyQuestion)
  const hosts = useWorld((state) => state.hosts)
  const showsOnlyListed = useShowsOnlyListed()
  const subject = selection === undefined ? undefined : subjectOf(selection, hosts)
  if (requested) return <WhyPanel asked={requested} />
  if (!subject) return <EmptyState />
  if (subject.type === "object" && showsOnlyListed) return <SeenDetails id={subject.key} />
  if (subject.type === "object") return <ObjectDetails key={subject.key} id={subject.key} />
  return <HostDetails hostName={subject.host} processName={subject.type === "process" ? subject.process : undefined} />
}

function HostDetails({
  hostName,
  processName,
}: {
  readonly hostName: string
  readonly processName: string | undefined
}) {
  const t = useText()
  const host = useWorld(({ hosts }) => hosts.get(hostName))
  const left = useWorld(({ nodes }) => nodes.has(hostName))
  const key = keyToAsk(processName === undefined ? hostName : `${hostName}/${processName}`)
  const process = host?.processes.find(({ name }) => name === processName)
  if (!host && left && processName === undefined) return <OrphanedNodeDetails name={hostName} />
  if (!host || (processName !== undefined && !process)) return <EmptyState />
  return (
    <section
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable
      tabIndex={0}
      aria-label={t("panel>title")}
      className="h-full overflow-y-auto px-4 pt-3 pb-6 outline-offset-[-2px] compact:px-3"
      data-testid="details"
    >
      <div className="mb-1 flex items-baseline justify-between gap-2">
        <h2 translate="no" className="text-[15px] leading-6 font-semibold">
          {processName === undefined ? hostName : <Term name={processName}>{processName}</Term>}
        </h2>
        {key !== undefined && (
          <WhyButton of={t("why>ask>object", { name: processName ?? hostName })} onAsk={() => askObject(key)} />
        )}
      </div>
      {process ? <ProcessDetails host={host} process={process} /> : <MachineDetails host={host} />}
    </section>
  )
}

/** The details of a Node whose machine was removed. */
function OrphanedNodeDetails({ name }: { readonly name: string }) {
  const t = useText()
  return (
    <section
      aria-label={t("panel>title")}
      className="h-full overflow-y-auto px-4 pt-3 pb-6 compact:px-3"
      data-testid="details"
    >
      <h2 translate="no" className="mb-1 text-[15px] leading-6 font-semibold">
        {name}
      </h2>
      <OrphanedNode name={name} />
    </section>
  )
}

/** The empty state, which offers to select the first worker. */
function EmptyState() {
  const t = useText()
  const first = useWorld(({ hosts }) => [...hosts.values()].find(({ role }) => role === "worker")?.name)
  return (
    <div className="flex h-full flex-col items-center justify-center gap-3 px-8 text-center compact:gap-2">
      <p className="font-medium">{t("panel>nothing")}</p>
      <p className="max-w-72 text-muted compact:hidden">{t("panel>nothingHint")}</p>
      {first !== undefined && (
        <Button variant="secondary" onClick={() => setSelection(first)}>
          {t("panel>showFirst", { name: first })}
        </Button>
      )}
    </div>
  )
}

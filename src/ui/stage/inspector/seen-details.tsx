import type { ReactNode } from "react"
import type { Seen } from "../../../worker/protocol/knowledge.ts"
import { describeLine } from "../../cluster/engine/object-commands.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { Facts, Section } from "../../widgets/section.tsx"
import { typeInTerminal } from "../../tools/terminal/type-in.ts"
import { useText } from "../../widgets/text.ts"
import { SeenAge } from "../../tools/knowledge/seen-age.tsx"
import { Button } from "../../widgets/button.tsx"

/** The inspector for an object that is known only from commands. */
export function SeenDetails({ id }: { readonly id: string }): ReactNode {
  const t = useText()
  const view = useWorld(({ pods, resources }) => pods.get(id) ?? resources.get(id))
  if (!view?.seen) return <p className="p-4 text-muted">{t("knowledge>notListedLong")}</p>
  const type = "kind" in view ? view : { kind: "Pod", apiVersion: "v1" }
  const line = describeLine({
    kind: type.kind,
    apiVersion: type.apiVersion,
    namespace: view.namespace,
    name: view.name,
  })
  return (
    <section aria-label={t("panel>title")} className="h-full overflow-y-auto px-4 pt-3 pb-6" data-testid="details">
      <h2 className="text-[15px] leading-6 font-semibold wrap-anywhere">
        {type.kind} {view.name}
      </h2>
      <SeenColumns seen={view.seen} />
      <Section title={t("knowledge>lookCloser")}>
        <code translate="no" className="block text-small wrap-anywhere">
          {line}
        </code>
        <Button variant="secondary" className="mt-1.5" onClick={() => typeInTerminal(line)}>
          {t("knowledge>insert")}
        </Button>
      </Section>
    </section>
  )
}

/** The row that a command last printed for an object. */
export function SeenColumns({ seen }: { readonly seen: Seen }): ReactNode {
  const t = useText()
  return (
    <Section title={t("knowledge>shownAt")} aside={<SeenAge seen={seen} />}>
      <Facts rows={Object.entries(seen.columns).filter(([header]) => header !== "NAME")} />
    </Section>
  )
}

import type { HostView, ProcessView } from "../../../worker/protocol/protocol.ts"
import { processActions } from "../../tools/actions/machine-faults.ts"
import { LeaderBadge } from "../diagram/leader-badge.tsx"
import { processCondition, processLook } from "../diagram/process-status.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { what as purposes } from "../../../messages/purposes.ts"
import type { MessageKey } from "../../../messages/format.ts"
import { useText } from "../../widgets/text.ts"
import { StatusShape } from "../../widgets/shape.tsx"
import { ActionButtons } from "./action-buttons.tsx"
import { revisionOf } from "./machine-details.tsx"
import { Facts, Section } from "../../widgets/section.tsx"
import { YamlView } from "./yaml-view.tsx"

/** The details of a process, such as a control plane component, and its leader election Lease. */
export function ProcessDetails({ host, process }: { readonly host: HostView; readonly process: ProcessView }) {
  const t = useText()
  const lease = useWorld(({ objects }) => (process.lease === undefined ? undefined : objects.get(process.lease)))
  const what: MessageKey = process.name in purposes ? `what>${process.name as keyof typeof purposes}` : "what>process"
  return (
    <>
      <p className="text-muted">{t(what)}</p>
      <div className="mt-3 flex items-center gap-2">
        <StatusShape status={processLook(host, process)} />
        <span data-testid="process-condition">{t(`process>${processCondition(host, process)}`)}</span>
        {process.leads && (
          <>
            · <LeaderBadge process={process} size={14} />
          </>
        )}
      </div>
      {process.leaderless && (
        <p className="mt-1" data-testid="leaderless">
          {t("diagram>leaderlessHint")}
        </p>
      )}
      <Section title={t("action>title")}>
        {process.missingManifest === undefined ? (
          <ActionButtons actions={processActions(host, process)} />
        ) : (
          <p className="wrap-anywhere">{t("action>missingManifest", { path: process.missingManifest })}</p>
        )}
      </Section>
      <Section title={t("action>machine")}>
        <Facts
          rows={[
            [t("panel>runs"), host.name],
            [
              t("panel>address"),
              <span translate="no" key="ip" className="font-mono text-small">
                {host.address}
              </span>,
            ],
          ]}
        />
      </Section>
      {lease && (
        <Section title={`${t("panel>yaml")}: Lease`} aside={t("panel>revision", { revision: revisionOf(lease) })}>
          <YamlView object={lease} name={`Lease ${process.name}`} />
        </Section>
      )}
    </>
  )
}

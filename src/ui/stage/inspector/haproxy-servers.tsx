import type { HaproxyView } from "../../../worker/protocol/protocol.ts"
import { useText } from "../../widgets/text.ts"
import { Section } from "../../widgets/section.tsx"

/** The servers behind the control plane's load balancer, as its statistics page would list them. */
export function HaproxyServers({ haproxy: { servers } }: { readonly haproxy: HaproxyView }) {
  const t = useText()
  return (
    <Section title={t("panel>haproxy>title")}>
      {servers.length === 0 && <p className="text-muted">{t("panel>haproxy>none")}</p>}
      <ul className="grid gap-2" data-testid="haproxy-servers">
        {servers.map(({ id, address, port, state, lastCheck, connections }) => (
          <li key={id}>
            <div className="flex justify-between gap-2">
              <span className="min-w-0 font-medium break-words">{id}</span>
              <span className="shrink-0">{t(`panel>haproxy>${state}`)}</span>
            </div>
            <div className="text-small text-muted">
              {port === 0 ? address : `${address}:${port}`} · {t("panel>haproxy>connections", { count: connections })}
            </div>
            {lastCheck !== "" && <div className="text-small text-muted">{lastCheck}</div>}
          </li>
        ))}
      </ul>
    </Section>
  )
}

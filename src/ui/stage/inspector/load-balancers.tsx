import type { LoadBalancerView } from "../../../worker/protocol/protocol.ts"
import { useText } from "../../widgets/text.ts"
import { Facts, Section } from "../../widgets/section.tsx"

const unhealthyShownMax = 10

/** The cloud's load balancers, as the provider's console would list them. */
export function LoadBalancers({ balancers }: { readonly balancers: readonly LoadBalancerView[] }) {
  const t = useText()
  return (
    <Section title={t("panel>loadBalancers>title")}>
      {balancers.length === 0 && <p className="text-muted">{t("panel>loadBalancers>none")}</p>}
      <ul className="grid gap-3" data-testid="load-balancers">
        {balancers.map(({ service, address, ports, healthCheckPort, targets, unhealthy }) => (
          <li key={address}>
            <Facts
              rows={[
                [t("panel>loadBalancers>address"), address],
                ["Service", service],
                [t("panel>loadBalancers>ports"), ports],
                [t("panel>loadBalancers>check"), `GET :${healthCheckPort}/healthz`],
                [t("panel>loadBalancers>healthy"), `${targets - unhealthy.length}/${targets}`],
                [
                  t("panel>loadBalancers>unhealthy"),
                  unhealthy.slice(0, unhealthyShownMax).join(", ") +
                    (unhealthy.length > unhealthyShownMax ? ", …" : "") || t("panel>noTaints"),
                ],
              ]}
            />
          </li>
        ))}
      </ul>
    </Section>
  )
}

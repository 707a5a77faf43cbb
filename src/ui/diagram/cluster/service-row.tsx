import type { HostView } from "../../../protocol/protocol.ts"
import { useText } from "../../text.ts"
import { serviceRateText } from "../../traffic/use-service-rate.ts"
import type { Appearance } from "../surface/appearance.ts"
import { ObjectCard } from "../surface/object-card.tsx"
import type { Requests } from "../surface/requests.ts"
import { useScene } from "../surface/scene.ts"
import { ExternalCard } from "./machine-parts.tsx"

/** With more Services than this, their cards drop ports and selectors when space is short. */
const detailedMax = 3
/** Names up to this length leave room for the word "Service". */
const shortName = 12

interface Props {
  readonly users: HostView | undefined
  readonly gateways: readonly Appearance[]
  readonly routes: readonly Appearance[]
  readonly services: readonly Appearance[]
  readonly requests: Requests
}

/** The way in for requests: users, Gateways, routes and Services. */
export function ServiceRow({ users, gateways, routes, services, requests }: Props) {
  const t = useText()
  const lacksQuorum = useScene(({ diagram }) => diagram.etcd?.state === "noQuorum")
  const isBrief = services.length > detailedMax
  const keepsKind = services.every(({ object }) => object.name.length <= shortName)
  // Services with traffic stand next to the users, and the API server's own Service last.
  const rank = ({ object: { key } }: Appearance): number =>
    requests.byService.has(key) ? 0 : key === "services/default/kubernetes" ? 2 : 1
  const passing = [...requests.byService.values()]
  const sum = (field: "answered" | "failed"): number => passing.reduce((total, each) => total + each[field], 0)
  const note =
    requests.rate > 0
      ? serviceRateText(t, { rate: requests.rate, answered: sum("answered"), failed: sum("failed") })
      : t("views>cluster>noTraffic")
  const grid = `grid grid-cols-[repeat(auto-fill,minmax(min(100%,200px),1fr))] dense:grid-cols-[repeat(auto-fill,minmax(min(100%,150px),1fr))] ${keepsKind ? "snug:grid-cols-[repeat(auto-fill,minmax(148px,1fr))]" : "snug:grid-cols-[repeat(auto-fill,minmax(min(100%,180px),1fr))]"}`
  return (
    <div className="flex items-start gap-9 snug:gap-7 tight:gap-5">
      <div className="w-28 shrink-0 tight:w-24">
        <ExternalCard
          host={users}
          note={note.replace(", ", "\n")}
          className={`whitespace-pre-line ${sum("failed") > 0 ? "diagram-problem" : ""}`}
        />
        {isBrief && !keepsKind && (
          <p className="hidden pt-0.5 text-right font-medium text-muted tight:block">{t("views>cluster>services")}</p>
        )}
      </div>
      {Object.entries({ gateways, routes })
        .filter(([, cards]) => cards.length > 0)
        .map(([column, cards]) => (
          <div key={column} className={`grid gap-1.5 ${gateways.length > 0 ? "max-w-[18%]" : "max-w-[24%]"}`}>
            {cards.map((card) => (
              <ObjectCard key={card.object.key} {...card} />
            ))}
          </div>
        ))}
      <div
        className={`min-w-0 flex-1 gap-x-3 gap-y-1.5 dense:gap-y-1 ${isBrief ? grid : "flex @max-[560px]:flex-col"}`}
      >
        {services
          .toSorted((a, b) => rank(a) - rank(b))
          .map((service) => {
            const traffic = passing.length > 1 ? requests.byService.get(service.object.key) : undefined
            const isBuiltIn = rank(service) === 2
            return (
              <ObjectCard
                key={service.object.key}
                {...service}
                object={isBuiltIn && lacksQuorum ? { ...service.object, look: "notReady" } : service.object}
                brief={isBrief}
                keepsKind={keepsKind}
                note={traffic && serviceRateText(t, traffic)}
                className={
                  isBuiltIn && !isBrief ? "ml-auto w-44 max-w-full shrink-[4] self-start dense:@max-[560px]:hidden" : ""
                }
              />
            )
          })}
      </div>
    </div>
  )
}

import { DoorOpen } from "lucide-react"
import { memo } from "react"
import type { NodeProps } from "reactflow"
import { useWorld } from "../../engine/world.ts"
import { useText } from "../../text.ts"
import { useSettings } from "../../state/settings.ts"
import type { ServiceRate } from "../../traffic/service-rates.ts"
import { serviceRateText, useServiceRate } from "../../traffic/use-service-rate.ts"
import { StatusShape, type Status } from "../../widgets/shape.tsx"
import { isDeserted } from "./breaks.ts"
import { countBehind, doorWords } from "../door-words.ts"
import { Stop } from "./focus-target.tsx"

/** A Service: the front door to the Pods behind it, with how many of them it sends anything to. */
export const Door = memo(function Door({ id }: NodeProps) {
  const t = useText()
  const service = useWorld(({ resources }) => resources.get(id))
  const dim = useSettings(({ search }) => search !== "" && !(service?.name ?? "").includes(search.toLowerCase()))
  const passing = useServiceRate(service)
  if (!service) return null
  const { endpoints = [], nonPodAddresses = [] } = service
  const { ready, all } = countBehind(endpoints)
  const behind = doorWords(t, service)
  return (
    <Stop
      id={id}
      name={service.name}
      spoken={t("door>spoken", {
        name: service.name,
        namespace: service.namespace,
        behind: passing ? `${behind}. ${serviceRateText(t, passing)}` : behind,
        address: service.summary,
      })}
      className={`!bg-surface transition-opacity ${isDeserted(service) ? "border-dashed !border-failed" : ""} ${dim ? "opacity-35" : ""}`}
      quiet
    >
      <div className="flex h-full items-center gap-2 px-2.5" title={service.summary}>
        <DoorOpen size={16} strokeWidth={1.6} aria-hidden="true" className="shrink-0 text-muted @max-[120px]:hidden" />
        <div className="flex min-w-0 flex-1 flex-col leading-[15px] @max-[140px]:flex-row @max-[140px]:items-center @max-[140px]:gap-1.5">
          <span className="truncate text-small font-medium">{service.name}</span>
          <span className="flex items-center gap-1 text-tiny whitespace-nowrap text-muted">
            <StatusShape
              status={signOf({ ready: ready > 0 || nonPodAddresses.length > 0, some: all > 0 }, passing)}
              size={10}
            />
            <span className="truncate @max-[140px]:hidden">{passing ? serviceRateText(t, passing) : behind}</span>
            <span className="hidden @max-[140px]:inline">{all > 0 && `${ready}/${all}`}</span>
          </span>
        </div>
      </div>
    </Stop>
  )
})

/** How a door stands: by whether anybody behind it is ready, and by what becomes of requests that go through it. */
function signOf(
  { ready, some }: { readonly ready: boolean; readonly some: boolean },
  passing: ServiceRate | undefined,
): Status {
  if (!ready) return some ? "notReady" : "terminating"
  if (!passing || passing.failed === 0) return "ready"
  return passing.answered === 0 ? "failed" : "notReady"
}

import type { PodView, ResourceView } from "../../../worker/protocol/protocol.ts"
import type { FlowView } from "../../../worker/protocol/traffic.ts"
import { lineText } from "../../../messages/format.ts"
import { useWorld, type World } from "../../cluster/engine/world.ts"
import { setSelection } from "../../view-state/settings.ts"
import { useText } from "../../widgets/text.ts"
import { clockText } from "../../platform/time.ts"
import { askLine } from "../actions/ask-why.ts"
import { WhyButton } from "../why/why-button.tsx"
import { secondOf, serviceOfFlow } from "./service-flows.ts"
import { latencyText } from "./stats.ts"
import { endOf, lastOutage } from "./outage.ts"
import { PolicyLinks } from "./policy-links.tsx"

/** The most failing endpoints listed. */
const placesMax = 3

/** Describes the last outage and what ended it. Renders nothing if no request has failed. */
export function LastOutage({ flow }: { readonly flow: FlowView }) {
  const t = useText()
  const now = useWorld((state) => secondOf(state.now))
  const epoch = useWorld(({ booted }) => booted?.epochMicros ?? 0)
  const service = useWorld(({ resources }) => serviceOfFlow(resources, flow))
  const lines = useWorld((state) => state.lines)
  const pods = useWorld((state) => state.pods)
  const outage = lastOutage(flow, now)
  if (!outage) return null
  const { from, until, isOngoing, failed, failedInDns, failedAtEndpoints, onlyTimeouts, endpoints } = outage
  const end = service && endOf(outage, flow, service.key, lines)
  const drop = flow.paths.find((path) => path.drop && path.at + path.micros >= from)?.drop
  return (
    <p className="flex shrink-0 flex-wrap items-baseline gap-x-2 px-3 pb-1 text-small" data-testid="traffic-outage">
      <span>
        {t(isOngoing ? "traffic>outage>lasts" : "traffic>outage>over", {
          count: failed,
          from: clockText(epoch, from),
          until: clockText(epoch, until),
        })}
      </span>
      {onlyTimeouts && <span>{t("traffic>outage>silent", { waited: latencyText(flow.timeoutMillis * 1_000) })}</span>}
      {failedInDns > 0 && <span>{t("traffic>outage>dns", { count: failedInDns })}</span>}
      {drop && <span>{t("traffic>drop>short")}</span>}
      {drop && <PolicyLinks drop={drop} />}
      {endpoints.length > 0 && (
        <span>
          {failedAtEndpoints < failed
            ? t("traffic>outage>someAt", { count: failedAtEndpoints })
            : t("traffic>outage>at")}
        </span>
      )}
      {endpoints.slice(0, placesMax).map((place) => (
        <Place key={place} place={place} pod={podAt(pods, place)} />
      ))}
      {endpoints.length > placesMax && <span>{t("traffic>outage>more", { count: endpoints.length - placesMax })}</span>}
      {isOngoing && endpoints.some((place) => leadsTo(service, podAt(pods, place)?.key)) && (
        <span>{t("traffic>outage>still")}</span>
      )}
      {end && (
        <span>
          {t(endpoints.length > 0 ? "traffic>outage>ended" : "traffic>outage>changed")}{" "}
          <WhyButton of={t("why>ask>event", { line: lineText(end) })} onAsk={() => askLine(end)} />
        </span>
      )}
    </p>
  )
}

/** The Pod that has an address, and its node; just the address if no Pod has it any more. */
function Place({ place, pod }: { readonly place: string; readonly pod: PodView | undefined }) {
  if (!pod)
    return (
      <span translate="no" className="font-mono">
        {place}
      </span>
    )
  return (
    <span>
      <button type="button" className="text-accent hover:underline" onClick={() => setSelection(pod.key)}>
        {pod.name}
      </button>
      {pod.node !== "" && ` (${pod.node})`}
    </span>
  )
}

const leadsTo = (service: ResourceView | undefined, key: string | undefined): boolean =>
  service?.endpoints?.some(({ pod, ready }) => pod === key && ready) ?? false

const podAt = (pods: World["pods"], place: string) =>
  [...pods.values()].find(({ ip }) => ip !== "" && place.startsWith(`${ip}:`))

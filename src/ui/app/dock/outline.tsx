import { useShallow } from "zustand/react/shallow"
import type { HostView } from "../../../worker/protocol/protocol.ts"
import { machineStates } from "../../stage/diagram/machine-text.ts"
import { endpointText } from "../../stage/diagram/endpoint-text.ts"
import { usePlacement } from "../../stage/diagram/placement.ts"
import { unscheduledId } from "../../stage/diagram/stable-slots.ts"
import { processCondition, processLook } from "../../stage/diagram/process-status.ts"
import { taintText } from "../../stage/diagram/taints.ts"
import { act } from "../../cluster/engine/connection.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useText } from "../../widgets/text.ts"
import { setSelection, useSettings } from "../../view-state/settings.ts"
import { OrphanedNodeItems } from "../../stage/machines/orphaned-nodes.tsx"
import { confirmRemoval } from "../../tools/actions/machine-removal.ts"
import { ageText } from "../../platform/time.ts"
import { serviceRateText } from "../../tools/traffic/service-rate-text.ts"
import { useServiceRate } from "../../tools/traffic/use-service-rate.ts"
import { StatusShape, statusMessage } from "../../widgets/shape.tsx"

/** A text alternative to the diagram: a tree of the same elements. */
export function Outline() {
  const t = useText()
  const hosts = useWorld((state) => state.hosts)
  const all = [...hosts.values()]
  const planes = all.filter(({ role }) => role === "control-plane" || role === "etcd")
  const others = all.filter(({ role }) => role === "worker")
  const zones = [...new Set(others.map(({ zone }) => zone))].sort((a, b) => (a < b ? -1 : 1))
  return (
    <section
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable
      tabIndex={0}
      aria-label={t("dock>outlineTitle")}
      className="h-full overflow-y-auto px-3 py-2 outline-offset-[-2px]"
      data-testid="outline"
    >
      <ul className="grid gap-1.5">
        {planes.map((host) => (
          <li key={host.name}>
            <Item
              id={host.name}
              text={`${t("diagram>controlPlane")}, ${host.name}: ${[host.unobserved ? t("knowledge>unobserved") : t(machineStates[host.condition].short), ...(host.cut ? [t("machine>cut")] : [])].join(", ")}`}
            />
            <ul className="mt-0.5 ml-4 grid gap-0.5">
              {host.processes.map((process) => (
                <li key={process.name} className="flex items-center gap-1.5">
                  <StatusShape status={processLook(host, process)} size={12} />
                  <Item
                    id={`${host.name}/${process.name}`}
                    text={`${process.name}: ${t(`process>${processCondition(host, process)}`)}${process.leads ? `, ${t("diagram>leader")}` : process.leaderless ? `, ${t("diagram>leaderless")}` : ""}`}
                  />
                </li>
              ))}
            </ul>
            <PodItems owner={host.name} />
          </li>
        ))}
        <PendingPods />
        {zones.map((zone) => (
          <li key={zone}>
            {zone === "" ? t("diagram>noZone") : zone}{" "}
            {zone !== "" && <ZoneButtons zone={zone} removable={!planes.some((plane) => plane.zone === zone)} />}
            <ul className="mt-0.5 ml-4 grid gap-0.5">
              {others
                .filter((host) => host.zone === zone)
                .map((host) => (
                  <Machine key={host.name} host={host} />
                ))}
            </ul>
          </li>
        ))}
        <OrphanedNodeItems />
        <Services />
      </ul>
      <div className="mt-1.5">
        <SmallButton text={t("topology>addZone")} press={() => act({ type: "topology/add-zone" })} />
      </div>
    </section>
  )
}

function ZoneButtons({ zone, removable }: { readonly zone: string; readonly removable: boolean }) {
  const t = useText()
  return (
    <>
      <SmallButton text={t("topology>addNode", { zone })} press={() => act({ type: "topology/add-node", zone })} />
      {removable && (
        <SmallButton
          text={t("topology>removeZone", { zone })}
          press={() => confirmRemoval({ type: "zone", name: zone })}
        />
      )}
    </>
  )
}

function SmallButton({ text, press }: { readonly text: string; readonly press: () => void }) {
  return (
    <button
      type="button"
      className="ml-1 rounded border border-line px-1.5 text-small text-muted hover:bg-hover hover:text-text"
      onClick={press}
    >
      {text}
    </button>
  )
}

function Machine({ host }: { readonly host: HostView }) {
  const t = useText()
  const node = useWorld(({ nodes }) => [...nodes.values()].find((each) => each.host === host.name))
  const age = useWorld(({ nodes, now }) => {
    const lastHeartbeatAt = node && nodes.get(node.name)?.lastHeartbeatAt
    return lastHeartbeatAt === undefined ? undefined : ageText(now - lastHeartbeatAt)
  })
  const words = [
    node ? t(statusMessage(node.status)) : t("diagram>notRegistered"),
    age === undefined ? t("age>never") : t("age>heartbeat", { age }),
    host.unobserved ? t("knowledge>unobserved") : t(machineStates[host.condition].short),
    ...(host.cut ? [t("machine>cut")] : []),
    ...host.processes.map((process) => `${process.name} ${t(`process>${processCondition(host, process)}`)}`),
    ...(node?.taints ?? []).map(taintText),
  ]
  return (
    <li>
      <span className="flex items-center gap-1.5">
        <StatusShape status={node?.status ?? "starting"} size={12} />
        <Item id={host.name} text={`${host.name}: ${words.join(", ")}`} />
      </span>
      <PodItems owner={host.name} />
    </li>
  )
}

/** The most Pods listed per machine. The search finds the rest. */
const podsMax = 40

/** Lists the Pods on the machine named `owner`, or the unscheduled Pods if `owner` is `unscheduledId`. */
function PodItems({ owner }: { readonly owner: string }) {
  const t = useText()
  const keys = usePlacement(
    useShallow(({ podsByOwner }) => (podsByOwner.get(owner) ?? []).filter((key) => key !== undefined)),
  )
  if (keys.length === 0) return null
  return (
    <ul className="mt-0.5 ml-4 grid gap-0.5">
      {keys.slice(0, podsMax).map((key) => (
        <PodItem key={key} id={key} />
      ))}
      {keys.length > podsMax && (
        <li className="px-1 text-muted">{t("outline>more", { count: keys.length - podsMax })}</li>
      )}
    </ul>
  )
}

function PodItem({ id }: { readonly id: string }) {
  const t = useText()
  const pod = useWorld(({ pods }) => pods.get(id))
  if (!pod) return null
  return (
    <li className="flex items-center gap-1.5">
      <StatusShape status={pod.look} size={12} />
      <Item id={id} text={t("outline>pod", { name: pod.name, status: pod.status, ready: pod.ready })} />
    </li>
  )
}

function PendingPods() {
  const t = useText()
  const waits = usePlacement(({ podsByOwner }) => podsByOwner.has(unscheduledId))
  return waits ? (
    <li>
      {t("tray>pending")}
      <PodItems owner={unscheduledId} />
    </li>
  ) : null
}

function Services() {
  const t = useText()
  const services = usePlacement(useShallow((state) => state.services))
  if (services.length === 0) return null
  return (
    <li>
      {t("outline>services")}
      <ul className="mt-0.5 ml-4 grid gap-0.5">
        {services.slice(0, podsMax).map((key) => (
          <Service key={key} id={key} />
        ))}
      </ul>
    </li>
  )
}

function Service({ id }: { readonly id: string }) {
  const t = useText()
  const service = useWorld(({ resources }) => resources.get(id))
  const passing = useServiceRate(service)
  if (!service) return null
  return (
    <li>
      <Item
        id={id}
        text={`${service.name}: ${[endpointText(t, service), ...(passing ? [serviceRateText(t, passing)] : []), service.summary].join(", ")}`}
      />
    </li>
  )
}

function Item({ id, text }: { readonly id: string; readonly text: string }) {
  const chosen = useSettings(({ selection }) => selection === id)
  return (
    <button
      type="button"
      aria-pressed={chosen}
      className={`rounded px-1 text-left hover:bg-hover ${chosen ? "font-semibold" : ""}`}
      onClick={() => setSelection(id)}
    >
      {text}
    </button>
  )
}

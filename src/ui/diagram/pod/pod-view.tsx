import { Box, FileKey, HardDrive, Network } from "lucide-react"
import type { CSSProperties } from "react"
import type { PodDetail, VolumeDetail } from "../../../protocol/diagram.ts"
import { settings } from "../../state/settings.ts"
import { useText } from "../../text.ts"
import { useAppearances } from "../surface/appearance.ts"
import { Card, Detail, Problem, Status } from "../surface/card.tsx"
import { Empty } from "../surface/empty.tsx"
import type { Boxes } from "../surface/measure.ts"
import { Title } from "../surface/object-card.tsx"
import { factText, sentences, useGraph, useScene } from "../surface/scene.ts"
import { Surface } from "../surface/surface.tsx"
import { across, type Wire } from "../surface/wire.ts"
import { Wires } from "../surface/wires.tsx"
import { ContainerCard, containerId, mountId } from "./container-card.tsx"

const networkId = "network"
const volumeId = (id: string): string => `volume:${id}`

/** The inside of one Pod: the network that its containers share, the containers, and the volumes that they mount. */
export function PodView() {
  const t = useText()
  const detail = useScene(({ diagram }) => diagram.pod)
  const graph = useGraph()
  const appearances = useAppearances(graph)
  if (detail === undefined) return null
  if (detail === null) return <Empty text={t("views>pod>empty")} />
  const { object, owner, labels, containers, volumes } = detail
  const { colour = "var(--identity-0)", description = object.name } = appearances.get(object.key) ?? {}
  const choices = new Set([...graph.objects.filter(({ role }) => role === "pod").map(({ key }) => key), object.key])
  const services = graph.edges
    .filter(({ type, to }) => type === "selects" && to === object.key)
    .map(({ from }) => appearances.get(from)?.object.name)
  const facts = [
    object.pod?.node ? t("views>object>onNode", { node: object.pod.node }) : t("views>cluster>unscheduled"),
    owner ? t("views>pod>owner", { owner }) : t("views>pod>noOwner"),
    labels.length > 0 && t("views>pod>labels", { labels: labels.join(", ") }),
    object.pod?.standIn && t("pod>standIn"),
  ]
  return (
    <Surface
      contentKey={object.key}
      className="my-auto max-w-[1100px] min-w-[600px]"
      overlay={({ boxes }) => <Wires wires={wiresOf(detail, boxes, colour)} />}
    >
      <div
        data-box={object.key}
        className="grid gap-4 rounded-2xl border-2 border-identity p-4 snug:gap-2 snug:p-3 tight:gap-1 tight:p-2"
        style={{ "--identity": colour } as CSSProperties}
      >
        <div className="flex items-start justify-between gap-3">
          <Card heading id={object.key} description={description} className="flex items-center gap-3 pr-8">
            <Box strokeWidth={1.5} aria-hidden="true" className="size-9 shrink-0 text-identity tight:size-6" />
            <div>
              <div className="flex flex-wrap items-center gap-x-3 text-[16px] leading-6 tight:text-body">
                <Title object={object} />
                <Status look={object.look}>{factText(t, object.status)}</Status>
              </div>
              <Detail>{facts.filter(Boolean).join(" · ")}</Detail>
            </div>
          </Card>
          <select
            data-no-export
            aria-label={t("views>pod>choose")}
            value={object.key}
            className="max-w-48 rounded-card border border-line bg-canvas px-1.5 py-1 text-small"
            onChange={(event) => settings.setState({ selection: event.currentTarget.value })}
          >
            {[...choices].map((key) => (
              <option key={key} value={key}>
                {key.replace(/^pods\/(default\/)?/, "")}
              </option>
            ))}
          </select>
        </div>
        <Problem>{factText(t, object.problem)}</Problem>
        <div className="grid grid-cols-[minmax(0,2fr)_minmax(0,6fr)_minmax(0,2.4fr)] gap-x-16 tight:gap-x-14">
          <NetworkCard detail={detail} services={services.join(", ")} />
          <div className="grid grid-cols-1 content-around gap-3 snug:gap-2 tight:gap-1">
            {containers.map((container) => (
              <ContainerCard key={container.name} container={container} pod={object.key} />
            ))}
          </div>
          <div className="grid grid-cols-1 content-around gap-2">
            {volumes.map((volume) => (
              <VolumeCard key={volume.id} volume={volume} pod={object.key} />
            ))}
            <Detail className="text-center">{volumes.length === 0 && t("views>pod>noVolumes")}</Detail>
          </div>
        </div>
      </div>
    </Surface>
  )
}

function NetworkCard({ detail: { object }, services }: { readonly detail: PodDetail; readonly services: string }) {
  const t = useText()
  const ip = object.pod?.ip || t("views>pod>noIp")
  const selectedBy = services && t("views>pod>services", { services })
  return (
    <Card
      id={networkId}
      selects={object.key}
      description={sentences(`${t("views>pod>ip")} ${ip}`, t("views>pod>shared"), selectedBy)}
      className="diagram-card diagram-tint flex flex-col items-center justify-center gap-1 text-center"
    >
      <Network size={20} strokeWidth={1.6} aria-hidden="true" className="text-identity" />
      <Detail>{t("views>pod>ip")}</Detail>
      <strong className="font-semibold">{ip}</strong>
      <Detail>{t("views>pod>shared")}</Detail>
      <Detail className="font-medium text-text">{selectedBy}</Detail>
    </Card>
  )
}

function VolumeCard({
  volume: { id, name, type, source, problem },
  pod,
}: {
  readonly volume: VolumeDetail
  readonly pod: string
}) {
  const t = useText()
  const Icon = type === "volume" ? HardDrive : FileKey
  const [kind, note] = type === "volume" ? [t("views>pod>volume"), source] : [source, t("views>pod>environment")]
  return (
    <Card
      id={volumeId(id)}
      selects={pod}
      description={sentences(`${kind} ${name}`, note, factText(t, problem))}
      className={`diagram-card flex items-center gap-2 ${problem ? "diagram-problem border-dashed" : "bg-surface"}`}
    >
      <Icon size={18} strokeWidth={1.6} aria-hidden="true" className="shrink-0 text-muted" />
      <div className="min-w-0 wrap-anywhere">
        <span className="text-muted">{kind}</span> <strong className="inline-block font-semibold">{name}</strong>
        <Detail>{note}</Detail>
        <Problem>{factText(t, problem)}</Problem>
      </div>
    </Card>
  )
}

function wiresOf({ containers, volumes }: PodDetail, boxes: Boxes, colour: string): readonly Wire[] {
  const wires = containers.flatMap(({ name, ports, mounts, look }): Omit<Wire, "points">[] => [
    ...ports.slice(0, 1).map(
      (label) =>
        ({
          from: networkId,
          to: containerId(name),
          state: look === "ready" ? "active" : "inactive",
          label,
          colour,
        }) as const,
    ),
    ...mounts.map(
      ({ volume }, i) =>
        ({
          from: mountId(name, i),
          to: volumeId(volume),
          state: volumes.find(({ id }) => id === volume)?.problem ? "broken" : "active",
        }) as const,
    ),
  ])
  return wires.flatMap((wire) => {
    const [from, to] = [boxes.get(wire.from), boxes.get(wire.to)]
    return from && to ? [{ ...wire, points: across(from, to, wire.from !== networkId) }] : []
  })
}

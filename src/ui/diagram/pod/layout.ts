import type { PodDetail } from "../../../worker/protocol/diagram.ts"
import type { Appearance } from "../cards/appearance.ts"
import { detailRow, problemRow, statusOf, titleOf } from "../cards/object-card.ts"
import { column, type Area } from "../layout/arrange.ts"
import { icon, present, row, type Card } from "../layout/content.ts"
import { level } from "../layout/density.ts"
import type { Drawing, Subject } from "../layout/layout.ts"
import type { Sheet } from "../layout/sheet.ts"
import { across, type Wire } from "../layout/wire.ts"
import { factText } from "../scene.ts"
import { containerCard, containerId, mountId, networkCard, networkId, volumeCard, volumeId } from "./cards.ts"
import { drawNodeLayers, drawProcesses } from "./linux-layers.ts"

export interface PodFacts {
  readonly detail: PodDetail
  /** Undefined for a Pod that the graph leaves out. */
  readonly appearance: Appearance | undefined
  /** The names of the Services that select it. */
  readonly services: readonly string[]
  /** Whether its processes, shim and kernel are drawn instead of its containers and volumes. */
  readonly showsLinux?: boolean
}

/** The place of the list from which the user chooses a Pod. */
export const chooserId = "chooser"
const chooser = { width: 190, height: 26 }
/** The place of the checkbox for the Linux layers. */
export const linuxSwitchId = "linux-switch"
const linuxSwitch = { width: 116, height: 18, besideFrom: 760 }
const widthRange = { min: 620, max: 1100 }
const columnGap = 56
/** Inside the Pod's frame, by level of detail. */
const paddings = [18, 14, 10, 8, 8]

/** The inside of one Pod: the network that its containers share, the containers, and the volumes that they mount. */
export function podSubject(facts: PodFacts): Subject {
  const { object, containers } = facts.detail
  const problems = [object, ...containers].filter(({ problem }) => problem).length
  return {
    key: facts.showsLinux ? `${object.key} linux` : object.key,
    load: containers.length + problems,
    draw: (sheet) => drawPod(sheet, facts),
  }
}

function headingOf(sheet: Sheet, { detail: { object, owner, labels }, appearance }: PodFacts): Card {
  const { t, density } = sheet
  const isTight = density.level >= level.tight
  const facts = present(
    object.pod?.node ? t("views>object>onNode", { node: object.pod.node }) : t("views>cluster>unscheduled"),
    owner ? t("views>pod>owner", { owner }) : t("views>pod>noOwner"),
    labels.length > 0 && t("views>pod>labels", { labels: labels.join(", ") }),
    object.pod?.standIn && t("pod>standIn"),
  )
  return {
    id: object.key,
    frame: "none",
    lead: icon("pod", isTight ? 24 : 36, "identity"),
    description: appearance?.description ?? object.name,
    rows: [
      row(
        titleOf(sheet, object, { size: isTight ? 13 : 16 }),
        statusOf(sheet, object.look, factText(t, object.status)),
      ),
      detailRow(sheet, facts.join(" · ")),
      problemRow(sheet, factText(t, object.problem)),
    ],
  }
}

function drawPod(sheet: Sheet, facts: PodFacts): Drawing {
  const { t, density, pane } = sheet
  const { detail, services, appearance } = facts
  const { key } = detail.object
  const colour = appearance?.colour ?? "var(--identity-0)"
  const width = Math.min(widthRange.max, Math.max(widthRange.min, pane.width))
  const inset = density.margin + (paddings[density.level] ?? 0)
  const inner = { x: inset, y: inset, width: width - 2 * inset }
  sheet.rects.set(chooserId, { x: width - inset - chooser.width, y: inset, ...chooser })
  const heading = { ...headingOf(sheet, facts), colour }
  const isBeside = width >= linuxSwitch.besideFrom
  const controlsWidth = chooser.width + (isBeside ? linuxSwitch.width : 0)
  const switchTop = isBeside ? (chooser.height - linuxSwitch.height) / 2 : chooser.height
  const switchSize = { width: linuxSwitch.width, height: linuxSwitch.height }
  sheet.rects.set(linuxSwitchId, { x: width - inset - controlsWidth, y: inset + switchTop, ...switchSize })
  const headingHeight = sheet.place(heading, { ...inner, width: inner.width - controlsWidth - 8 }, key).height
  const top = inset + sheet.hold("heading", Math.max(headingHeight, switchTop + linuxSwitch.height)) + density.gap
  const { margin } = density
  const frameTo = (bottom: number): unknown =>
    sheet.group(
      key,
      { x: margin, y: margin, width: width - 2 * margin, height: bottom - 2 * margin },
      { frame: "pod", colour },
    )
  if (facts.showsLinux) {
    const bottom = top + drawProcesses(sheet, detail, { ...inner, y: top }) + inset
    frameTo(bottom)
    const below = { x: margin, y: bottom + density.gap, width: width - 2 * margin }
    return { width, height: below.y + drawNodeLayers(sheet, detail, below) + margin, wires: [] }
  }

  const unit = (inner.width - 2 * columnGap) / 10.4
  const [networkWidth, volumesWidth] = [Math.max(112, Math.floor(2 * unit)), Math.max(136, Math.floor(2.4 * unit))]
  const containersWidth = inner.width - networkWidth - volumesWidth - 2 * columnGap
  const network = { ...networkCard(sheet, detail, services), colour }
  const noVolumes: Card = {
    id: "no-volumes",
    frame: "none",
    isCentred: true,
    rows: [detailRow(sheet, t("views>pod>noVolumes"))],
  }
  const volumes = detail.volumes.map((volume) => volumeCard(sheet, volume, key))
  const columns = [
    {
      cards: detail.containers.map((container) => ({ ...containerCard(sheet, container, key), colour })),
      x: inset + networkWidth + columnGap,
      width: containersWidth,
    },
    { cards: volumes.length > 0 ? volumes : [noVolumes], x: width - inset - volumesWidth, width: volumesWidth },
  ]
  const gap = Math.min(12, density.gap)
  const heightOf = ({ cards, ...area }: Omit<Area, "y"> & { readonly cards: readonly Card[] }): number =>
    sheet.measure((scratch) => column(scratch, cards, { ...area, y: 0 }, gap))
  const height = sheet.hold("columns", Math.max(sheet.heightOf(network, networkWidth), ...columns.map(heightOf)))
  sheet.place(network, { x: inset, y: top, width: networkWidth, height }, key)
  for (const each of columns) column(sheet, each.cards, { ...each, y: top + (height - heightOf(each)) / 2 }, gap, key)

  const bottom = top + height + inset
  frameTo(bottom)
  return { width, height: bottom, wires: wiresOf(sheet, detail, colour) }
}

function wiresOf({ rects }: Sheet, { containers, volumes }: PodDetail, colour: string): readonly Wire[] {
  const wires = containers.flatMap(({ name, ports, mounts, look }): Omit<Wire, "points">[] => [
    ...ports.slice(0, 1).map((label): Omit<Wire, "points"> => {
      return { from: networkId, to: containerId(name), state: look === "ready" ? "active" : "inactive", label, colour }
    }),
    ...mounts.map(({ volume }, i): Omit<Wire, "points"> => {
      const state = volumes.find(({ id }) => id === volume)?.problem ? "broken" : "active"
      return { from: containerId(name), anchor: mountId(name, i), to: volumeId(volume), state }
    }),
  ])
  return wires.flatMap((wire) => {
    const [from, to] = [rects.get(wire.anchor ?? wire.from), rects.get(wire.to)]
    return from && to ? [{ ...wire, points: across(from, to, wire.from !== networkId) }] : []
  })
}

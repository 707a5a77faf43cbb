import type { PodDetail } from "../../../../worker/protocol/diagram.ts"
import type { Appearance } from "../cards/appearance.ts"
import { problemRow, statusOf, titleOf } from "../cards/object-card.ts"
import { column, type Area } from "../layout/arrange.ts"
import { icon, phrase, present, row, text, type Card } from "../layout/content.ts"
import { level } from "../layout/density.ts"
import type { Drawing, Subject } from "../layout/layout.ts"
import type { Sheet } from "../layout/sheet.ts"
import type { Link } from "../layout/wire.ts"
import { factText } from "../scene.ts"
import { containerCard, containerId, mountId, networkCard, networkId, volumeCard, volumeId } from "./cards.ts"
import { drawNodeLayers, drawProcesses } from "./linux-layers.ts"

export interface PodFacts {
  readonly detail: PodDetail
  /** Undefined for a Pod that the graph leaves out. */
  readonly appearance: Appearance | undefined
  /** The names of the Services that select it. */
  readonly services: readonly string[]
  /** The fault of a Service that is meant for it, in words. */
  readonly serviceFault?: string | undefined
  /** Whether its processes, shim and kernel are drawn instead of its containers and volumes. */
  readonly showsLinux?: boolean
}

/** The place of the list from which the user chooses a Pod. */
export const chooserId = "control:chooser"
const chooser = { width: 190, height: 26 }
/** The place of the checkbox for the Linux layers. */
export const linuxSwitchId = "control:linux-switch"
const linuxSwitch = { width: 104, height: chooser.height }
const widthMax = 1100
/** In a narrower pane, the network is a strip above the containers, and the controls go below the Pod. */
const wideFrom = 720
/** Inside the Pod's frame, by level of detail. */
const paddings = [18, 14, 10, 8, 8]

/** The inside of one Pod: the network that its containers share, the containers, and the volumes that they mount. */
export function podSubject(facts: PodFacts): Subject {
  const { object, containers } = facts.detail
  const problems = [object, ...containers].filter(({ problem }) => problem).length
  return {
    key: facts.showsLinux ? `${object.key} linux` : object.key,
    comfortableWidth: () => 800,
    load: containers.length + problems,
    draw: (sheet) => drawPod(sheet, facts),
  }
}

function headingOf(sheet: Sheet, { detail: { object, owner, containers, volumes }, appearance }: PodFacts): Card {
  const { t, density } = sheet
  const isTight = density.level >= level.tight || sheet.isInset
  const facts = present(
    object.pod?.node ? t("views>object>onNode", { node: object.pod.node }) : t("views>cluster>unscheduled"),
    owner ? t("views>pod>owner", { owner }) : t("views>pod>noOwner"),
    !sheet.isInset && object.facts?.labels && t("views>pod>labels", { labels: object.facts.labels }),
    !sheet.isInset && object.pod?.standIn && t("pod>standIn"),
  )
  return {
    id: object.key,
    frame: "none",
    lead: icon("pod", isTight ? 24 : 36, "identity"),
    description: appearance?.description ?? object.name,
    disclosure: sheet.isInset ? "open" : undefined,
    rows: [
      row(
        titleOf(sheet, object, { size: isTight ? 13 : 16 }),
        statusOf(sheet, object.look, factText(t, object.status)),
      ),
      row(phrase(text(facts.join(" · "), "reference", density.small))),
      [...containers, ...volumes].some(({ problem }) => problem) ? [] : problemRow(sheet, factText(t, object.problem)),
    ],
  }
}

function drawPod(sheet: Sheet, facts: PodFacts): Drawing {
  const { density, pane } = sheet
  const { margin, gap } = density
  const { detail, appearance, showsLinux } = facts
  const { key } = detail.object
  const colour = appearance?.colour ?? "var(--identity-0)"
  const width = Math.min(widthMax, pane.width)
  const isWide = width >= wideFrom
  const padding = paddings[density.level] ?? 0
  const outer = { x: margin, y: margin, width: width - 2 * margin }
  const inner = { x: margin + padding, y: margin + padding, width: outer.width - 2 * padding }
  const controlsWidth = linuxSwitch.width + chooser.width
  const headingArea = { ...inner, width: inner.width - (isWide ? controlsWidth + 8 : 0) }
  const heading = sheet.place({ ...headingOf(sheet, facts), colour }, headingArea, key)
  const body = { ...inner, y: inner.y + sheet.hold("heading", heading.height) + gap }
  let bottom =
    body.y + (showsLinux ? drawProcesses(sheet, detail, body) : placeParts(sheet, facts, body, colour)) + padding
  sheet.group(key, { ...outer, height: bottom - margin }, { frame: "pod", colour })
  if (showsLinux) bottom += gap + drawNodeLayers(sheet, detail, { ...outer, y: bottom + gap })

  const links = linksOf(detail, colour).filter(({ from }) => isWide || from !== networkId)
  if (sheet.isInset) return { width, height: bottom + margin, links }
  const controls = { x: inner.x + inner.width - controlsWidth, y: isWide ? inner.y : bottom + gap }
  sheet.rects.set(linuxSwitchId, { ...controls, ...linuxSwitch })
  sheet.rects.set(chooserId, { ...controls, x: controls.x + linuxSwitch.width, ...chooser })
  return { width, height: Math.max(bottom, controls.y + chooser.height) + margin, links }
}

/** The network, the containers and the volumes. Returns the height. */
function placeParts(
  sheet: Sheet,
  { detail, services, serviceFault = "" }: PodFacts,
  area: Area,
  colour: string,
): number {
  const { key } = detail.object
  const isWide = sheet.pane.width >= wideFrom
  const [gap, columnGap] = [Math.min(12, sheet.density.gap), isWide ? 56 : 20]
  const network = { ...networkCard(sheet, detail, { services, serviceFault }, !isWide), colour }
  const networkWidth = Math.floor(area.width * 0.18)
  const volumesWidth = Math.max(124, Math.floor(area.width * 0.23))
  const left = isWide ? networkWidth + columnGap : 0
  const right = detail.volumes.length > 0 ? volumesWidth + columnGap : 0
  const columns = [
    {
      cards: detail.containers.map((container) => ({ ...containerCard(sheet, container, key), colour })),
      x: area.x + left,
      width: area.width - left - right,
    },
    {
      cards: detail.volumes.map((volume) => volumeCard(sheet, volume, key)),
      x: area.x + area.width - volumesWidth,
      width: volumesWidth,
    },
  ]
  const heightOf = ({ cards, ...rest }: Omit<Area, "y"> & { readonly cards: readonly Card[] }): number =>
    sheet.measure((scratch) => column(scratch, cards, { ...rest, y: 0 }, gap))
  const height = sheet.hold(
    "columns",
    Math.max(isWide ? sheet.heightOf(network, networkWidth) : 0, ...columns.map(heightOf)),
  )
  const networkRect = sheet.place(network, isWide ? { ...area, width: networkWidth, height } : area, key)
  const above = isWide ? 0 : networkRect.height + gap
  for (const each of columns)
    column(sheet, each.cards, { ...each, y: area.y + above + (height - heightOf(each)) / 2 }, gap, key)
  return above + height
}

function linksOf({ containers, volumes }: PodDetail, colour: string): readonly Link[] {
  return containers.flatMap(({ name, ports, listening, mounts, look }): Link[] => [
    ...(listening.length > 0 ? listening.map(({ port }) => `:${port}`) : ports).slice(0, 1).map((label): Link => {
      return {
        from: networkId,
        to: containerId(name),
        state: look === "ready" ? "active" : "inactive",
        heading: "across",
        label,
        colour,
      }
    }),
    ...mounts.map(({ volume }, i): Link => {
      const state = volumes.find(({ id }) => id === volume)?.problem ? "broken" : "active"
      return { from: containerId(name), anchor: mountId(name, i), to: volumeId(volume), state, heading: "across" }
    }),
  ])
}

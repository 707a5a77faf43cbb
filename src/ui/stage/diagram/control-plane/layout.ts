import type { ControlPlaneView, EtcdView } from "../../../../worker/protocol/diagram.ts"
import type { HostView, NodeView, ProcessView } from "../../../../worker/protocol/protocol.ts"
import {
  balancerCard,
  cloudCard,
  componentCard,
  describeControlPlane,
  externalCard,
  isHealthy,
} from "../cards/machine-cards.ts"
import { machineFault, machineMarks, quorumProblem } from "../cards/machine-cards.ts"
import { statusMessage } from "../../../widgets/shape.tsx"
import { statusOf } from "../cards/object-card.ts"
import { sentences } from "../scene.ts"
import { lineWidth, type Area } from "../layout/arrange.ts"
import { icon, phrase, present, row, text, type Card } from "../layout/content.ts"
import { fold, foldingScales, level } from "../layout/density.ts"
import type { Drawing, Subject } from "../layout/layout.ts"
import type { Sheet } from "../layout/sheet.ts"
import { arrowLength } from "../../../widgets/wires/shape.ts"
import { etcdMemberCard, etcdSummary } from "./etcd-cards.ts"
import { hasFailed } from "../cluster/facts.ts"
import { controlPlaneLinks } from "./links.ts"

export interface ControlPlaneFacts extends Pick<ControlPlaneView, "members" | "leases" | "servers"> {
  readonly hosts: readonly HostView[]
  readonly etcd: EtcdView
  /** The status of each Node, by its name. */
  readonly registered: ReadonlyMap<string, NodeView["status"]>
}

/** A machine that is not `wide` has its components below each other. */
const machineWidth = { min: 118, wide: 272, max: 480 }
const machineGaps = { narrow: 8, wide: 24 }
/** Room for an arrow between two components. */
const arrowGap = 18
const controllers = ["kube-controller-manager", "kube-scheduler", "cloud-controller-manager"]

/** The control plane's machines and components, with Raft and leader election. */
export const controlPlaneSubject = (facts: ControlPlaneFacts): Subject => ({
  load: facts.hosts.length + Number(facts.etcd.state !== "healthy"),
  comfortableWidth: () => 100 + 340 * Math.max(1, facts.etcd.size),
  firstLevel: ({ width }) => (width < facts.etcd.size * machineWidth.wide ? level.dense : level.spacious),
  scales: foldingScales.filter((scale) => (scale.fold ?? 0) <= fold.pods),
  draw: (sheet) => drawControlPlane(sheet, facts),
})

/** A lesson that picks the kubelets is about who reaches the API servers. Its controllers fold before its load balancer. */
const isAboutClients = (sheet: Sheet): boolean => sheet.isPicked("agents") && sheet.shows("external")

function drawControlPlane(sheet: Sheet, facts: ControlPlaneFacts): Drawing {
  const { density, pane } = sheet
  const { hosts, etcd, members } = facts
  const { margin } = density
  const withRole = (role: HostView["role"]): readonly HostView[] => hosts.filter((host) => host.role === role)
  const rows = [withRole("control-plane"), withRole("etcd")].filter((machines) => machines.length > 0)
  const count = Math.max(1, ...rows.map((machines) => machines.length))
  const isWide = pane.width >= count * (machineWidth.wide + machineGaps.wide)
  const machineGap = machineGaps[isWide ? "wide" : "narrow"]
  const fitting = (pane.width - 2 * margin + machineGap) / count - machineGap
  const cell = Math.floor(Math.min(machineWidth.max, Math.max(machineWidth.min, fitting)))
  const area = { x: margin, width: count * (cell + machineGap) - machineGap }
  let y = margin
  const hasExternals =
    sheet.fold < fold.pods ||
    isAboutClients(sheet) ||
    hosts.some((host) => host.role === "load-balancer" && hasFailed(host))
  if (sheet.shows("external") && hasExternals)
    y += placeExternals(sheet, facts, { ...area, y }) + (density.level < level.tight ? 24 : 16)
  for (const [index, machines] of rows.entries()) {
    const left = area.x + ((count - machines.length) * (cell + machineGap)) / 2
    const cells = machines.map((host, i) => ({ host, x: left + i * (cell + machineGap), y, width: cell }))
    const height = Math.max(...cells.map(({ host, ...each }) => placeMachine(sheet, facts, host, each)))
    for (const { host, ...each } of cells)
      sheet.group(host.name, { ...each, height }, { frame: "group", marks: machineMarks(!isHealthy(host)) })
    y += height + (index < rows.length - 1 ? 28 : 0)
  }
  // Below the machines, so that they stay in place when etcd loses its quorum. Replication passes above it.
  y += count > 2 ? 24 : 10
  const isSplit = new Set(members.map(({ cluster }) => cluster)).size > 1
  const summary =
    (sheet.fold < fold.extras || isSplit) &&
    (etcd.size > 1 || members.length > 1 || sheet.shows("keys")) &&
    etcdSummary(sheet, etcd, members)
  const note = etcd.state === "healthy" ? summary : quorumProblem(sheet, etcd, facts.registered.size > 0)
  const noteHeight = note
    ? sheet.place(note, { ...area, y, width: Math.min(area.width, pane.width - 2 * margin) }).height
    : 0
  const height = y + sheet.hold("note", noteHeight) + margin
  return { width: area.width + 2 * margin, height, links: controlPlaneLinks(hosts, facts, (id) => sheet.rects.has(id)) }
}

/** A worker's kubelet, if it reaches the API servers through the load balancer. */
function kubeletCard(sheet: Sheet, { hosts, servers, registered }: ControlPlaneFacts): Card | undefined {
  const { t, density } = sheet
  const balancer = hosts.find(({ role }) => role === "load-balancer")?.name ?? ""
  const worker = hosts.find(({ name, role }) => role === "worker" && servers[`${name}/kubelet`]?.includes(balancer))
  const status = worker && registered.get(worker.name)
  if (!worker || !status) return undefined
  const [title, state] = [t("views>component>kubeletOn", { node: worker.name }), t(statusMessage(status))]
  return {
    id: `${worker.name}/kubelet`,
    frame: "card",
    marks: status === "ready" ? [] : ["problem"],
    description: sentences(title, state),
    rows: [
      row(phrase(icon("process", 14), text(title, "label", density.body))),
      row(statusOf(sheet, status === "ready" ? "ready" : "notReady", state)),
    ],
  }
}

function placeExternals(sheet: Sheet, facts: ControlPlaneFacts, area: Area): number {
  const { hosts } = facts
  const find = (role: HostView["role"]): HostView | undefined => hosts.find((host) => host.role === role)
  const cards = present(
    externalCard(sheet, find("laptop")),
    balancerCard(sheet, find("load-balancer")),
    sheet.isPicked("agents") && kubeletCard(sheet, facts),
    cloudCard(sheet, find("cloud")),
  )
  const items = cards.map((card) => ({ card, width: sheet.naturalWidth(card) }))
  const gap = Math.max(4, Math.min(40, (area.width - lineWidth(items, 0)) / 2))
  const height = Math.max(0, ...items.map(({ card, width }) => sheet.heightOf(card, width)))
  let x = area.x + Math.max(0, area.width - lineWidth(items, gap)) / 2
  for (const { card, width } of items) x += sheet.place(card, { x, y: area.y, width, height }).width + gap
  return height
}

/** Places a machine's cards. A card's height is shared by all machines, and stays when its text gets shorter. */
function placeMachine(sheet: Sheet, facts: ControlPlaneFacts, host: HostView, area: Area): number {
  const { t, density } = sheet
  const padding = density.level < level.tight ? 10 : 6
  const isStacked = area.width < machineWidth.wide
  const left = isStacked ? arrowLength + 3 : padding
  const inner = { x: area.x + left, width: area.width - left - padding }
  const apiServerWidth = Math.max(density.level < level.tight ? 112 : 92, Math.floor(inner.width * 0.32))
  const widthOf = (name: string): number =>
    isStacked || name === "etcd"
      ? inner.width
      : name === "kube-apiserver"
        ? apiServerWidth
        : inner.width - apiServerWidth - arrowGap
  const heightOf = (name: string): number => {
    const heights = facts.hosts.flatMap((each) =>
      each.processes
        .filter((process) => process.name === name)
        .map((process) => sheet.heightOf(cardOf(sheet, facts, each, process), widthOf(name))),
    )
    return sheet.hold(`${name} height`, Math.max(...heights))
  }
  const place = (process: ProcessView, x: number, y: number, height = 0): number => {
    const rect = { x, y, width: widthOf(process.name), height: Math.max(height, heightOf(process.name)) }
    return sheet.place(cardOf(sheet, facts, host, process), rect, host.name).height
  }
  const named = (...names: readonly string[]): readonly ProcessView[] =>
    host.processes.filter(({ name }) => names.includes(name))

  const rows = [row(phrase(text(host.name, "name", density.body)), machineFault(sheet, host))]
  const heading: Card = { id: host.name, frame: "none", description: describeControlPlane(t, host), rows }
  const headingArea = isStacked ? { x: area.x + padding, width: area.width - padding } : inner
  const top =
    area.y + padding + sheet.place(heading, { ...headingArea, y: area.y + padding, height: 18 }, host.name).height + 4
  let bottom = top - density.cardGap
  // Without a quorum, the controllers only wait for etcd.
  const isFolded =
    (sheet.fold >= fold.extras && facts.etcd.state === "noQuorum") || (sheet.fold >= fold.pods && isAboutClients(sheet))
  for (const process of named(...controllers).filter(({ condition }) => !isFolded || condition !== "running"))
    bottom += density.cardGap + place(process, inner.x, bottom + density.cardGap)
  for (const process of named("kube-apiserver"))
    if (isStacked) bottom += density.cardGap + place(process, inner.x, bottom + density.cardGap)
    else bottom = top + place(process, inner.x + inner.width - apiServerWidth, top, bottom - top)
  const etcdTop = bottom > top ? bottom + 16 : top
  for (const process of named("etcd")) bottom = etcdTop + place(process, inner.x, etcdTop)
  return Math.max(top, bottom) + padding - area.y
}

function cardOf(
  sheet: Sheet,
  { leases, members, etcd, registered }: ControlPlaneFacts,
  host: HostView,
  process: ProcessView,
): Card {
  const { t } = sheet
  const isRegistered = registered.has(host.name)
  const isFolded = sheet.fold >= fold.extras
  if (process.name === "etcd")
    return etcdMemberCard(sheet, host, process, { members, size: etcd.size, quorum: etcd.quorum, isRegistered })
  if (process.lease === undefined)
    return componentCard(sheet, host, process, { note: t("process>running"), isRegistered, isNoteOptional: isFolded })
  const lease = leases.find(({ name, expired, holder }) => name === process.name && !expired && holder !== "")
  const note = t(
    !lease ? "views>lease>none" : lease.holder === host.name ? "views>lease>holder" : "views>activity>standby",
  )
  return componentCard(sheet, host, process, {
    note,
    isRegistered,
    isStalled: !lease,
    isNoteOptional: isFolded && lease !== undefined && lease.holder !== host.name,
  })
}

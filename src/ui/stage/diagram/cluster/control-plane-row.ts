import type { HostView, ProcessView } from "../../../../worker/protocol/protocol.ts"
import { statusMessage } from "../../../widgets/shape.tsx"
import {
  balancerCard,
  cloudCard,
  isServing,
  registryCard,
  componentCard,
  describeControlPlane,
  externalCard,
  isHealthy,
} from "../cards/machine-cards.ts"
import { machineFault, machineMarks, quorumProblem } from "../cards/machine-cards.ts"
import { podCard, podWidthMin } from "../cards/pod-card.ts"
import { column, columnsOf, flow, lineWidth, slots, type Area } from "../layout/arrange.ts"
import { phrase, present, row, text, type Card } from "../layout/content.ts"
import { fold, level } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"
import { isNamed } from "../named.ts"
import { agents } from "../process-status.ts"
import { sentences } from "../scene.ts"
import { taintText } from "../taints.ts"
import { hasFailed, namesMachine, podsOn, type ClusterFacts } from "./facts.ts"
import { isLaptopOnTop, placeLaptop, showsDocker } from "./laptop.ts"

/** In a narrower pane, an idle cloud gives way. */
const widthForCloud = 1150
/** In a narrower pane, a healthy registry gives way to the control plane. */
const widthForRegistry = 860
/** In a narrower pane, the external machines stand in a column, or above a control plane of several machines. */
const widthForOneRow = 700
const machineWidthMin = 230

/** The control plane's machines, and beside them kubectl, the registry and the cloud. Returns the height. */
export function placeControlPlane(sheet: Sheet, facts: ClusterFacts, area: Area): number {
  const { gap, cardGap } = sheet.density
  const machines = (role: HostView["role"]): readonly HostView[] =>
    showsControlPlane(sheet, facts) ? facts.hosts.filter((host) => host.role === role) : []
  const planes = machines("control-plane")
  const externals = sheet.shows("external") ? externalCards(sheet, facts) : []
  const widths = externals.map((card) => ({ card, width: sheet.hold(`${card.id} width`, sheet.naturalWidth(card)) }))
  let y = area.y
  const advance = (height: number): void => void (y += height > 0 ? height + Math.min(gap, 6) : 0)

  if (showsDocker(sheet, facts) && !isLaptopOnTop(sheet, facts)) {
    const width = Math.min(area.width / 2, Math.max(0, ...widths.map((each) => each.width)))
    const laptop = placeLaptop(sheet, facts, { ...area, width: area.width - (width > 0 ? width + gap : 0) })
    advance(Math.max(laptop, column(sheet, externals, { x: area.x + area.width - width, y, width }, cardGap)))
    advance(placeMachines(sheet, facts, planes, { ...area, y }))
  } else if (planes.length === 0 || (area.width < widthForOneRow && planes.length > 1)) {
    advance(flow(sheet, externals, area, { gap: cardGap, isCentred: true }))
    advance(placeMachines(sheet, facts, planes, { ...area, y }))
  } else {
    const isInRow =
      planes.length === 1 &&
      area.width >= widthForOneRow &&
      (externals.length <= 2 || sheet.pane.width >= widthForCloud || sheet.density.level >= level.tight)
    const width = isInRow ? lineWidth(widths, cardGap) : Math.max(0, ...widths.map((each) => each.width))
    const x = area.x + area.width - width
    const flat = isInRow ? [] : externals.map((card): Card => ({ ...card, isFlat: true }))
    const heightMin = column(sheet, flat, { x, y, width }, 3)
    const beside = { ...area, width: area.width - (width > 0 ? width + gap : 0) }
    const height = placeMachines(sheet, facts, planes, beside, heightMin)
    let [left, tallest] = [x, height]
    for (const each of isInRow ? widths : []) {
      const rect = sheet.place(each.card, { x: left, y, width: each.width, height: Math.min(height, 72) })
      left += rect.width + cardGap
      tallest = Math.max(tallest, rect.height)
    }
    advance(tallest)
  }
  advance(placeMachines(sheet, facts, machines("etcd"), { ...area, y }))
  const problem = quorumProblem(sheet, facts.etcd, facts.nodes.size > 0)
  if (problem) advance(sheet.place(problem, { ...area, y }).height)
  return Math.max(0, y - Math.min(gap, 6) - area.y)
}

const needsAttention = (facts: ClusterFacts, host: HostView): boolean => hasFailed(host) || namesMachine(facts, host)

function showsControlPlane(sheet: Sheet, facts: ClusterFacts): boolean {
  const isNeeded = (host: HostView): boolean =>
    (host.role === "control-plane" || host.role === "etcd") &&
    (needsAttention(facts, host) || podsOn(facts, host.name).length > 0)
  const isAlone = !facts.hosts.some(({ role }) => role === "worker")
  const isKept =
    sheet.fold < fold.controllers || sheet.isSubject("control-plane") || isAlone || facts.hosts.some(isNeeded)
  return sheet.shows("control-plane") && isKept
}

/** Whether the cloud is healthy and unused. */
const isCloudIdle = (hosts: readonly HostView[]): boolean =>
  hosts.every(
    (host) =>
      host.role !== "cloud" ||
      (isHealthy(host) &&
        !host.loadBalancers?.length &&
        !host.volumes?.length &&
        host.processes.every(({ condition }) => condition === "running")),
  )

function hidesCloud(sheet: Sheet, { hosts, named }: ClusterFacts): boolean {
  const isAskedFor =
    (sheet.isPicked("external") && sheet.shows("control-plane")) || named.some((key) => key.includes("cloud"))
  return sheet.pane.width < widthForCloud && isCloudIdle(hosts) && !isAskedFor
}

function externalCards(sheet: Sheet, facts: ClusterFacts): readonly Card[] {
  const { named } = facts
  const isKept = sheet.fold < fold.extras || sheet.isSubject("external")
  const hosts = facts.hosts.filter((host) => isKept || needsAttention(facts, host))
  const isCrowded = sheet.shows("control-plane") && sheet.pane.width < widthForRegistry
  const machines = hosts.filter(
    (host) =>
      (host.role === "laptop" && !showsDocker(sheet, facts)) ||
      host.role === "load-balancer" ||
      (host.role === "registry" && (!isCrowded || !isServing(host) || isNamed(named, host.name))),
  )
  const cloud = hidesCloud(sheet, facts) ? undefined : hosts.find(({ role }) => role === "cloud")
  return present(
    ...machines.map((host) =>
      host.role === "registry"
        ? registryCard(sheet, host, facts.graph.images?.[host.name])
        : (host.role === "load-balancer" ? balancerCard : externalCard)(sheet, host),
    ),
    cloudCard(sheet, cloud),
  )
}

/** Places machines side by side, with equal heights in each row. */
function placeMachines(
  sheet: Sheet,
  facts: ClusterFacts,
  hosts: readonly HostView[],
  area: Area,
  heightMin = 0,
): number {
  const gap = Math.min(10, sheet.density.gap)
  const columns = columnsOf(hosts.length, Math.floor((area.width + gap) / (machineWidthMin + gap)))
  const width = Math.floor((area.width + gap) / columns - gap)
  let y = area.y
  for (let first = 0; first < hosts.length; first += columns) {
    const cells = hosts.slice(first, first + columns).map((host, i) => ({ host, x: area.x + i * (width + gap) }))
    const placeAll = (target: Sheet, top: number): number =>
      Math.max(...cells.map(({ host, x }) => placeMachine(target, facts, host, { x, y: top, width })))
    const needed = heightMin > 0 ? sheet.measure((scratch) => placeAll(scratch, y)) : 0
    const height = Math.max(heightMin, placeAll(sheet, y + Math.max(0, Math.floor((heightMin - needed) / 2))))
    for (const { host, x } of cells)
      sheet.group(host.name, { x, y, width, height }, { frame: "group", marks: machineMarks(!isHealthy(host)) })
    y += height + gap
  }
  return Math.max(0, y - gap - area.y)
}

const paddings = [8, 6, 5, 4, 4]

function placeMachine(sheet: Sheet, facts: ClusterFacts, host: HostView, area: Area): number {
  const { density } = sheet
  const padding = paddings[density.level] ?? 0
  const inner = { x: area.x + padding, y: area.y + padding, width: area.width - 2 * padding }
  const isAlone = host.role === "control-plane" && facts.hosts.filter(({ role }) => role === host.role).length === 1
  const isCollapsed = sheet.pane.width < widthForOneRow && !sheet.showsDetail("control-plane", level.dense)
  const isOptional = (name: string): boolean =>
    isCollapsed || agents.includes(name) || (name === "cloud-controller-manager" && hidesCloud(sheet, facts))
  // An optional process appears when it fails or a lesson names it. Its actions are in the machine's menu.
  const processes = host.processes.filter(({ name, inContainer, condition }) => {
    const hasFailed = host.condition === "up" && condition !== "running"
    return !inContainer && (!isOptional(name) || hasFailed || isNamed(facts.named, `${host.name}/${name}`))
  })
  const cards = processes.map((process) => component(sheet, facts, host, process, isAlone))
  const heading = machineHeading(sheet, facts, host, isAlone)
  const headingWidth = sheet.holdLoosely(`${host.name} heading`, sheet.naturalWidth(heading)) + 4
  const options = {
    gap: density.cardGap + 1,
    parent: host.name,
    fills: true,
    slack: density.level < level.tight ? 4 : 0,
  }
  const cardsWidth = lineWidth(
    cards.map((card) => ({ width: sheet.naturalWidth(card) })),
    options.gap,
  )
  let height: number
  if (inner.width - headingWidth >= Math.min(cardsWidth, 480) && (isAlone || cards.length === 1)) {
    const beside = { ...inner, x: inner.x + headingWidth + 4, width: inner.width - headingWidth - 4 }
    height = flow(sheet, cards, beside, options)
    height = sheet.place(heading, { ...inner, x: inner.x + 4, width: headingWidth - 4, height }, host.name).height
  } else {
    const headingArea = { ...inner, x: inner.x + 4, width: inner.width - 4 }
    height = sheet.place(heading, headingArea, host.name).height
    if (cards.length > 0) height += 2 + flow(sheet, cards, { ...inner, y: inner.y + height + 2 }, options)
  }
  const podsHeight = placePods(sheet, facts, host, {
    x: inner.x + 16,
    y: inner.y + height + 5,
    width: inner.width - 16,
  })
  return 2 * padding + height + (podsHeight > 0 ? podsHeight + 5 : 0)
}

/** The Pods on a control plane machine, other than those that are drawn as its components. */
function placePods(sheet: Sheet, facts: ClusterFacts, host: HostView, area: Area): number {
  const pods = podsOn(facts, host.name).filter(
    ({ object }) => !host.processes.some(({ name }) => object.name === `${name}-${host.name}`),
  )
  const gap = 12
  const widthMin = sheet.hold(`${host.name} pods`, Math.max(200, ...pods.map((pod) => podWidthMin(sheet, pod))))
  const count = Math.max(1, Math.floor((area.width + gap) / (widthMin + gap)))
  const width = Math.floor((area.width + gap) / count - gap)
  return slots(
    sheet,
    pods.map((pod) => ({ card: podCard(sheet, pod, width), width })),
    area,
    { name: host.name, parent: host.name, columns: Array.from({ length: count }, (_, i) => i * (width + gap)), gap: 4 },
  )
}

function machineHeading(sheet: Sheet, { nodes, graph }: ClusterFacts, host: HostView, isAlone: boolean): Card {
  const { t, density } = sheet
  const node = nodes.get(host.name)
  const taints = node?.taints.map(taintText).join(", ")
  const nodeStatus = graph.terminating?.includes(`nodes/${host.name}`) ? "terminating" : (node?.status ?? "ready")
  const nodeProblem =
    nodeStatus !== "ready" ? t(statusMessage(nodeStatus)) : node?.unschedulable && t("diagram>cordoned")
  const nodeState = nodeProblem && t("views>cluster>nodeState", { state: nodeProblem })
  const name = phrase(text(isAlone ? t("diagram>controlPlane") : host.name, "name", density.body))
  const note = isHealthy(host) && nodeState && phrase(text(nodeState, "problem", density.small))
  const zone =
    isHealthy(host) &&
    !isAlone &&
    sheet.showsDetail("scheduling", level.snug) &&
    phrase(text(host.zone, "muted", density.small))
  const fault = machineFault(sheet, host)
  return {
    id: host.name,
    frame: "none",
    description: sentences(describeControlPlane(t, host), nodeState, taints && t("spoken>taints", { taints })),
    rows: isAlone && density.level < level.tight ? [row(name), row(zone, note, fault)] : [row(name, note, zone, fault)],
  }
}

function component(sheet: Sheet, facts: ClusterFacts, host: HostView, process: ProcessView, isAlone: boolean): Card {
  const { t } = sheet
  const { etcd, graph, nodes } = facts
  const role = (): string | undefined => {
    if (process.leaderless) return t("diagram>leaderless")
    if (process.leads === false) return t(process.lease ? "views>activity>standby" : "views>raft>follower")
    if (process.leads && !isAlone) return t("views>raft>leader")
    return undefined
  }
  const showsRevision =
    process.name === "etcd" && etcd !== undefined && role() === undefined && sheet.density.level < level.tight
  const activity = (): string => {
    if (showsRevision) return t("views>activity>revision", { revision: etcd.revision })
    if (process.name !== "kube-scheduler") return t("process>running")
    return t("views>activity>pending", { count: graph.unscheduled })
  }
  return componentCard(sheet, host, process, {
    note: role() ?? activity(),
    showsRevision,
    isRegistered: nodes.has(host.name),
    // A cluster that is still booting has no etcd leader either.
    isStalled: etcd !== undefined && etcd.state !== "healthy" && nodes.size > 0,
    isNoteOptional: isAlone || !process.leads,
  })
}

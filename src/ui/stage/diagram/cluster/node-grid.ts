import type { GraphObject } from "../../../../worker/protocol/diagram.ts"
import type { Appearance } from "../cards/appearance.ts"
import { isHealthy, machineMarks } from "../cards/machine-cards.ts"
import { nodeFooter, nodeHeading, type Worker } from "../cards/node-cards.ts"
import { podCard, podHeight, podWidthMin } from "../cards/pod-card.ts"
import { columnsOf, slots, type Area } from "../layout/arrange.ts"
import { phrase, row, text, type Card } from "../layout/content.ts"
import { fold, level, textSizeMin } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"
import { textWidth } from "../layout/text-width.ts"
import type { Rect } from "../../../widgets/rect.ts"
import { factText } from "../scene.ts"
import { isNamed } from "../named.ts"
import { areSettled, podServices, podsOn, withRole, type ClusterFacts } from "./facts.ts"
import { foldPods } from "./folded-pods.ts"
import { meterCard, metersOf, type Meter } from "./meters.ts"

/** Three nodes still stand in a row on a phone. More than three wrap sooner. Each includes a gap. */
const widthsMin = { ofFew: 126, ofMany: 186 }
const fewMax = 3
/** By level of detail. */
const paddings = [12, 10, 8, 7, 6]
const sectionGaps = [10, 8, 6, 5, 5]
/** The width from which Pods stand side by side. Long names need more. */
const podWidths = [236, 200, 230, 170, 110]
/** Between Pods that stand side by side. */
const podColumnGap = 6

/** The worker machines. One that was removed keeps its place while it has Pods, or a lesson names it. */
export function workersOf(facts: ClusterFacts): readonly Worker[] {
  const { hosts, nodes, graph, named } = facts
  const zones = new Set<string>()
  const workers: Worker[] = hosts
    .filter(({ role }) => role === "worker")
    .map((host) => ({
      host,
      node: nodes.get(host.name),
      allocation: graph.allocation[host.name],
      images: graph.images?.[host.name],
      marks: graph.nodeMarks?.[host.name],
      isTerminating: graph.terminating?.includes(`nodes/${host.name}`),
      isFirstOfZone: zones.size < zones.add(host.zone).size,
    }))
  for (const name of graph.removedMachines ?? []) {
    const isRelevant = podsOn(facts, name).length > 0 || isNamed(named, name)
    if (!isRelevant || hosts.some((host) => host.name === name)) continue
    const next = workers.findIndex(({ host }) => host.name.localeCompare(name, "en", { numeric: true }) > 0)
    workers.splice(next < 0 ? workers.length : next, 0, {
      host: { name, role: "worker", zone: "", address: "", condition: "down", cut: false, processes: [] },
      node: nodes.get(name),
      allocation: undefined,
      isFirstOfZone: false,
      isRemoved: true,
    })
  }
  return workers
}

/** The space to the left of a node's Pods, in which wires descend. */
function gutterOf(sheet: Sheet, facts: ClusterFacts, nodeWidth: number): number {
  if (!sheet.shows("services") && !sheet.shows("users")) return paddings[sheet.density.level] ?? 0
  if (nodeWidth < widthsMin.ofMany - 40) return 10
  return sheet.shows("services") && podServices(facts).length > 1 ? 20 : 14
}

/** How many nodes stand in a row. Neither the pane's height nor the level of detail changes it. */
export function nodeColumns(workers: readonly Worker[], paneWidth: number): number {
  const longestName = Math.max(0, ...workers.map(({ host }) => textWidth(host.name, textSizeMin, "bold")))
  const widthMin = Math.max(
    workers.length <= fewMax ? widthsMin.ofFew : widthsMin.ofMany,
    Math.min(216, longestName + 76),
  )
  return columnsOf(workers.length, Math.floor(paneWidth / widthMin))
}

/** At the fold `nodes`, a narrow pane has its nodes in one column. Their text then wraps less. */
export const columnsIn = (sheet: Sheet, workers: readonly Worker[], paneWidth: number): number =>
  sheet.fold >= fold.nodes && workers.length <= fewMax && paneWidth < fewMax * widthsMin.ofMany
    ? 1
    : nodeColumns(workers, paneWidth)

/** What all nodes have in common, so that they and their Pods look alike. */
interface NodeStyle {
  readonly gutter: number
  /** The height above the Pods that a band across the nodes takes. */
  readonly headroom: number
  readonly meters: readonly Meter[]
  readonly podColumns: number
}

function podColumnsOf(sheet: Sheet, facts: ClusterFacts, nodes: readonly string[], width: number): number {
  const name = `pod columns in ${width}`
  const before = sheet.recall(name)
  if (before !== undefined) return sheet.remember(name, before)
  const { level: current } = sheet.density
  const byNode = nodes.map((node) => podsOn(facts, node))
  const most = Math.max(1, ...byNode.map(({ length }) => length))
  const needs = byNode
    .flat()
    .map((pod) => podWidthMin(sheet, pod))
    .toSorted((a, b) => a - b)
  const typical = Math.max(
    podWidths[current] ?? 0,
    needs[Math.floor(needs.length / 2)] ?? 0,
    sheet.display.facts.length > 0 || most <= 2 ? 160 : 0,
  )
  const fitting = Math.max(1, Math.floor((width + podColumnGap) / (typical + podColumnGap)))
  return sheet.remember(name, current >= level.dense ? Math.min(fitting, most) : fitting)
}

/** The worker nodes with their Pods. They share the height that `area` has to spare. Returns the height. */
export function placeNodes(sheet: Sheet, facts: ClusterFacts, area: Rect, headroom: number): number {
  const { gap } = sheet.density
  const open = facts.openNode?.blockOf(sheet, area.width)
  const all = workersOf(facts)
  const workers = all.filter(({ host }) => host.name !== facts.openNode?.name)
  const columns = columnsIn(sheet, all, area.width + 2 * sheet.density.margin)
  const rowCount = Math.ceil(workers.length / columns)
  const width = Math.floor((area.width + gap) / columns - gap)
  const gutter = gutterOf(sheet, facts, width)
  const names = workers.map(({ host }) => host.name)
  const podColumns = podColumnsOf(sheet, facts, names, width - gutter - (paddings[sheet.density.level] ?? 0))
  const style = { gutter, headroom, podColumns, meters: metersOf(sheet, facts, names) }
  const rows = Array.from({ length: rowCount }, (_, i) => workers.slice(i * columns, (i + 1) * columns))
  const needs = rows.map((cells) =>
    Math.max(
      ...cells.map((worker) =>
        sheet.measure((scratch) => placeNode(scratch, facts, worker, { x: 0, y: 0, width, height: 0 }, style)),
      ),
    ),
  )
  const heights = rowHeights(sheet, needs, area.height - gap * (rowCount - 1) - (open ? open.height + gap : 0))
  let y = area.y
  for (const [index, cells] of rows.entries()) {
    const height = heights[index] ?? 0
    for (const [i, worker] of cells.entries())
      placeNode(sheet, facts, worker, { x: area.x + i * (width + gap), y, width, height }, style)
    y += height + gap
  }
  // An open node takes a whole row.
  if (open) sheet.links.push(...open.place({ ...open, x: area.x, y }, undefined))
  return Math.max(0, y + (open?.height ?? -gap) - area.y)
}

/** Rows keep their heights, so that a new Pod uses the room in its own node. The lowest rows give way first. */
function rowHeights(sheet: Sheet, needs: readonly number[], available: number): readonly number[] {
  const total = (heights: readonly number[]): number => heights.reduce((sum, height) => sum + height, 0)
  const share = Math.max(0, Math.floor((available - total(needs)) / needs.length))
  const name = (index: number): string => `node row ${index} of ${needs.length}`
  const heights = needs.map((need, index) => Math.max(need, sheet.recall(name(index)) ?? need + share))
  for (let index = needs.length - 1; index >= 0; index--) {
    const height = heights[index] ?? 0
    heights[index] = sheet.remember(name(index), Math.max(needs[index] ?? 0, height - (total(heights) - available)))
  }
  return heights
}

/** Places one node in `rect`: its Pods at the top, where requests arrive, and its name at the bottom. Returns the height that it needs. */
function placeNode(sheet: Sheet, facts: ClusterFacts, worker: Worker, rect: Rect, style: NodeStyle): number {
  const { gutter, headroom, podColumns } = style
  const { t, density } = sheet
  const { host, node } = worker
  const [padding = 0, gap = 0] = [paddings[density.level], sectionGaps[density.level]]
  const inner = { x: rect.x + gutter, width: rect.width - gutter - padding }
  const y = rect.y + padding + headroom
  const pods = placePods(sheet, facts, worker, { ...inner, y }, podColumns)
  // A narrow node lets its heading start below the wires.
  const head = inner.width < 170 ? { x: rect.x + padding, width: rect.width - padding - 2 } : inner
  const disclosure = host.unobserved || worker.isRemoved ? undefined : ("closed" as const)
  const sections = [
    { card: { ...nodeHeading(sheet, worker, head.width), disclosure }, area: head },
    { card: meterCard(sheet, facts, host.name, style.meters, inner.width), area: inner },
    { card: nodeFooter(sheet, worker, staleNote(sheet, facts, worker)), area: inner },
  ]
  const bottom = rect.y + rect.height
  let below = padding
  for (const { card, area } of sections) {
    const height = card ? sheet.heightOf(card, area.width) : 0
    if (!card || height === 0) continue
    sheet.place(card, { ...area, y: bottom - below - height }, host.name)
    below += height + gap
  }
  const isUnlisted = host.unobserved && (!node || node.seen)
  const rows = [
    row(phrase(text(t(isUnlisted ? "views>cluster>listPods" : "views>cluster>noPods"), "muted", density.small))),
  ]
  const empty: Card = { id: `empty:${host.name}`, frame: "none", isCentred: true, rows }
  if (pods.isEmpty && !worker.isRemoved && sheet.heightOf(empty, inner.width) <= bottom - below - y)
    sheet.place(empty, { ...inner, y, height: bottom - below - y }, host.name)
  const isBroken = !isHealthy(host) || (node !== undefined && node.status !== "ready")
  sheet.group(host.name, rect, { frame: "group", marks: machineMarks(isBroken) })
  // A broken node gets no more Pods, so its footer can have their place.
  return y - rect.y + Math.max(isBroken ? pods.height : pods.heightWithReserve, podHeight(sheet)) + below
}

const isUnreachable = ({ problem }: GraphObject): boolean =>
  typeof problem === "object" && (problem.say === "nodeUnreachable" || problem.say === "evictionDue")

/** What an unreachable node means for its Pods, said once for all of them. */
function staleNote({ t }: Sheet, facts: ClusterFacts, { host, node }: Worker): string {
  const pods = podsOn(facts, host.name).filter(({ object }) => isUnreachable(object))
  const times = pods.flatMap(
    ({ object: { problem } }) => (typeof problem === "object" && problem.about?.["time"]) || [],
  )
  const [time] = times.map(String).toSorted()
  if (time !== undefined) return t("views>cluster>eviction", { time })
  if (pods.length > 0) return t("views>cluster>stalePods")
  return !isHealthy(host) && node?.status === "ready" ? t("views>cluster>unnoticed") : ""
}

interface PlacedPods {
  readonly isEmpty: boolean
  readonly height: number
  readonly heightWithReserve: number
}

function placePods(
  sheet: Sheet,
  facts: ClusterFacts,
  { host: { name }, isRemoved }: Worker,
  area: Area,
  count: number,
): PlacedPods {
  const { level: current, cardGap } = sheet.density
  const pods = podsOn(facts, name)
  const narrow = Math.floor((area.width + podColumnGap) / count - podColumnGap)
  const problemOf = ({ object }: Appearance): string =>
    isRemoved || isUnreachable(object) ? "" : factText(sheet.t, object.problem)
  // Where room is short, one Pod states the problem for its siblings on all nodes.
  const isFirstWithProblem = (pod: Appearance): boolean =>
    current < level.tight ||
    pod ===
      withRole(facts, "pod").find(
        ({ object }) =>
          object.pod?.node &&
          object.workload === pod.object.workload &&
          factText(sheet.t, object.problem) === problemOf(pod),
      )
  const { single, shared } = foldPods(sheet, facts, name, pods, (pod) =>
    isFirstWithProblem(pod) ? problemOf(pod) : "",
  )
  const items = single.map((pod) => {
    const showsProblem = !pod.object.problem || (problemOf(pod) !== "" && isFirstWithProblem(pod))
    const needsRow = (current >= level.dense && showsProblem && pod.object.problem) || podWidthMin(sheet, pod) > narrow
    const width = needsRow ? area.width : narrow
    return { card: podCard(sheet, pod, width, { showsProblem }), width }
  })
  items.push(...shared.map((card) => ({ card, width: sheet.naturalWidth(card) > narrow ? area.width : narrow })))
  const columns = Array.from({ length: count }, (_, i) => i * (narrow + podColumnGap))
  const height = slots(sheet, items, area, {
    name,
    parent: name,
    rises: areSettled(pods),
    columns,
    gap: count > 1 ? Math.max(5, cardGap) : cardGap,
  })
  const reservedRows = Math.ceil((pods.length + sheet.reserve) / count) - Math.ceil(pods.length / count)
  return { isEmpty: pods.length === 0, height, heightWithReserve: height + reservedRows * (podHeight(sheet) + cardGap) }
}

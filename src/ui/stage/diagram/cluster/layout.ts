import { callLinks } from "../call-links.ts"
import { withFaultyParts } from "../faulty-parts.ts"
import { densities, foldingScales, level } from "../layout/density.ts"
import type { Drawing, Subject } from "../layout/layout.ts"
import type { Sheet } from "../layout/sheet.ts"
import { textWidth } from "../layout/text-width.ts"
import { placeTiles } from "../overview/layout.ts"
import type { Size } from "../../../widgets/rect.ts"
import { centresIn, hasAreas, placeAreas, regionsOf } from "./areas.ts"
import { attachmentLinks, placeAttachments } from "./attachment-cards.ts"
import { bandHeight, placeBand } from "./band.ts"
import { placeControlPlane } from "./control-plane-row.ts"
import { withRole, type ClusterFacts } from "./facts.ts"
import { flowOf, type Flow } from "./flow.ts"
import { foldedDisplay } from "./folds.ts"
import { isLaptopOnTop, placeLaptop } from "./laptop.ts"
import { columnsIn, nodeColumns, placeNodes, workersOf } from "./node-grid.ts"
import { placeRequestRows } from "./request-rows.ts"
import { channelId, floorId, requestLinks } from "./request-links.ts"
import { startLinks } from "./start-links.ts"
import { placeWorkloads } from "./workload-row.ts"

const widthMax = 1600
/** What the nodes may grow by, beyond what they need. */
const stretchMax = 12
const extraGapMax = 22
/** The height above the nodes in which wires fan out, and that below them for a workload's arrows, by level of detail. */
const channels = [40, 34, 26, 20, 18]
const arrowGaps = [14, 12, 4, 0, 0]
const callTrackHeight = 10
/** What a node needs around the name of a Pod. */
const nodeInset = 108
const nameWidthRange = { min: 156, max: 220 }
/** A node whose Pods have shortened names. */
const shortNodeWidth = 224
/** The width that a node needs for its padding and a Pod's name, by level of detail. */
const nodeWidthsMin = [210, 180, 160, 0]

function firstLevelOf(facts: ClusterFacts, { width }: Size): number {
  const nodeWidth = width / nodeColumns(workersOf(facts), width)
  return nodeWidthsMin.findIndex((min) => nodeWidth >= min)
}

/** The width at which the nodes show the names of their Pods whole. */
function comfortableWidthOf(facts: ClusterFacts, pane: Size): number {
  const names = withRole(facts, "pod").map(({ object }) => textWidth(object.name, densities[0].body))
  const nodeWidth = nodeInset + Math.min(nameWidthRange.max, Math.max(nameWidthRange.min, ...names))
  const count = workersOf(facts).length
  // A row of nodes would leave most of a high pane empty, so there larger text is worth a shortened name.
  if (count <= 3 && pane.height > 0.55 * pane.width) return count === 3 ? 3 * shortNodeWidth : 2 * nodeWidth
  return count <= 2 ? 3 * (nodeInset + nameWidthRange.min) : nodeWidth * (count === 4 ? 4 : 3)
}

/** What runs where. Requests come from the top, control from the bottom, and the nodes with their Pods are between. */
export function clusterSubject(facts: ClusterFacts): Subject {
  const { graph, hosts, nodes, visits, overview } = facts
  const problems = graph.objects.filter(({ problem }) => problem).length
  const taints = [...nodes.values()].reduce((total, node) => total + node.taints.length, 0)
  const unready = graph.objects.filter(({ look }) => look !== "ready").length + graph.unscheduled
  const cards = graph.objects.length + hosts.length + visits.sources.length + visits.entrances.length
  return {
    comfortableWidth: (pane) => (overview ? Infinity : comfortableWidthOf(facts, pane)),
    key: overview ? "overview" : `cards ${facts.openNode?.name}`,
    scales: foldingScales,
    displayAt: (step, display) => foldedDisplay(facts, withFaultyParts(display, graph), step),
    keptInView: facts.openNode ? [`${facts.openNode.name}:disk`, facts.openNode.name] : [],
    firstLevel: (pane) => (overview ? level.tight : firstLevelOf(facts, pane)),
    load: cards + 2 * problems + unready + taints + Number(facts.etcd?.state !== "healthy"),
    draw: (sheet) => drawCluster(sheet, facts),
  }
}

/** A part of the spare height goes between the rows, where the wires run. */
function drawCluster(sheet: Sheet, facts: ClusterFacts): Drawing {
  const workers = workersOf(facts)
  const hasOneRowOfNodes =
    sheet.shows("nodes") &&
    !facts.overview &&
    workers.length > 0 &&
    columnsIn(sheet, workers, widthOf(sheet, facts)) === workers.length
  const flow = flowOf(sheet, facts, { hasOneRowOfNodes, hasAreas: hasAreas(sheet, facts) })
  const heightWith = (extraGap: number): number =>
    sheet.measure((scratch) => placeRows(scratch, facts, flow, extraGap).height)
  const before = sheet.recall("extra gap")
  const isKept = before !== undefined && heightWith(before) <= sheet.pane.height
  const extraGap = isKept
    ? before
    : Math.max(0, Math.min(extraGapMax, Math.floor((sheet.pane.height - heightWith(0)) / 8)))
  const size = placeRows(sheet, facts, flow, sheet.remember("extra gap", extraGap))
  const { t, rects } = sheet
  const links = [
    ...requestLinks(sheet, facts, flow),
    ...startLinks(sheet, facts),
    ...sheet.links,
    ...attachmentLinks(t, facts, rects),
    ...callLinks(t, facts, rects),
  ]
  return { ...size, links }
}

const widthOf = ({ pane }: Sheet, { overview }: ClusterFacts): number =>
  overview ? pane.width : Math.min(pane.width, widthMax)

function placeRows(sheet: Sheet, facts: ClusterFacts, flow: Flow, extraGap: number): Size {
  const { pane, density } = sheet
  const { margin, gap } = density
  const width = widthOf(sheet, facts)
  const area = { x: margin, width: width - 2 * margin }
  const regions = hasAreas(sheet, facts) ? regionsOf(sheet, facts, flow, area) : undefined
  const above = placeRequestRows(
    sheet,
    facts,
    flow,
    { ...area, y: margin },
    { extraGap, below: centresIn(regions ?? []) },
  )
  const hasCalls = (facts.graph.calls?.length ?? 0) > 0 && density.level < level.packed
  const callTrack = sheet.hold("call track", hasCalls ? callTrackHeight : 0)
  const channel = above > 0 ? (channels[density.level] ?? 0) + 2 * extraGap + callTrack : flow.band ? gap : 0
  sheet.rects.set(channelId, { ...area, y: margin + above, height: channel })
  let y = margin + above + channel
  if (isLaptopOnTop(sheet, facts)) y += placeLaptop(sheet, facts, { ...area, y }) + (sheet.shows("nodes") ? gap : 0)

  // Without workers the Pods run on the control plane, which then takes the place of the nodes.
  const isSingleNode = sheet.shows("nodes") && !facts.overview && workersOf(facts).length === 0
  const placeControl = (target: Sheet, top: number): number => {
    const arrows = sheet.shows("workloads") && sheet.shows("nodes") ? (arrowGaps[density.level] ?? 0) + extraGap : 0
    const lead = top > margin ? gap + arrows : 0
    const workloads = (regions ? placeAttachments : placeWorkloads)(target, facts, { ...area, y: top + lead })
    const next = workloads > 0 ? lead + workloads + gap : Math.min(lead, gap)
    const planes = isSingleNode ? 0 : placeControlPlane(target, facts, { ...area, y: top + next })
    return planes > 0 ? next + planes : workloads > 0 ? lead + workloads : 0
  }
  const below =
    sheet.measure((scratch) => placeControl(scratch, y + Number(sheet.shows("nodes") || regions !== undefined))) +
    margin

  // The control rows stay at the bottom, and the nodes take up what the rows above and below them gain or lose.
  if (regions) y += placeAreas(sheet, facts, regions, y)
  else if (sheet.shows("nodes")) {
    const headroom = bandHeight(sheet, facts, flow, area.width)
    const place = (target: Sheet, height: number): number => {
      const rect = { ...area, y, height }
      if (isSingleNode) return placeControlPlane(target, facts, rect)
      return facts.overview ? placeTiles(target, facts, rect) : placeNodes(target, facts, rect, headroom)
    }
    const needed = y + sheet.measure((scratch) => place(scratch, 0)) + below
    const preferred = facts.overview ? pane.height : needed + stretchMax
    const name = facts.overview ? `height in ${pane.height}` : "height"
    const before = sheet.recall(name) ?? preferred
    const height = sheet.remember(name, Math.min(pane.height, before >= needed ? before : needed + stretchMax))
    const nodesHeight = place(sheet, height - y - below)
    placeBand(sheet, facts, flow, { ...area, y })
    y += nodesHeight
  }
  sheet.rects.set(floorId, { ...area, y, height: 0 })
  return { width, height: y + placeControl(sheet, y) + margin }
}

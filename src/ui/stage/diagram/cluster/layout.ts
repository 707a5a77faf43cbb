import { callLinks } from "../call-links.ts"
import { densities, level } from "../layout/density.ts"
import type { Drawing, Subject } from "../layout/layout.ts"
import type { Sheet } from "../layout/sheet.ts"
import { textWidth } from "../layout/text-width.ts"
import { placeTiles } from "../overview/layout.ts"
import type { Size } from "../rect.ts"
import { placeControlPlane } from "./control-plane-row.ts"
import { withRole, type ClusterFacts } from "./facts.ts"
import { withTags } from "./membership.ts"
import { nodeColumns, placeNodes, workersOf } from "./node-grid.ts"
import { channelId, clusterWires } from "./routes.ts"
import { placeServices } from "./service-row.ts"
import { placeWorkloads } from "./workload-row.ts"

const widthMax = 1600
/** What the nodes may grow by, beyond what they need. */
const stretchMax = 12
const extraGapMax = 10
/** The height of the band between the nodes and the Services, by level of detail. */
const channels = [36, 28, 24, 18, 16]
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

/** What runs where: the control plane, workloads, nodes with their Pods, and the Services in front of them. */
export function clusterSubject(facts: ClusterFacts): Subject {
  const { graph, hosts, nodes, overview } = facts
  const problems = graph.objects.filter(({ problem }) => problem).length
  const taints = [...nodes.values()].reduce((total, node) => total + node.taints.length, 0)
  const unready = graph.objects.filter(({ look }) => look !== "ready").length + graph.unscheduled
  const tagged = withTags(facts)
  return {
    comfortableWidth: (pane) => (overview ? Infinity : comfortableWidthOf(facts, pane)),
    key: overview ? "overview" : "cards",
    firstLevel: (pane) => (overview ? level.tight : firstLevelOf(facts, pane)),
    links: (t, rects) => callLinks(t, facts, rects),
    load:
      graph.objects.length + 2 * problems + unready + hosts.length + taints + Number(facts.etcd?.state !== "healthy"),
    draw: (sheet) => drawCluster(sheet, sheet.shows("services") ? tagged : facts),
  }
}

/** A part of the spare height goes between the rows. */
function drawCluster(sheet: Sheet, facts: ClusterFacts): Drawing {
  const spare = (): number => sheet.pane.height - sheet.measure((scratch) => placeRows(scratch, facts, 0).height)
  const extraGap = sheet.recall("extra gap") ?? Math.max(0, Math.min(extraGapMax, Math.floor(spare() / 5)))
  const size = placeRows(sheet, facts, sheet.remember("extra gap", extraGap))
  return { ...size, wires: clusterWires(facts, sheet) }
}

function placeRows(sheet: Sheet, facts: ClusterFacts, extraGap: number): Size {
  const { pane, density } = sheet
  const { margin, gap } = density
  const width = facts.overview ? pane.width : Math.min(pane.width, widthMax)
  const area = { x: margin, width: width - 2 * margin }
  const after = (top: number, height: number): number => (height > 0 ? top + height + gap + extraGap : top)
  // Without workers the Pods run on the control plane, which then stands between their workloads and their Services.
  const isSingleNode = sheet.shows("nodes") && !facts.overview && workersOf(facts).length === 0
  let y = isSingleNode ? margin : after(margin, placeControlPlane(sheet, facts, { ...area, y: margin }))
  // The workloads and the tray stand beside a first row that has only a few external machines.
  const left = Math.max(margin, ...sheet.boxes.map(({ rect }) => rect.x + rect.width + gap))
  const second = left < width / 3 ? { x: left, y: margin, width: width - margin - left } : { ...area, y }
  y = Math.max(y, after(second.y, placeWorkloads(sheet, facts, second)))
  // The place that is kept free for the tray has a counterweight below, so that the cards look centred.
  const counterweight = sheet.hold("counterweight", sheet.boxes.length === 0 ? y - margin : 0)
  const servicesHeight = sheet.measure((scratch) => placeServices(scratch, facts, { ...area, y: 0 }))
  const hasCalls = (facts.graph.calls?.length ?? 0) > 0 && density.level < level.packed
  const callTrack = sheet.hold("call track", hasCalls ? callTrackHeight : 0)
  const channel = servicesHeight > 0 && sheet.shows("nodes") ? (channels[density.level] ?? 0) + extraGap + callTrack : 0
  const below = channel + servicesHeight + margin

  // The Services stay at the bottom, and the nodes take up what the rows above and below them gain or lose.
  if (sheet.shows("nodes")) {
    const place = isSingleNode ? placeControlPlane : facts.overview ? placeTiles : placeNodes
    const needed = y + sheet.measure((scratch) => place(scratch, facts, { ...area, y, height: 0 })) + below
    const preferred = facts.overview ? pane.height : needed + stretchMax
    const name = facts.overview ? `height in ${pane.height}` : "height"
    const before = sheet.recall(name) ?? preferred
    const height = sheet.remember(name, Math.min(pane.height, before >= needed ? before : needed + stretchMax))
    y += place(sheet, facts, { ...area, y, height: height - y - below })
  }
  sheet.rects.set(channelId, { ...area, y, height: channel })
  placeServices(sheet, facts, { ...area, y: y + channel })
  const bottom = y + below
  return { width, height: Math.max(bottom, Math.min(pane.height, bottom + counterweight)) }
}

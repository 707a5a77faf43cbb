import { groupBy } from "../../../../core/base/group.ts"
import type { GraphEdge, GraphObject, ObjectGraph } from "../../../../worker/protocol/diagram.ts"
import type { Visits } from "../../../../worker/protocol/visits.ts"
import type { Display } from "../direction.ts"
import { callLinks } from "../call-links.ts"
import type { Appearance } from "../cards/appearance.ts"
import { detailRow, objectCard, terminatingPhrase } from "../cards/object-card.ts"
import { partOf } from "../cards/parts.ts"
import { podCard, podHeight } from "../cards/pod-card.ts"
import { flow, slots } from "../layout/arrange.ts"
import { phrase, row, text, type Card } from "../layout/content.ts"
import { level } from "../layout/density.ts"
import type { Drawing, Subject } from "../layout/layout.ts"
import type { Link } from "../layout/router.ts"
import type { Sheet } from "../layout/sheet.ts"
import { textWidth } from "../layout/text-width.ts"
import { across, alongLeft, labelSize, type Wire } from "../layout/wire.ts"
import { centre, type Point, type Rect } from "../rect.ts"
import { factText } from "../scene.ts"
import { allLinks, drawnLinks } from "../visits/flow-links.ts"
import { sourceCards } from "../visits/source-card.ts"
import { columnsOf, type Column } from "./columns.ts"
import { deliveryWires, gutterWidth, isDelivery, placeDelivery } from "./delivery.ts"
import { tabulate, type ColumnRole, type Table } from "./table.ts"

export interface ApplicationFacts {
  readonly graph: ObjectGraph
  readonly appearances: ReadonlyMap<string, Appearance>
  readonly visits: Visits
  /** Whether the graph has only a few Pods of each workload. */
  readonly isSampled: boolean
}

/** With more rows than this, cards shrink to one line when space is short. */
const detailedMax = 7
/** A narrower Service would spread its ports and selector over many lines. */
const detailedWidthMin = 140
/** A repository and an Application fit side by side, however few columns there are. */
const deliveryWidthMin = 800
/** Between the cards of different roles in one column, by level of detail. */
const roleGaps = [20, 16, 14, 12, 10]
const offCentreMax = 40
/** Between rows, by level of detail. */
const rowGaps = [20, 14, 10, 6, 5]

/**
 * The graph without the parts that are not shown, except for the objects that `include` names. Without ReplicaSets, a
 * workload points at its Pods.
 */
export function shownGraph(graph: ObjectGraph, { parts, include }: Pick<Display, "parts" | "include">): ObjectGraph {
  const isShown = (object: GraphObject): boolean =>
    include.includes(object.key) || parts.some((part) => part === (partOf(object) ?? part))
  const hiddenRevisions = new Map(
    graph.objects
      .filter((object) => object.role === "revision" && !isShown(object))
      .map(({ key, workload }) => [key, workload]),
  )
  return {
    ...graph,
    objects: graph.objects.filter(isShown),
    edges: graph.edges.map((edge) => ({ ...edge, from: hiddenRevisions.get(edge.from) ?? edge.from })),
  }
}

/** How an application's objects refer to each other, whichever nodes they run on. */
export function applicationSubject(facts: ApplicationFacts): Subject {
  const { objects } = facts.graph
  const table = tabulate({ ...facts.graph, objects: objects.filter((object) => !isDelivery(object)) })
  return {
    key: table.columns.join(),
    comfortableWidth: () => 100 + 220 * table.columns.length,
    load: objects.length + objects.filter(({ problem, drift }) => problem || drift?.length).length,
    links: (t, rects) => [...sourceLinks(facts, rects), ...callLinks(t, facts, rects)],
    draw: (sheet) => drawApplication(sheet, facts, table),
  }
}

/** From each source to the first cards on its way. */
const sourceLinks = ({ visits, graph }: ApplicationFacts, rects: ReadonlyMap<string, Rect>): readonly Link[] =>
  drawnLinks(allLinks(visits, graph), (id) => rects.has(id))
    .filter(({ from }) => visits.sources.some(({ id }) => id === from))
    .map((link) => ({ ...link, purpose: "flow" }))

const noPodsId = (service: string): string => `no-pods:${service}`

function drawApplication(sheet: Sheet, facts: ApplicationFacts, table: Table): Drawing {
  const { t, density } = sheet
  const { margin } = density
  const gutter = facts.graph.objects.some(isDelivery) ? gutterWidth : 0
  const columns = columnsOf(sheet, table.columns, gutter)
  const tableWidth = Math.max(...columns.map((column) => column.x + column.width)) + margin + density.padX
  const width = gutter > 0 ? Math.max(tableWidth + gutter, Math.min(sheet.pane.width, deliveryWidthMin)) : tableWidth
  const area = { x: margin, width: width - gutter - 2 * margin }
  const sources = sourceCards(sheet, { sources: facts.visits.sources, hosts: [], named: [] }, area.width)
  const sourcesHeight = flow(sheet, sources, { ...area, y: margin }, { gap: density.gap })
  const deliveryTop = margin + (sourcesHeight > 0 ? sourcesHeight + density.gap : 0)
  const tableTop = deliveryTop + placeDelivery(sheet, facts.graph, facts.appearances, { ...area, y: deliveryTop })
  const gap = rowGaps[density.level] ?? 0
  const hasHeadings = table.rows.length > 0 && columns.length === table.columns.length
  const headings = (hasHeadings ? columns : []).map(({ roles: [role = "pod"], ...column }) => {
    const hint = density.level < level.tight ? t(`views>column>${role}>hint`) : ""
    const rows = [row(phrase(text(t(`views>column>${role}>name`), "name", density.body))), detailRow(sheet, hint)]
    return sheet.place({ id: `column:${role}`, frame: "none", rows }, { ...column, y: tableTop }).height
  })
  let y = tableTop + Math.max(0, ...headings) + 4
  for (const [namespace, rows] of groupBy(table.rows, (each) => each.namespace)) {
    const subject = `namespace:${namespace}`
    // A PersistentVolume stands beside its claim, and outside the claim's namespace.
    const last = namespace ? columns.findLast(({ roles }) => !roles.includes("volume")) : undefined
    const boxWidth = last ? last.x + last.width + density.padX - area.x : area.width
    const top = y
    const title = t(namespace ? "views>application>namespace" : "views>application>clusterScoped", { namespace })
    const state = facts.graph.terminating?.includes(`namespaces/${namespace}`) && terminatingPhrase(sheet)
    const heading: Card = { id: `title:${subject}`, frame: "none", rows: [row(...detailRow(sheet, title), state)] }
    y +=
      density.padY +
      sheet.place(
        heading,
        { x: area.x + density.padX, y: y + density.padY, width: boxWidth - 2 * density.padX },
        subject,
      ).height +
      Math.min(6, gap)
    for (const each of rows) y += placeRow(sheet, facts, table, each, columns, y) + gap
    y += density.padX - gap
    sheet.group(subject, { x: area.x, width: boxWidth, y: top, height: y - top }, { frame: "group" })
    y += density.gap
  }
  const { omitted } = facts.graph
  if (omitted > 0) {
    const note = t(`views>application>${facts.isSampled ? "sampled" : "omitted"}`, { count: omitted })
    y +=
      sheet.place({ id: "omitted", frame: "none", rows: [detailRow(sheet, note)] }, { ...area, y }).height + density.gap
  }
  // Below the last row there is room for more Pods.
  const reserved = density.level < level.tight ? podHeight(sheet) : 0
  return {
    width,
    height: sheet.hold("height", y - density.gap + margin, reserved),
    wires: [...wiresOf(sheet, facts, table), ...deliveryWires(sheet, facts.graph, tableTop)],
  }
}

const isDeadEnd = ({ role, look, problem, key, workload }: GraphObject): boolean =>
  role === "service" && look !== "terminating" && problem !== undefined && key === workload

/** Places the objects of one workload. Returns the height. */
function placeRow(
  sheet: Sheet,
  { appearances }: ApplicationFacts,
  table: Table,
  { key, namespace, objects }: Table["rows"][number],
  columns: readonly Column[],
  y: number,
): number {
  const { t, density } = sheet
  const cardOf = (appearance: Appearance, width: number): Card => {
    const { role, key: own } = appearance.object
    if (role === "pod") {
      const problem = factText(t, appearance.object.problem)
      const first = objects.find((each) => each.role === "pod" && factText(t, each.problem) === problem)
      return podCard(sheet, appearance, width, { showsNode: true, showsProblem: first?.key === own })
    }
    const isBrief =
      (table.rows.length > detailedMax ||
        density.level === level.packed ||
        (role === "service" && width < detailedWidthMin)) &&
      ["service", "revision", "workload"].includes(role)
    const showsNamespace = appearance.object.namespace !== namespace
    return objectCard(sheet, appearance, {
      isBrief,
      showsKind: !isBrief || columns.length < table.columns.length || density.level === level.spacious,
      showsNamespace,
      width,
    })
  }
  const noPods: Card = {
    id: noPodsId(key),
    frame: "card",
    marks: ["problem", "dashed"],
    rows: [row(phrase(text(t("views>application>noPods"), "problem", density.body)))],
  }
  const placeRole = (target: Sheet, role: ColumnRole, { x, width }: Column, top: number): number => {
    const own = objects.flatMap((object) => (object.role === role ? (appearances.get(object.key) ?? []) : []))
    const cards = [
      ...own.map((each) => cardOf(each, width)),
      ...(role === "pod" && objects.some(isDeadEnd) ? [noPods] : []),
    ]
    const items = cards.map((card) => ({ card, width }))
    const options = {
      name: `${key} ${role}`,
      parent: role === "volume" && namespace !== "" ? undefined : `namespace:${namespace}`,
      columns: [0],
      gap: Math.max(3, density.cardGap),
    }
    return slots(target, items, { x, y: top, width }, options)
  }
  const placeCell = (target: Sheet, column: Column, top: number): number =>
    column.roles.reduce((used, role) => {
      const offset = used > 0 ? used + (roleGaps[density.level] ?? 0) : 0
      const height = placeRole(target, role, column, top + offset)
      return height > 0 ? offset + height : used
    }, 0)
  const heights = columns.map((column) => sheet.measure((scratch) => placeCell(scratch, column, 0)))
  const needed = Math.max(...heights)
  const hasGrown = needed > (sheet.recall(`${key} height`) ?? -1)
  const hasSpareRoom =
    table.rows.length <= 3 && table.rows.at(-1)?.key !== key && objects.some(({ role }) => role === "workload")
  const height = sheet.hold(
    `${key} height`,
    needed,
    hasSpareRoom && density.level < level.tight ? sheet.reserve * (podHeight(sheet) + density.cardGap) : 0,
  )
  for (const [i, column] of columns.entries()) {
    // A new cell is centred in its row, and then stays unless the row grows a lot.
    const [name, own = 0] = [`${key} ${column.roles.join()} offset`, heights[i]]
    const centred = Math.floor((needed - own) / 2)
    const before = sheet.recall(name) ?? centred
    const offset = Math.min(height - own, hasGrown && centred - before > offCentreMax ? centred : before)
    if (own > 0) placeCell(sheet, column, y + sheet.remember(name, offset))
  }
  return height
}

/** In one column, only neighbours are joined directly. A Service's wires all run at the left, like a bus. */
function routeOf(from: Rect, to: Rect, { type }: GraphEdge): readonly Point[] {
  if (from.x !== to.x) return across(from, to, true)
  const [startY, endY] = from.y < to.y ? [from.y + from.height, to.y] : [from.y, to.y + to.height]
  if (type === "selects" || Math.abs(endY - startY) > Math.max(...roleGaps)) return alongLeft(from, to)
  return [startY, endY].map((y) => ({ x: centre(from).x, y }))
}

function wiresOf({ t, rects }: Sheet, { graph, appearances }: ApplicationFacts, table: Table): readonly Wire[] {
  const deadEnds = graph.objects
    .filter(isDeadEnd)
    .map(({ key }): GraphEdge => ({ from: key, to: noPodsId(key), type: "selects", state: "broken" }))
  // Of the edges that share an end, only the topmost is labelled.
  const labelled = new Set<string>()
  return [...table.edges, ...deadEnds]
    .toSorted((a, b) => (rects.get(a.to)?.y ?? 0) - (rects.get(b.to)?.y ?? 0))
    .flatMap((edge) => {
      const [from, to] = [rects.get(edge.from), rects.get(edge.to)]
      if (!from || !to) return []
      const name = edge.state === "inactive" && edge.type === "routes" ? "unattached" : edge.type
      const ends = [`${edge.from} ${name}`, `${name} ${edge.to}`]
      const words = t(`views>edge>${name}`)
      const gap = Math.max(to.x - from.x - from.width, from.x - to.x - to.width)
      const label = gap >= textWidth(words, labelSize) && !ends.some((end) => labelled.has(end)) ? words : undefined
      for (const end of ends) labelled.add(end)
      const colour = edge.type === "selects" ? appearances.get(edge.from)?.colour : undefined
      const purpose = edge.type === "selects" || edge.type === "routes" ? "flow" : undefined
      return [{ ...edge, purpose, points: routeOf(from, to, edge), label, colour }]
    })
}

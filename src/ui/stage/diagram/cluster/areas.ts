// Pods without their nodes: an area for each namespace or each workload, with its Services above the Pods and its
// workloads below them.
import { groupBy } from "../../../../core/base/group.ts"
import type { GraphObject, Role } from "../../../../worker/protocol/diagram.ts"
import type { HostView } from "../../../../worker/protocol/protocol.ts"
import type { Appearance } from "../cards/appearance.ts"
import { isHealthy } from "../cards/machine-cards.ts"
import { detailRow, objectCard, problemRow, terminatingPhrase } from "../cards/object-card.ts"
import { podCard, podHeight } from "../cards/pod-card.ts"
import { columnsOf, flow as placeInLines, slots, type Area } from "../layout/arrange.ts"
import { phrase, row, text, type Card } from "../layout/content.ts"
import { fold, level } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"
import { factText, sentences } from "../scene.ts"
import { apiServerService, areSettled, isEssential, keepsController, type ClusterFacts } from "./facts.ts"
import type { Flow } from "./flow.ts"
import { foldPods } from "./folded-pods.ts"

const areaWidthMin = 170
const serviceAreaWidth = 200
const podWidthMin = 200
const podWidthMax = 400
/** Left of the Pods, where wires descend. */
const gutter = 16
/** Between the Services, the Pods and the workloads, by level of detail. */
const sectionGaps = [28, 24, 18, 14, 12]

interface Region {
  readonly id: string
  readonly namespace: string | undefined
  readonly members: readonly Appearance[]
  readonly x: number
  readonly width: number
  readonly row: number
}

export const hasAreas = (sheet: Sheet, { overview }: ClusterFacts): boolean =>
  !overview && !sheet.shows("nodes") && (sheet.shows("namespaces") || sheet.shows("pods"))

type Group = readonly [name: string, members: readonly Appearance[]]

/** Those with visitors come first, then those that they call, and so on. An area never moves back. */
function inCallOrder(sheet: Sheet, { graph }: ClusterFacts, flow: Flow, groups: readonly Group[]): readonly Group[] {
  const groupOf = new Map(groups.flatMap(([name, own]) => own.map(({ object }) => [object.key, name] as const)))
  const depths = new Map<string | undefined, number>(
    [...flow.reached].flatMap((stop) => (groupOf.has(stop) ? [[groupOf.get(stop), 0] as const] : [])),
  )
  for (const [name, depth] of depths)
    for (const { from, to } of graph.calls ?? [])
      if (groupOf.get(from) === name && !depths.has(groupOf.get(to))) depths.set(groupOf.get(to), depth + 1)
  const depthOf = ([name]: Group): number =>
    sheet.remember(
      `depth of ${name}`,
      Math.min(depths.get(name) ?? groups.length, sheet.recall(`depth of ${name}`) ?? Infinity),
    )
  return groups.toSorted((a, b) => depthOf(a) - depthOf(b))
}

/** The areas, without their heights. Where several workloads have visitors, only those and the ones with a fault get one. */
export function regionsOf(sheet: Sheet, facts: ClusterFacts, flow: Flow, area: Omit<Area, "y">): readonly Region[] {
  const isByNamespace = sheet.shows("namespaces")
  const members = [...facts.appearances.values()].filter(
    ({ object: { key, role } }) => ["service", "pod", "workload"].includes(role) && key !== apiServerService,
  )
  // Pods that have neither an owner nor a Service share an area.
  const isLoose = ({ key, role, workload }: GraphObject): boolean =>
    role === "pod" && key === workload && !members.some(({ object }) => object.workload === key && object.key !== key)
  const areaOf = (object: GraphObject): string => (isLoose(object) ? "pods" : object.workload)
  const occupied = groupBy(members, ({ object }) => (isByNamespace ? object.namespace : areaOf(object)))
  const empty = (isByNamespace ? (facts.graph.namespaces ?? []) : []).filter((name) => !occupied.has(name))
  const all = [...occupied, ...empty.map((name): Group => [name, []])]
  const visited = all.filter(([, own]) => own.some(({ object }) => flow.reached.has(object.key)))
  const isKept = (group: Group): boolean =>
    visited.includes(group) || group[1].some(({ object }) => isEssential(facts, object))
  const groups = inCallOrder(
    sheet,
    facts,
    flow,
    isByNamespace || visited.length < 2 || sheet.fold >= fold.nodes ? all : all.filter(isKept),
  )
  const { gap } = sheet.density
  const columns = columnsOf(groups.length, Math.floor((area.width + gap) / (areaWidthMin + gap)))
  const even = Math.floor((area.width + gap) / columns - gap)
  // In a single row, an area that has only a Service leaves its spare width to the others.
  const isSmall = ([, own]: Group): boolean => !isByNamespace && own.every(({ object }) => object.role === "service")
  const smallCount = groups.length === columns && !groups.every(isSmall) ? groups.filter(isSmall).length : 0
  const spare = smallCount * Math.max(0, even - serviceAreaWidth)
  const widths = groups.map((group) =>
    smallCount > 0 && isSmall(group) ? even - spare / smallCount : even + Math.floor(spare / (columns - smallCount)),
  )
  return groups.map(([name, own], i) => ({
    id: `${isByNamespace ? "namespace" : "area"}:${name}`,
    namespace: isByNamespace ? name : undefined,
    members: own,
    x: widths.slice(i - (i % columns), i).reduce((x, width) => x + width + gap, area.x),
    width: widths[i] ?? even,
    row: Math.floor(i / columns),
  }))
}

/** Where the cards in the areas will roughly be, so that their visitors can stand above them. */
export const centresIn = (regions: readonly Region[]): ReadonlyMap<string, number> =>
  new Map(regions.flatMap(({ members, x, width }) => members.map(({ object }) => [object.key, x + width / 2] as const)))

/** Returns the height. */
export function placeAreas(sheet: Sheet, facts: ClusterFacts, regions: readonly Region[], top: number): number {
  let y = top
  for (const [index, cells] of groupBy(regions, (region) => String(region.row))) {
    const needs = cells.map((region) => sheet.measure((scratch) => placeArea(scratch, facts, region, 0, 0)))
    const height = sheet.hold(`areas ${index}`, Math.max(...needs))
    for (const region of cells) placeArea(sheet, facts, region, y, height)
    y += height + sheet.density.gap
  }
  return Math.max(0, y - sheet.density.gap - top)
}

/** Returns the height that it needs. */
function placeArea(sheet: Sheet, facts: ClusterFacts, region: Region, top: number, height: number): number {
  const { t, density } = sheet
  const { id, namespace, members } = region
  const [padding, sectionGap = 0] = [density.padX, sectionGaps[density.level]]
  const inner = { x: region.x + padding, width: region.width - 2 * padding }
  const having = (role: Role): readonly Appearance[] => members.filter(({ object }) => object.role === role)
  const cardsOf = (role: "service" | "workload"): readonly Card[] =>
    sheet.shows(`${role}s`)
      ? having(role)
          .filter(({ object }) => role === "service" || keepsController(sheet, facts, object))
          .map((each) => {
            const isBrief = having(role).length > 1 || (role === "service" && density.level >= level.snug)
            return objectCard(sheet, each, { isBrief, showsNamespace: namespace === undefined })
          })
      : []
  const placeCards = (target: Sheet, cards: readonly Card[], y: number): number =>
    placeInLines(target, cards, { ...inner, y }, { gap: density.cardGap, parent: id, slack: 6, isCentred: true })

  let y = top + padding
  const services = placeCards(sheet, cardsOf("service"), y)
  y += services > 0 ? services + sectionGap : 0
  y += placePods(sheet, facts, id, having("pod"), { x: region.x + gutter, y, width: region.width - gutter - padding })
  const state = facts.graph.terminating?.includes(`namespaces/${namespace}`) && terminatingPhrase(sheet)
  const name = phrase(
    text(t("views>cluster>namespace"), "muted", density.body),
    text(namespace ?? "", "name", density.body + 1),
  )
  const heading: Card = { id: `title:${id}`, frame: "none", rows: [row(name, state)] }
  const headingHeight = namespace === undefined ? 0 : sheet.heightOf(heading, inner.width) + density.cardGap
  const workloads = sheet.measure((scratch) => placeCards(scratch, cardsOf("workload"), 0))
  const below = workloads + headingHeight + padding
  const needed = y - top + (workloads > 0 ? sectionGap : 0) + below
  const bottom = top + Math.max(height, needed)
  placeCards(sheet, cardsOf("workload"), bottom - below)
  if (namespace !== undefined)
    sheet.place(heading, { ...inner, y: bottom - padding - headingHeight + density.cardGap }, id)
  sheet.group(id, { x: region.x, y: top, width: region.width, height: bottom - top }, { frame: "group" })
  return needed
}

function placePods(sheet: Sheet, facts: ClusterFacts, id: string, all: readonly Appearance[], room: Area): number {
  const { t, density } = sheet
  const hostOf = ({ object }: Appearance): HostView | undefined =>
    facts.hosts.find(({ name }) => name === object.pod?.node)
  const problemOf = (pod: Appearance): string => {
    const host = hostOf(pod)
    return factText(t, pod.object.problem) + (host && !isHealthy(host) ? host.name : "")
  }
  const { single: pods, shared } = foldPods(sheet, facts, id, all, problemOf)
  const gap = Math.max(6, density.cardGap)
  // Each column has a gutter, in which wires descend to its lower Pods.
  const columnGap = sheet.shows("services") || sheet.shows("users") ? gutter : gap
  const fitting = Math.max(1, Math.floor((room.width + columnGap) / (podWidthMin + gap)))
  const count = Math.min(fitting, sheet.hold(`${id} columns`, Math.max(1, pods.length + shared.length)))
  const width = Math.min(podWidthMax, Math.floor((room.width + columnGap) / count - columnGap))
  const used = count * (width + columnGap) - columnGap
  const area = { ...room, x: room.x + Math.floor((room.width - used) / 2), width: used }
  const items = pods.map((pod) => {
    const problem = factText(t, pod.object.problem)
    const showsProblem = pods.find(({ object }) => factText(t, object.problem) === problem) === pod
    const card = podCard(sheet, pod, width, { showsProblem })
    // Its node is not drawn, so the Pod shows the machine's failure.
    const host = hostOf(pod)
    if (!host || isHealthy(host)) return { card, width }
    const fault = t(`views>cluster>machine>${host.condition === "up" ? "cut" : host.condition}`, { node: host.name })
    const belief = pod.object.look === "ready" ? t("views>cluster>stillReady") : ""
    const rows = [...card.rows, problemRow(sheet, fault), detailRow(sheet, belief, "label")]
    return {
      card: {
        ...card,
        marks: ["problem", "dashed"] as const,
        rows,
        description: sentences(card.description, fault, belief),
      },
      width,
    }
  })
  const columns = Array.from({ length: count }, (_, i) => i * (width + columnGap))
  const height = slots(sheet, [...items, ...shared.map((card) => ({ card, width }))], area, {
    name: id,
    parent: id,
    columns,
    gap,
    rises: areSettled(all),
  })
  const reservedRows = Math.ceil((pods.length + sheet.reserve) / count) - Math.ceil(pods.length / count)
  return Math.max(podHeight(sheet), height + reservedRows * (podHeight(sheet) + gap))
}

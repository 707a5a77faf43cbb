import { serviceRateText } from "../../../tools/traffic/service-rate-text.ts"
import type { Appearance } from "../cards/appearance.ts"
import { externalCard } from "../cards/machine-cards.ts"
import { objectCard } from "../cards/object-card.ts"
import { column, wrap, type Area } from "../layout/arrange.ts"
import { present, type Card } from "../layout/content.ts"
import { level } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"
import { isNamed } from "../named.ts"
import { summarise, withRole, type ClusterFacts } from "./facts.ts"
import { apiServerService } from "./membership.ts"
import { label } from "./row-label.ts"

/** With more Services than this, their cards drop ports and selectors when space is short. */
const detailedMax = 3
const serviceWidth = { detailed: 176, max: 320 }
const routeWidth = 210
/** Without padding. The wide card has the rate and the share of successes on one line. */
const usersWidth = { narrow: 96, wide: 160 }
const serviceGap = 10
/** Between the columns, by level of detail. */
const columnGaps = [36, 28, 20, 20, 16]

interface Column {
  readonly cards: readonly Card[]
  readonly width: number
}

/** The way in for requests: users, Gateways, routes and Services. Returns the height. */
export function placeServices(sheet: Sheet, facts: ClusterFacts, area: Area): number {
  const { density } = sheet
  const gap = columnGaps[density.level] ?? 0
  const columnOf = (role: "gateway" | "route"): Column => {
    const cards = sheet.shows("routes")
      ? summarise(facts, withRole(facts, role)).shown.map((each) => objectCard(sheet, each))
      : []
    const needed = sheet.holdLoosely(`${role} width`, Math.max(0, ...cards.map((card) => sheet.naturalWidth(card))), 6)
    return { cards, width: density.level >= level.tight ? Math.min(routeWidth, needed) : routeWidth }
  }
  const widthBeside = (columns: readonly Column[]): number =>
    columns.reduce((left, { width }) => left - width - gap, area.width)
  const routes = [columnOf("gateway"), columnOf("route")].filter(({ cards }) => cards.length > 0)
  // When height is short, the users take the width that the Services do not need.
  const spareWidth = widthBeside(routes) - withRole(facts, "service").length * (serviceWidth.detailed + serviceGap)
  const isWide = density.level >= level.dense && spareWidth >= usersWidth.wide + 2 * density.padX + gap
  const users = {
    cards: sheet.shows("users") ? usersCards(sheet, facts, isWide) : [],
    width: (isWide ? usersWidth.wide : usersWidth.narrow) + 2 * density.padX,
  }
  const columns = users.cards.length > 0 ? [users, ...routes] : routes
  // In a narrow pane everything in front of the Services shares one column, with room for wires at its left.
  const isStacked = widthBeside(columns) < serviceWidth.detailed && columns.length > 1
  const stacked = {
    cards: columns.flatMap(({ cards }) => cards),
    width: Math.min(routeWidth, (area.width - gap) / 2 - 10),
  }
  let [x, height] = [area.x + (isStacked ? 10 : 0), 0]
  for (const { cards, width } of isStacked ? [stacked] : columns) {
    height = Math.max(height, column(sheet, cards, { x, y: area.y, width }, 6))
    x += width + gap
  }
  const rest = { x, y: area.y, width: area.x + area.width - x }
  return sheet.holdLoosely(
    "services",
    Math.max(height, sheet.shows("services") ? placeServiceCards(sheet, facts, rest) : 0),
  )
}

function usersCards(sheet: Sheet, { hosts, requests, named }: ClusterFacts, isWide: boolean): readonly Card[] {
  const { t } = sheet
  const { total, hasFailedLookups, failedCount = 0 } = requests
  if (!total && !sheet.isPicked("users") && !isNamed(named, "users")) return []
  const rate = total ? serviceRateText(t, total) : t("views>cluster>noTraffic")
  const notes = present(
    ...(isWide ? [rate] : rate.split(", ")),
    total?.failed === 0 && failedCount > 0 && t("service>failedEarlier", { number: failedCount }),
    hasFailedLookups && t("traffic>kind>dns"),
  )
  const users = hosts.find(({ role }) => role === "users")
  const card = externalCard(sheet, users, ...notes)
  return card ? [{ ...card, marks: total && total.failed > 0 ? ["problem"] : [] }] : []
}

function placeServiceCards(sheet: Sheet, facts: ClusterFacts, area: Area): number {
  const { t, density } = sheet
  const { requests, etcd, graph } = facts
  const routed = new Set(graph.edges.filter(({ type }) => type === "routes").map(({ to }) => to))
  // Services that users can reach stand next to the users, and the API server's own Service last.
  const rank = ({ object: { key, isExposed } }: Appearance): number =>
    isExposed || requests.byService.has(key) || routed.has(key) ? 0 : key === apiServerService ? 2 : 1
  const all = withRole(facts, "service").toSorted((a, b) => rank(a) - rank(b))
  const hasRoomForBuiltIn = all.length === 1 && density.level <= level.tight && !sheet.isPicked("services")
  const showsBuiltIn = hasRoomForBuiltIn || isNamed(facts.named, apiServerService)
  const { shown, omitted } = summarise(facts, showsBuiltIn ? all : all.filter((each) => rank(each) < 2))
  const areMany = shown.length > Math.min(detailedMax, area.width / serviceWidth.detailed)
  const isBrief = density.level >= (!areMany ? level.packed : sheet.isPicked("services") ? level.dense : level.snug)
  const showsKind = shown.length <= detailedMax || density.level === level.spacious
  const cards = shown.map((service) => {
    const traffic = requests.byService.size > 1 ? requests.byService.get(service.object.key) : undefined
    const lacksQuorum = rank(service) === 2 && etcd?.state === "noQuorum"
    const object = lacksQuorum ? { ...service.object, look: "notReady" as const } : service.object
    return objectCard(
      sheet,
      { ...service, object },
      { isBrief, showsKind, note: traffic && serviceRateText(t, traffic) },
    )
  })
  const cells = present(
    !showsKind && label(sheet, "services-label", t("views>column>service>name")),
    ...cards,
    omitted > 0 && label(sheet, "more-services", t("views>more", { count: omitted })),
  )
  const fitting = Math.floor((area.width + serviceGap) / (serviceWidth.detailed + serviceGap))
  const perLine = Math.max(1, Math.min(cards.length, detailedMax, fitting))
  const widthMax = Math.min(serviceWidth.max, Math.floor((area.width + serviceGap) / perLine - serviceGap))
  const items = cells.map((card) => {
    // Brief cards fill several lines anyway, where a wrapped name costs more room than a wide card.
    const titleWidth = isBrief && areMany ? sheet.naturalWidth({ ...card, rows: card.rows.slice(0, 1) }) : 0
    const limit = Math.min(area.width, Math.max(widthMax, titleWidth))
    return { card, width: Math.min(limit, sheet.holdLoosely(`${card.id} width`, sheet.naturalWidth(card), 6)) }
  })
  let y = area.y
  for (const [index, line] of wrap(items, area.width, serviceGap).entries()) {
    let [x, height] = [area.x, 0]
    for (const { card, width } of line) {
      height = Math.max(height, sheet.place(card, { x, y, width, height: sheet.oneLineHeight }).height)
      x += width + serviceGap
    }
    y += sheet.holdLoosely(`services ${index}`, height) + density.cardGap
  }
  return Math.max(0, y - density.cardGap - area.y)
}

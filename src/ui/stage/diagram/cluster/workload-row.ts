import type { Appearance } from "../cards/appearance.ts"
import {
  factRow,
  objectCard,
  objectFrame,
  problemRow,
  revisionBadge,
  stateOf,
  titleOf,
  versionBadge,
} from "../cards/object-card.ts"
import { podCard, podHeight } from "../cards/pod-card.ts"
import { flow, lineWidth, slots, wrap, type Area } from "../layout/arrange.ts"
import { icon, phrase, present, row, text, type Card } from "../layout/content.ts"
import { fold, level } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"
import { isNamed } from "../named.ts"
import { placeOverviewTray } from "../overview/layout.ts"
import { factText } from "../scene.ts"
import { attachmentCards, attachmentGap } from "./attachment-cards.ts"
import { isUnobserved, keepsController, summarise, withRole, type ClusterFacts } from "./facts.ts"
import { workersOf } from "./node-grid.ts"
import { label } from "./row-label.ts"

/** With more workloads than this, ReplicaSets show only during a rollout. */
const detailedMax = 3
const unscheduledMax = 4
const unplacedMax = 24
const revisionsMax = 3
const trayWidthMin = 240
const trayLabelWidth = 68
const trayId = "tray"

interface Item {
  readonly width: number
  /** Returns the height. */
  readonly place: (area: Area) => number
}

/** The Pods that have no node, and workloads with the ReplicaSets or Jobs that they own. Returns the height. */
export function placeWorkloads(sheet: Sheet, facts: ClusterFacts, area: Area): number {
  const lineGap = Math.min(10, sheet.density.cardGap + 2)
  const gap = sheet.isSubject("config") || sheet.isSubject("storage") ? attachmentGap : lineGap
  const lines = wrap(workloadItems(sheet, facts, area.width), area.width, gap)
  const leftOf = (line: readonly Item[]): number => {
    const free = area.width - lineWidth(line, gap)
    // Where the whole cluster is drawn, every new Pod is seen to pass through the tray, so its place is kept free.
    const isKeptFree = line === lines[0] && !sheet.isPicked("nodes") && free >= trayWidthMin + gap
    return area.x + Math.max(Math.floor(free / 2), isKeptFree ? trayWidthMin + gap : 0)
  }
  // The tray stands beside the first workloads if there is room, and else between them and the nodes.
  const spare = lines[0] ? leftOf(lines[0]) - area.x - gap : 0
  const isBeside = spare >= trayWidthMin
  const trayHeightMin = sheet.isPicked("nodes") ? 0 : podHeight(sheet) + 6
  const trayArea = isBeside ? { ...area, width: spare } : area
  const trayHeight = sheet.shows("nodes") ? placeTray(sheet, facts, trayArea) : 0
  let y = area.y + (isBeside || trayHeight === 0 ? 0 : trayHeight + lineGap)
  for (const [index, line] of lines.entries()) {
    let [x, height] = [leftOf(line), isBeside && index === 0 ? trayHeight : 0]
    for (const { width, place } of line) {
      height = Math.max(height, place({ x, y, width }))
      x += width + gap
    }
    y +=
      sheet.holdLoosely(`workloads ${index}`, Math.max(height, isBeside && index === 0 ? trayHeightMin : 0)) + lineGap
  }
  return Math.max(0, y - lineGap - area.y)
}

function workloadItems(sheet: Sheet, facts: ClusterFacts, widthMax: number): readonly Item[] {
  const { t, density } = sheet
  const workloads = sheet.shows("workloads") ? withRole(facts, "workload") : []
  const { shown, omitted } = summarise(
    facts,
    workloads.filter(({ object }) => keepsController(sheet, facts, object)),
  )
  const revisions = (sheet.shows("replicasets") ? withRole(facts, "revision") : []).filter(
    ({ object }) => sheet.fold < fold.extras || sheet.isSubject("replicasets") || isNamed(facts.named, object.key),
  )
  const isBrief = shown.length > detailedMax || sheet.fold >= fold.extras
  const hasHeading =
    density.level >= level.snug &&
    shown.length > detailedMax &&
    shown.every(({ object }) => object.kind === "Deployment")
  const itemOf = (card: Card, slack = 0): Item => ({
    width: Math.min(widthMax, 420, sheet.hold(`${card.id} width`, sheet.naturalWidth(card), slack)),
    place: (area) => sheet.place(card, { ...area, height: sheet.oneLineHeight }).height,
  })
  const attachments = attachmentCards(sheet, facts).map((card) => itemOf(card, 8))
  if (shown.length === 0 && attachments.length === 0) {
    const empty = label(sheet, "no-workloads", t("views>cluster>noWorkloads"))
    return !sheet.shows("workloads") || workloads.length > 0 || withRole(facts, "pod").length > 0 || isUnobserved(facts)
      ? []
      : [itemOf({ ...empty, frame: "tray" })]
  }
  const items = shown.map((workload) => {
    const { key } = workload.object
    const owned = revisions.filter(({ object }) => object.workload === key && object.revision?.stage !== "retired")
    const isSpare = shown.length > detailedMax || (density.level >= level.dense && shown.length > 1)
    const hidesSingle = isSpare && !owned.some(({ object }) => isNamed(facts.named, object.key))
    if (owned.length > (hidesSingle ? 1 : 0)) return ownerItem(sheet, workload, owned.slice(-revisionsMax), widthMax)
    return itemOf(
      objectCard(sheet, workload, { isBrief, showsKind: !hasHeading }),
      isBrief ? 8 : density.level < level.tight ? 60 : 20,
    )
  })
  return present(
    hasHeading && itemOf(label(sheet, "deployments", t("views>cluster>deployments"))),
    ...items,
    ...attachments,
    omitted > 0 && itemOf(label(sheet, "more-workloads", t("views>more", { count: omitted }))),
  )
}

/** A workload as a group around what it owns: in one line if that fits and space is short, else below its name. */
function ownerItem(sheet: Sheet, workload: Appearance, owned: readonly Appearance[], widthMax: number): Item {
  const { t, density } = sheet
  const { object, colour, description } = workload
  const { marks, object: identity } = objectFrame(workload)
  const detail = phrase(text(factText(t, object.detail), "label", density.small))
  const heading: Card = {
    id: object.key,
    frame: "none",
    description,
    object: identity,
    rows: [
      row(
        titleOf(sheet, object),
        stateOf(sheet, workload, factText(t, object.status)),
        detail,
        ...factRow(sheet, object),
      ),
    ],
  }
  const owns = label(sheet, `owns:${object.key}`, t("views>edge>owns"))
  const cards = owned.map((each) => ownedCard(sheet, each))
  const problem: Card = {
    id: `problem:${object.key}`,
    frame: "none",
    rows: [problemRow(sheet, factText(t, object.problem))],
  }
  const [left, gap] = [density.padX + 3, 6]
  // Room for one more slot.
  const slack = density.level < level.dense ? 28 : 6
  const inset = left + density.padX
  const headingWidth = sheet.hold(`${object.key} heading`, sheet.naturalWidth(heading), slack)
  const ownsWidth = sheet.naturalWidth(owns) + gap
  const widths = cards.map((card) => ({
    width: sheet.holdLoosely(`${card.id} width`, sheet.naturalWidth(card), slack),
  }))
  const ownedWidth = ownsWidth + lineWidth(widths, gap)
  const trayRoom = sheet.isPicked("nodes") || density.level >= level.dense ? 0 : trayWidthMin + 10
  const isOneLine = density.level >= level.tight && inset + headingWidth + ownedWidth + trayRoom <= widthMax
  const innerWidth = isOneLine ? headingWidth + ownedWidth : Math.max(headingWidth, ownedWidth)
  return {
    width: Math.min(widthMax, inset + Math.max(innerWidth, Math.min(460, sheet.naturalWidth(problem)))),
    place: (area) => {
      const inner = { x: area.x + left, y: area.y + density.padY, width: area.width - inset }
      const lineHeight = Math.min(...cards.map((card) => sheet.heightOf(card, Infinity)))
      const headingArea = isOneLine ? { ...inner, width: headingWidth, height: lineHeight } : inner
      const headingHeight = sheet.place(heading, headingArea, object.key).height
      const offset = isOneLine ? { x: headingWidth, y: 0 } : { x: 0, y: headingHeight + density.cardGap }
      const [x, y] = [inner.x + offset.x, inner.y + offset.y]
      sheet.place(owns, { x, y, width: ownsWidth - gap, height: lineHeight }, object.key)
      const ownedArea = { x: x + ownsWidth, y, width: inner.width - offset.x - ownsWidth }
      let bottom = y + flow(sheet, cards, ownedArea, { gap, parent: object.key, slack })
      if (object.problem) bottom += 2 + sheet.place(problem, { ...inner, y: bottom + 2 }, object.key).height
      const height = bottom + density.padY - area.y
      sheet.group(object.key, { ...area, height }, { frame: "card", marks, colour })
      return height
    },
  }
}

function ownedCard(sheet: Sheet, appearance: Appearance): Card {
  const { t, density } = sheet
  const { kind, name, revision, detail, count, problem } = appearance.object
  const trend = revision?.stage === "new" ? "up" : revision?.stage === "old" ? "down" : undefined
  const showsName = !trend || density.level < level.tight
  const frame = objectFrame(appearance)
  return {
    ...frame,
    marks: frame.marks?.filter((mark) => mark !== "identity"),
    isFlat: true,
    rows: [
      row(
        phrase(text(kind, "muted", density.small), showsName && text(name, "label", density.small)),
        phrase(revisionBadge(sheet, revision)),
        trend && phrase(versionBadge(appearance) ?? text(factText(t, detail), "plain", density.small)),
        phrase(...stateOf(sheet, appearance, count ?? "").spans, trend && icon(trend, 13, "identity")),
      ),
      factRow(sheet, appearance.object),
      // A Deployment already shows the problem of its ReplicaSet.
      revision ? [] : problemRow(sheet, factText(t, problem)),
    ],
  }
}

/** The Pods that are on no machine. Returns the height, which is 0 if there are none. */
function placeTray(sheet: Sheet, facts: ClusterFacts, area: Area): number {
  const { t } = sheet
  if (facts.overview) return placeOverviewTray(sheet, facts.overview.unscheduled, area)
  const machines = new Set([...facts.hosts, ...workersOf(facts).map(({ host }) => host)].map(({ name }) => name))
  // As in the scheduler's queue, the highest priority comes first.
  const priorityOf = ({ object }: Appearance): number => Number(object.facts?.priority ?? 0)
  const pods = withRole(facts, "pod")
    .filter(({ object: { pod } }) => pod && !machines.has(pod.node))
    .toSorted((a, b) => priorityOf(b) - priorityOf(a))
  if (pods.length === 0) return 0
  const [padding, gap] = [3, 4]
  const inner = { x: area.x + trayLabelWidth, y: area.y + padding, width: area.width - trayLabelWidth - padding }
  const problems = new Set(pods.map(({ object }) => factText(t, object.problem)))
  const [sharedProblem = ""] = pods.length > 1 && problems.size === 1 ? problems : []
  const needsWidth = sharedProblem === "" && pods.some(({ object }) => object.problem)
  const podWidth = sheet.density.level < level.dense ? 230 : 160
  const count = Math.max(1, Math.min(needsWidth ? pods.length : Infinity, Math.floor(inner.width / podWidth)))
  const width = Math.min(520, Math.floor((inner.width + gap) / count - gap))
  const shownMax = pods.some(({ object }) => object.seen) ? unplacedMax : Math.min(unscheduledMax, 2 * count)
  // Each workload has one Pod here before any has two.
  const firsts = pods.filter((pod) => pod === pods.find(({ object }) => object.workload === pod.object.workload))
  const foldedMax =
    sheet.fold >= fold.controllers && shownMax !== unplacedMax ? Math.max(count, firsts.length) : Infinity
  const ranked = [...new Set([...firsts, ...pods])].slice(0, Math.min(shownMax, foldedMax))
  const shown = pods.filter((pod) => ranked.includes(pod) || facts.named.includes(pod.object.key))
  const items = shown.map((pod) => ({
    card: podCard(sheet, pod, width, { showsProblem: sharedProblem === "" }),
    width,
  }))
  const columns = Array.from({ length: count }, (_, i) => i * (width + gap))
  let podsHeight = slots(sheet, items, inner, {
    name: `${trayId} ${Math.max(...pods.map(priorityOf))}`,
    parent: trayId,
    columns,
    gap,
  })
  const right = Math.max(...shown.map(({ object }) => sheet.rects.get(object.key)?.x ?? 0)) + width
  if (sharedProblem !== "") {
    const card: Card = { id: "tray-problem", frame: "none", rows: [problemRow(sheet, sharedProblem)] }
    podsHeight +=
      gap + sheet.place(card, { x: inner.x, y: inner.y + podsHeight + gap, width: right - inner.x }, trayId).height
  }
  // A Pod that was listed without its node may well have one.
  const isUnknown = pods.some(({ object }) => object.seen)
  const title = label(sheet, "tray-title", t(isUnknown ? "knowledge>nodeNotShown" : "views>cluster>noNode"))
  const more = pods.length > shown.length ? t("views>cluster>morePods", { count: pods.length - shown.length }) : ""
  const caption = { ...title, rows: [...title.rows, row(phrase(text(more, "label", sheet.density.small)))] }
  const captionArea = { x: area.x + 6, y: area.y, width: trayLabelWidth - 8, height: podsHeight + 2 * padding }
  const { height } = sheet.place(caption, captionArea, trayId)
  const description = isUnknown ? t("knowledge>nodeNotShown") : t("tray>title", { count: pods.length })
  sheet.group(trayId, { ...area, width: right + padding - area.x, height }, { frame: "tray", description })
  return height
}

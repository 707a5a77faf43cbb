// Where the things of a scene stand. Within one run, nothing moves unless the cluster moves it.
import { groupBy } from "../../../core/base/group.ts"
import type { Interval } from "../../../worker/protocol/history.ts"
import {
  bindingSeconds,
  isLoss,
  shownPods,
  spanAt,
  type PodSpan,
  type Scene,
  type SceneNode,
  type ScenePlan,
  type ScenePod,
  type SceneWorkload,
} from "../../../worker/protocol/scene.ts"
import { boundsOf, widened, type Rect, type Size } from "../rect.ts"

/** A Pod's time in one place: on a node, or waiting for one. */
export interface Stay extends Interval {
  /** Its index in the scene. */
  readonly pod: number
  readonly node: string | undefined
  /** After this time it has exited and gets no request, so a new Pod may take its place. */
  readonly neededUntil: number
}

export interface Seat extends Stay {
  /** When another Pod takes it. */
  readonly takenAt: number
  readonly box: Rect
  /** Where its line ends. Tiles have no room for lines between them, so theirs ends at the border of their block. */
  readonly end: Rect
}

/** The column of a node, or of the Pods that have none. */
export interface Column {
  readonly node: SceneNode | undefined
  readonly box: Rect
}

/** The places of the texts beside the users. Each is set only if the run needs it. */
export interface Captions {
  /** How many requests a dot stands for. */
  readonly perDot: Rect | undefined
  /** Why requests fail before they reach a Pod. On a phone, it has the other's place while it is shown. */
  readonly loss: Rect | undefined
}

export interface SceneLayout {
  readonly size: Size
  readonly users: Rect
  /** It is `users` itself if the Service is not drawn. */
  readonly entrance: Rect
  readonly gauges: Rect | undefined
  readonly captions: Captions
  readonly columns: readonly Column[]
  readonly seats: readonly Seat[]
  /** Set if there are so many Pods that each is only a shape. */
  readonly isTiled: boolean
}

const wideMin = 560
export const zoneHeading = 18
const heights = {
  top: 40,
  gauges: 46,
  card: 42,
  note: 36,
  nodeFooter: 38,
  path: { min: 30, max: 110 },
  tank: 150,
  tankMin: 80,
}
const cardWidths = { min: 50, max: 168, tank: 300 }
const usersWidth = 140
const tile = 34
const blockPadding = 2
const captionHeight = 14
/** In a narrower gap, the reason for a loss stands under the users instead. */
const lossWidthMin = 100
/** Under the count of etcd's members are the leader's lines, and then the members. */
export const memberHeights = { quorum: 80, lines: { min: 16, max: 56 }, card: 46 }
/** A node's frame is this far from its cards. */
export const inset = 5

/** A Pod that is bound at once is never drawn as waiting. */
export function staysOf(scene: Scene, plan: ScenePlan): readonly Stay[] {
  const placeOf = ({ node }: PodSpan): string | undefined => (plan.subject === "nodes" ? node : undefined)
  return shownPods(scene, plan).flatMap(({ pod, index }) => {
    const stays: Stay[] = []
    for (const span of pod.spans) {
      const last = stays.at(-1)
      const { from, until, state } = span
      const neededUntil = state === "Exited" ? from : until
      if (last && last.node === placeOf(span)) stays[stays.length - 1] = { ...last, until, neededUntil }
      else stays.push({ pod: index, node: placeOf(span), from, until, neededUntil })
    }
    const isPassing = ({ node, from, until }: Stay): boolean => node === undefined && until - from < bindingSeconds
    return plan.subject === "nodes" ? stays.filter((stay) => !isPassing(stay)) : stays
  })
}

/** Gives each stay the first slot that is free, so that a new Pod takes the place of one that has gone. */
export function slotsOf(stays: readonly Stay[]): readonly (readonly Stay[])[] {
  const slots: Stay[][] = []
  for (const stay of stays.toSorted((a, b) => a.from - b.from)) {
    const freeBy = (end: "until" | "neededUntil"): Stay[] | undefined =>
      slots.find((slot) => (slot.at(-1)?.[end] ?? 0) <= stay.from)
    const free = freeBy("until") ?? freeBy("neededUntil")
    const last = free?.pop()
    if (free && last) free.push({ ...last, until: Math.min(last.until, stay.from) }, stay)
    else slots.push([stay])
  }
  return slots
}

/** The share of the axis for which a deleted Pod's outline stays, so that a still shows what was there. */
const outlineShare = 0.2

/** What a seat shows of its Pod. A Pod leaves an outline only where it was deleted, and not where it waited for a node. */
export function spanIn(
  { from, until, takenAt }: Seat,
  { spans }: ScenePod,
  at: number,
  axis: Interval,
): PodSpan | undefined {
  if (at < from || at >= takenAt) return undefined
  if (at < until || until >= axis.until) return spanAt(spans, at)
  const last = spans.at(-1)
  const lastInSeat = spans.findLast((span) => span.from < until)
  if (!last || last.node !== lastInSeat?.node) return undefined
  const isRecentlyDeleted = last.until <= at && at - last.until < (axis.until - axis.from) * outlineShare
  return isRecentlyDeleted ? { ...last, state: "Deleted", look: "gone" } : undefined
}

export const nodesByZone = ({ nodes }: Scene): readonly SceneNode[] =>
  [...groupBy(nodes, ({ zone = "" }) => zone).values()].flat()

interface Group {
  readonly node: SceneNode | undefined
  readonly slots: readonly (readonly Stay[])[]
}

function groupsOf(scene: Scene, plan: ScenePlan): readonly Group[] {
  const stays = staysOf(scene, plan)
  if (plan.subject !== "nodes") {
    const byWorkload = groupBy(stays, ({ pod }) => scene.pods[pod]?.workload ?? "")
    return [{ node: undefined, slots: [...byWorkload.values()].flatMap(slotsOf) }]
  }
  const groupOf = (node: SceneNode | undefined): Group => ({
    node,
    slots: slotsOf(stays.filter((stay) => stay.node === node?.name)),
  })
  const waiting = groupOf(undefined)
  return [...nodesByZone(scene).map(groupOf), ...(waiting.slots.length > 0 ? [waiting] : [])]
}

/** Without requests, the top of a scene has room for the workload that creates its Pods. Of several, only one with a problem is drawn. */
export const ownersIn = ({ workloads }: Scene, plan: ScenePlan): readonly SceneWorkload[] =>
  plan.hasRequests
    ? []
    : workloads
        .filter(
          ({ name, spans }) =>
            plan.workloads.includes(name) && (plan.workloads.length === 1 || spans?.some(({ problem }) => problem)),
        )
        .slice(0, 2 - Math.min(1, plan.gauges.length))

/** The size at which the largest of these scenes is comfortable to read. A scene with more room is enlarged. */
export function naturalSize(scenes: readonly Scene[], plan: ScenePlan): Size {
  // Bins and tanks grow by themselves. If enlarged as well, they would shrink visibly when the curves take their room.
  if (plan.bins || plan.level) return { width: Infinity, height: Infinity }
  const placesIn = (scene: Scene): number =>
    plan.subject === "members"
      ? (scene.members?.length ?? 0)
      : groupsOf(scene, plan).reduce((sum, { slots }) => sum + Math.max(1, slots.length), 0)
  const cardsOnTop = plan.gauges.length + Math.max(0, ...scenes.map((scene) => ownersIn(scene, plan).length))
  const top = plan.hasRequests ? wideMin + 110 * plan.gauges.length : 250 * cardsOnTop
  const places =
    Math.max(...scenes.map(placesIn)) * (plan.subject === "members" ? 110 : plan.subject === "nodes" ? 165 : 128)
  const tiers = [
    plan.hasRequests ? heights.top + heights.path.min + 24 : heights.gauges + 14,
    heights.card,
    heights.note + 10,
    plan.subject === "nodes" ? heights.nodeFooter + zoneHeading + 2 * inset : 0,
    plan.subject === "members" ? heights.note : 0,
  ]
  return { width: Math.max(top, places), height: tiers.reduce((sum, tier) => sum + tier) }
}

/** The height below which the parts of a scene would overlap. A scene with less room is reduced. */
export function leastHeight({ nodes }: Scene, { subject, bins, hasRequests, level }: ScenePlan): number {
  if (bins || subject === "values") return 1
  if (subject === "members") return memberHeights.quorum + memberHeights.lines.min + memberHeights.card
  const zones = nodes.some(({ zone }) => zone) ? zoneHeading + inset : 0
  const frames = subject === "nodes" ? heights.nodeFooter + inset + zones : 0
  return (
    (hasRequests ? heights.top + heights.path.min : 0) +
    (level ? heights.tankMin : heights.card) +
    heights.note +
    frames
  )
}

/** From the top: the gauges, the users beside their Service, the paths of requests, and the Pods in their columns. */
export function layoutScene(scene: Scene, plan: ScenePlan, { width, height }: Size): SceneLayout {
  const groups = groupsOf(scene, plan)
  const isWide = width >= wideMin
  const hasFrames = plan.subject === "nodes"
  const gap = isWide ? 10 : 3
  const padding = hasFrames ? (isWide ? inset : 2) : 0
  const slotCount = groups.reduce((sum, { slots }) => sum + Math.max(1, slots.length), 0)
  const pitchMax = (plan.level && slotCount <= 2 ? cardWidths.tank : cardWidths.max) + gap
  const pitch = Math.min(pitchMax, (width + gap - groups.length * 2 * padding) / Math.max(1, slotCount))
  const isTiled = pitch - gap < cardWidths.min

  const areGaugesBeside = plan.hasRequests && isWide
  const hasZones = hasFrames && scene.nodes.some(({ zone }) => zone)
  const below = heights.note + (hasFrames ? heights.nodeFooter : 0) + (hasZones ? zoneHeading : 0)
  const pathMin = plan.hasRequests ? heights.path.min : 0
  const overCards = (plan.hasRequests ? heights.top : 0) + (hasZones ? inset : 0) + padding
  // A gauge only repeats one of the rows, so it gives way where the scene is low.
  const gaugesPitch = heights.gauges + (plan.hasRequests ? 6 : 14)
  const hasRoomForGauges = height - overCards - below - pathMin - heights.card >= gaugesPitch
  const gaugesHeight =
    (plan.gauges.length > 0 || ownersIn(scene, plan).length > 0) && !areGaugesBeside && hasRoomForGauges
      ? gaugesPitch
      : 0
  const above = gaugesHeight + overCards
  const room = height - above - below
  const cardHeight = isTiled
    ? Math.min(heights.tank, room + heights.note - pathMin) - heights.note
    : Math.max(heights.card, plan.level ? Math.min(heights.tank, room - pathMin) : 0)
  const path = plan.hasRequests ? Math.max(pathMin, Math.min(heights.path.max, room - cardHeight)) : 0
  const top = Math.max(0, (room - cardHeight - path) / 2)
  const cardsTop = top + above + path

  const widthOf = ({ slots }: Group): number =>
    isTiled ? (width + gap) / groups.length - gap : Math.max(1, slots.length) * pitch - gap + 2 * padding
  let left = (width + gap - groups.reduce((sum, group) => sum + widthOf(group) + gap, 0)) / 2
  const placed = groups.map((group) => {
    const columnHeight = padding + cardHeight + heights.note + (hasFrames ? heights.nodeFooter : 0)
    const box = { x: left, y: cardsTop - padding, width: widthOf(group), height: columnHeight }
    left += box.width + gap
    const inner = { x: box.x + padding, y: cardsTop, width: box.width - 2 * padding, height: cardHeight + heights.note }
    const boxOf = (slot: number): Rect =>
      isTiled
        ? tileIn(inner, slot, group.slots.length)
        : { x: inner.x + slot * pitch, y: cardsTop, width: pitch - gap, height: cardHeight }
    const bounds = isTiled ? boundsOf(group.slots.map((_, slot) => boxOf(slot))) : undefined
    const block = bounds && widened(bounds, blockPadding)
    const seats = group.slots.flatMap((stays, slot) => {
      const card = boxOf(slot)
      return stays.map((stay, i) => ({
        ...stay,
        takenAt: stays[i + 1]?.from ?? Infinity,
        box: card,
        end: block ?? card,
      }))
    })
    return { ...group, box, seats }
  })

  const row = { y: top + gaugesHeight, height: heights.top }
  const hasEntrance = scene.traffic === undefined || scene.traffic.entrance !== undefined
  const entranceWidth = !hasEntrance ? usersWidth : isWide ? 132 : 112
  const isCentred = isWide || !hasEntrance
  const entranceLeft = isCentred ? (width - entranceWidth) / 2 : width - entranceWidth - 8
  const entrance = { ...row, x: entranceLeft, width: entranceWidth }
  const gaugesLeft = areGaugesBeside ? entranceLeft + entranceWidth + 24 : 0
  const users = hasEntrance ? { ...row, x: isWide ? Math.max(0, entranceLeft - 340) : 0, width: usersWidth } : entrance
  const captions = captionPlaces(users, entrance, isWide)
  const { perDot = 1, outcomes = [] } = scene.traffic ?? {}
  const losesEarly = outcomes.some(({ outcome, pod }) => pod === undefined && isLoss(outcome))
  return {
    size: { width, height },
    users,
    entrance,
    captions: { perDot: perDot > 1 ? captions.perDot : undefined, loss: losesEarly ? captions.loss : undefined },
    gauges:
      areGaugesBeside || gaugesHeight > 0
        ? { x: gaugesLeft, y: top, width: width - gaugesLeft, height: areGaugesBeside ? heights.top : heights.gauges }
        : undefined,
    columns: hasFrames ? placed.map(({ node, box }) => ({ node, box })) : [],
    seats: placed.flatMap(({ seats }) => seats),
    isTiled,
  }
}

/** The lines leave from the bottom of the entrance, so no text stands under it. */
function captionPlaces(users: Rect, entrance: Rect, isWide: boolean): Captions {
  const right = users.x + users.width
  if (users === entrance) {
    const width = Math.min(usersWidth, users.x - 4)
    const left = { ...users, x: users.x - 4 - width, width }
    if (!isWide) return { perDot: left, loss: { ...left, x: right + 4 } }
    const height = users.height / 2
    return { perDot: { ...left, y: users.y + height, height }, loss: { ...left, height } }
  }
  const under = { ...users, y: users.y + users.height + 1, height: captionHeight }
  const gap = { x: right, y: users.y, width: entrance.x - right, height: captionHeight }
  return { perDot: under, loss: gap.width >= lossWidthMin ? gap : under }
}

function tileIn(area: Rect, index: number, count: number): Rect {
  const size = Math.min(tile, Math.floor(0.85 * Math.sqrt((area.width * area.height) / count)))
  const perRow = Math.max(1, Math.min(count, Math.floor(area.width / size)))
  const x = area.x + (area.width - perRow * size) / 2 + (index % perRow) * size
  return { x, y: area.y + Math.floor(index / perRow) * size, width: size - 2, height: size - 2 }
}

export const boxStyle = ({ x, y, width, height }: Rect): Readonly<Record<string, number>> => ({
  left: x,
  top: y,
  width,
  height,
})

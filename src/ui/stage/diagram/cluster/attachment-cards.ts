import type { Text } from "../../../../messages/format.ts"
import { objectCard } from "../cards/object-card.ts"
import { partOf } from "../cards/parts.ts"
import { flow, type Area } from "../layout/arrange.ts"
import type { Card } from "../layout/content.ts"
import type { Link } from "../layout/wire.ts"
import type { Sheet } from "../layout/sheet.ts"
import type { Rect } from "../../../widgets/rect.ts"
import { summarise, withRole, type ClusterFacts } from "./facts.ts"

const detailedMax = 3
const linksMax = 6
/** Between two cards of a row, for the arrow from one to the other. */
export const attachmentGap = 22

/** Autoscalers, configuration and storage, which stand beside the workloads where they are the subject. */
export function attachmentCards(sheet: Sheet, facts: ClusterFacts): readonly Card[] {
  const picked = [...withRole(facts, "attachment"), ...withRole(facts, "volume")].filter(({ object }) => {
    const part = partOf(object)
    return (part === "config" || part === "storage") && sheet.isSubject(part)
  })
  const { shown } = summarise(facts, picked)
  const isBrief = shown.length > detailedMax
  // Without any width, the longest kinds are abbreviated.
  return shown.map((each) => objectCard(sheet, each, { isBrief, width: 0 }))
}

/** Places them in a row of their own. Returns the height. */
export const placeAttachments = (sheet: Sheet, facts: ClusterFacts, area: Area): number =>
  flow(sheet, attachmentCards(sheet, facts), area, { gap: attachmentGap, slack: 8, isCentred: true })

/** A line to each such card from the workload that uses it, or from one of its Pods if the workload is not drawn, and from a volume to the node that has its disk. */
export function attachmentLinks(
  t: Text,
  { graph, appearances }: ClusterFacts,
  rects: ReadonlyMap<string, Rect>,
): readonly Link[] {
  const links = new Map<string, Link>()
  const rankOf = (key: string): number =>
    appearances.get(key)?.object.look === "ready" ? (rects.get(key)?.y ?? 0) : -1
  for (const { from, to, type, state } of graph.edges) {
    if (type !== "uses" && type !== "binds" && type !== "scales") continue
    const user = appearances.get(from)?.object
    const owner = user?.pod ? user.workload : from
    const start = rects.has(owner) ? owner : from
    // A Pod that has started really has it. The lowest of those stands for its siblings, because its line passes none.
    const before = links.get(`${owner} ${to}`)?.from
    const isOutranked = before !== undefined && rankOf(from) < rankOf(before)
    if (rects.has(start) && rects.has(to) && !isOutranked)
      links.set(`${owner} ${to}`, { from: start, to, state, label: t(`views>edge>${type}`) })
  }
  for (const { key, disk } of graph.objects)
    if (disk && rects.has(key) && rects.has(disk.node)) {
      const state = disk.isThere ? "active" : "inactive"
      links.set(key, { from: key, to: disk.node, state, label: t("views>cluster>diskLink") })
    }
  return [...links.values()].slice(0, linksMax)
}

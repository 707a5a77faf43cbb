import { objectCard } from "../cards/object-card.ts"
import { partOf } from "../cards/parts.ts"
import { flow, type Area } from "../layout/arrange.ts"
import type { Card } from "../layout/content.ts"
import { level } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"
import { summarise, withRole, type ClusterFacts } from "./facts.ts"

/** Autoscalers, configuration and claims, which stand beside the workloads where they are the subject. */
export function attachmentCards(sheet: Sheet, facts: ClusterFacts): readonly Card[] {
  const picked = withRole(facts, "attachment").filter(({ object }) => {
    const part = partOf(object)
    return (part === "config" || part === "storage") && sheet.isPicked(part)
  })
  const { shown } = summarise(facts, picked)
  const isBrief = shown.length > 2 || sheet.density.level >= level.dense
  // No width is enough for the longest kinds, so they are abbreviated.
  return shown.map((each) => objectCard(sheet, each, { isBrief, ...(isBrief && { width: 0 }) }))
}

/** Places them in a row of their own. Returns the height. */
export const placeAttachments = (sheet: Sheet, facts: ClusterFacts, area: Area): number =>
  flow(sheet, attachmentCards(sheet, facts), area, { gap: sheet.density.cardGap, slack: 8, isCentred: true })

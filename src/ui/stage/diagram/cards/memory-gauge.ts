// The memory that a Pod or a node uses, against what it may use.
import type { Text } from "../../../../messages/format.ts"
import type { MemoryUse } from "../../../../worker/protocol/marks.ts"
import { phrase, row, text, type BarSpan, type Row } from "../layout/content.ts"
import type { Sheet } from "../layout/sheet.ts"
import { textWidth } from "../layout/text-width.ts"

/** From this share of the limit on, the bar is amber. */
const scarceShare = 0.9

export function memoryText(t: Text, memory: MemoryUse | undefined): string {
  if (!memory) return ""
  const form = memory.limit === undefined ? "unlimited" : memory.container === undefined ? "limited" : "ofContainer"
  return t(`marks>memory>spoken>${form}`, { ...memory })
}

export function memoryRow({ t, density }: Sheet, memory: MemoryUse | undefined, colour: string | undefined): Row {
  if (!memory) return []
  const { used, limit, container } = memory
  const name = text(container ? t("marks>memory>of", { container }) : t("marks>memory>name"), "muted", density.small)
  if (limit === undefined) return row(phrase(name, text(t("marks>memory>amount", { used }), "label", density.small)))
  const part = { amount: Math.min(used, limit), colour: used >= scarceShare * limit ? "var(--not-ready)" : colour }
  const bar: BarSpan = { type: "bar", parts: [part], scale: limit, hint: memoryText(t, memory) }
  const amount = text(t("marks>memory>share", { used, limit }), "label", density.small)
  // Room for the widest amount keeps the bar still while the number grows.
  const widthMin = textWidth(t("marks>memory>share", { used: limit, limit }), density.small, "bold")
  return [{ ...phrase(name, bar, amount && { ...amount, widthMin }), align: "fill", testId: "memory" }]
}

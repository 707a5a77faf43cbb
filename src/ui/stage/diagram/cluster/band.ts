// A Service is no process, but the same rules on every node. Where that matters, it is drawn across all of them.
import { objectCard } from "../cards/object-card.ts"
import type { Area } from "../layout/arrange.ts"
import { atEnd, phrase, row, text, type Card } from "../layout/content.ts"
import { level } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"
import { centre } from "../../../widgets/rect.ts"
import { portCard } from "../visits/entrance-cards.ts"
import type { ClusterFacts } from "./facts.ts"
import type { Flow } from "./flow.ts"
import { besideBalancer } from "./service-cards.ts"

const inset = 6
const portHeight = 24
/** Below a port, for its arrow or the cross of a lost request. */
const portGapMin = 12
/** Above and below the band, by level of detail. */
const gaps = [14, 12, 8, 6, 6]

function bandCard(sheet: Sheet, facts: ClusterFacts, flow: Flow): Card | undefined {
  const service = facts.appearances.get(flow.band ?? "")
  if (!service) return undefined
  const { t, density } = sheet
  const card = objectCard(sheet, besideBalancer(service, flow), { isBrief: density.level >= level.dense })
  const [[title] = [], ...details] = card.rows
  const words = t(service.object.hasLocalPolicy ? "views>cluster>localBand" : "views>cluster>band")
  const note = atEnd(phrase(text(words, "muted", density.small)))
  return { ...card, isOverlay: true, marks: [...(card.marks ?? []), "tint"], rows: [row(title, note), ...details] }
}

const hasPorts = ({ band, entrances }: Flow): boolean =>
  band !== undefined && entrances.some(({ type }) => type === "node-port")

const topOf = (sheet: Sheet, flow: Flow): number =>
  hasPorts(flow) ? portHeight / 2 + Math.max(portGapMin, gaps[sheet.density.level] ?? 0) : inset

/** The height that the band and its ports take at the top of each node. */
export function bandHeight(sheet: Sheet, facts: ClusterFacts, flow: Flow, width: number): number {
  const card = bandCard(sheet, facts, flow)
  if (!card) return 0
  const height = sheet.holdLoosely("band", sheet.heightOf(card, width - 2 * inset))
  return topOf(sheet, flow) + height + (gaps[sheet.density.level] ?? 0)
}

/** Places the band and the ports on nodes that are already in `area`. */
export function placeBand(sheet: Sheet, facts: ClusterFacts, flow: Flow, area: Area): void {
  const card = bandCard(sheet, facts, flow)
  if (!card) return
  sheet.place(card, { x: area.x + inset, y: area.y + topOf(sheet, flow), width: area.width - 2 * inset })
  for (const entrance of flow.entrances) {
    const node = entrance.type === "node-port" && sheet.rects.get(entrance.node)
    if (!node) continue
    const port = { ...portCard(sheet, entrance, flow.reached.has(entrance.id)), isOverlay: true }
    const width = sheet.naturalWidth(port) + 4
    sheet.place(port, { x: centre(node).x - width / 2, y: area.y - portHeight / 2, width, height: portHeight })
  }
}

import { baseName } from "../../../../core/base/base-name.ts"
import type { MapEntrance } from "../../../../worker/protocol/map.ts"
import type { Source } from "../../../../worker/protocol/visits.ts"
import { problemRow } from "../cards/object-card.ts"
import { cardBlock, type Block } from "../layout/block.ts"
import { icon, phrase, row, text, type Card } from "../layout/content.ts"
import type { Sheet } from "../layout/sheet.ts"
import { textWidth } from "../layout/text-width.ts"
import { sentences } from "../scene.ts"
import { missingText, sourceFrame, sourceIcons, tallyPhrases } from "../visits/source-card.ts"
import type { EntranceNode } from "./entrances.ts"
import { mapText } from "./text.ts"

const widthMax = 170

function sourceCard(sheet: Sheet, source: Source): Card {
  const { t, density } = sheet
  const name = source.type === "users" ? t("views>source>users") : mapText(`source>${source.type}`)
  const title = row(phrase(icon(sourceIcons[source.type], 14), text(name, "name", density.body)))
  const counts = tallyPhrases(sheet, source.id, density.small).map((each) => row(each))
  // The fault takes the place of the counts, so that the card is no higher.
  return {
    ...sourceFrame(t, source),
    rows: [title, ...(source.missing ? [problemRow(sheet, missingText(t, source))] : counts)],
  }
}

function offerCard({ density }: Sheet, id: string, { type, key, target = "" }: MapEntrance): Card {
  const port = key.startsWith("services/") ? mapText("port", { port: /\d+$/.exec(target)?.[0] }) : " "
  return {
    id,
    frame: "pill",
    marks: ["dashed"],
    isCentred: true,
    selects: key,
    description: sentences(mapText("send"), mapText("sendTo", { type, name: baseName(key) })),
    rows: [
      row(phrase(text(type, "name", density.body))),
      row(phrase(text(port, "muted", density.small))),
      row(phrase(text(mapText("send"), "link", density.small))),
    ],
  }
}

/** An offer and the visitors that it sends have one size. */
export function entranceBlock(sheet: Sheet, { id, source, offer }: EntranceNode): Block {
  const card = source ? sourceCard(sheet, source) : offerCard(sheet, id, offer)
  const widthMin = sheet.insetOf(card) + textWidth("LoadBalancer", sheet.density.body, "bold")
  return cardBlock(sheet, () => card, Math.max(widthMin, Math.min(widthMax, sheet.naturalWidth(card))))
}

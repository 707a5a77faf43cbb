import type { HeldImage } from "../../../../worker/protocol/diagram.ts"
import { badge, phrase, row, text, type Row } from "../layout/content.ts"
import type { Sheet } from "../layout/sheet.ts"

const imagesShownMax = 5

/** The images that a machine holds, after a label. Empty unless they were asked for. */
export function imageRow({ t, density, display }: Sheet, label: string, images: readonly HeldImage[] | undefined): Row {
  if (!images) return []
  const names = images.map(({ name, digest }) => (display.facts.includes("digests") ? `${name} = ${digest}` : name))
  const omitted = names.length - imagesShownMax
  const rest = names.length === 0 ? t("views>images>none") : omitted > 0 ? t("views>more", { count: omitted }) : ""
  return row(
    phrase(text(label, "label", density.small)),
    ...names.slice(0, imagesShownMax).map((name) => phrase(badge(name, "quiet", "disk"))),
    phrase(text(rest, "muted", density.small)),
  )
}

import type { GraphObject } from "../../../../worker/protocol/diagram.ts"
import type { Appearance } from "../cards/appearance.ts"
import { detailRow, driftRows, objectFrame, problemRow, statusOf, titleOf } from "../cards/object-card.ts"
import { atEnd, row, type Card } from "../layout/content.ts"
import { fold } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"
import { factText } from "../scene.ts"

export const isDelivery = ({ role }: GraphObject): boolean => role === "repository" || role === "application"

/** The card of a Git repository, a chart, an Argo CD Application or a Helm release. */
export function deliveryCard(sheet: Sheet, appearance: Appearance): Card {
  const { t } = sheet
  const { object } = appearance
  const { health, key, look, workload } = object
  const title = titleOf(sheet, object, { showsNamespace: false })
  const state = atEnd(statusOf(sheet, look, factText(t, object.status)))
  return {
    ...objectFrame(appearance),
    // For what is not an API object, the inspector shows its Application or Helm's Secret.
    ...(key !== workload && { selects: workload }),
    rows: [
      row(title, state, health && statusOf(sheet, health.look, health.status)),
      sheet.fold < fold.extras ? detailRow(sheet, factText(t, object.detail)) : [],
      ...driftRows(sheet, object),
      problemRow(sheet, factText(t, object.problem)),
    ],
  }
}

// What a Pod is made of on its node: processes, their parent, and one kernel.
import type { PodDetail, ProcessDetail } from "../../../../worker/protocol/diagram.ts"
import { detailRow } from "../cards/object-card.ts"
import { column, flow, type Area } from "../layout/arrange.ts"
import { atEnd, badge, phrase, present, row, text, type Card } from "../layout/content.ts"
import type { Sheet } from "../layout/sheet.ts"
import { sentences } from "../scene.ts"

const gap = 6

function processCard(sheet: Sheet, { name, namespaces, limits, privileged }: ProcessDetail): Card {
  const { t, density } = sheet
  const title = name || t("views>pod>linux>pause")
  const lines = present(
    name === "" && t("views>pod>linux>pauseHint"),
    ...(["own", "pod", "target", "node"] as const).map(
      (owner) => namespaces[owner].length > 0 && t(`views>pod>linux>${owner}`, { types: namespaces[owner].join(", ") }),
    ),
    limits.length > 0 && t("views>pod>linux>cgroup", { limits: limits.join(", ") }),
  )
  const warning = privileged ? t("views>pod>linux>privileged") : ""
  return {
    id: `process:${name}`,
    frame: "card",
    description: sentences(`${t("views>pod>linux>process")} ${title}`, warning, ...lines),
    rows: [
      row(
        phrase(text(t("views>pod>linux>process"), "muted", density.body), text(title, "name", density.body)),
        privileged ? atEnd(phrase(badge(warning, "flag"))) : undefined,
      ),
      ...lines.map((line) => detailRow(sheet, line)),
    ],
  }
}

const layer = ({ density }: Sheet, id: string, title: string, hint: string): Card => ({
  id,
  frame: "quiet",
  description: sentences(title, hint),
  rows: [row(phrase(text(title, "name", density.body)), atEnd(phrase(text(hint, "muted", density.small))))],
})

/** Inside the Pod's frame. Returns the height. */
export function drawProcesses(sheet: Sheet, { object, processes }: PodDetail, area: Area): number {
  const none: Card = { id: "no-processes", frame: "none", rows: [detailRow(sheet, sheet.t("views>pod>linux>none"))] }
  const cards = processes.map((process) => ({ ...processCard(sheet, process), selects: object.key }))
  return flow(sheet, cards.length > 0 ? cards : [none], area, { gap, fills: true, parent: object.key })
}

/** Below the Pod's frame. Returns the height. */
export function drawNodeLayers(sheet: Sheet, { object, processes }: PodDetail, area: Area): number {
  const { t } = sheet
  const node = object.pod?.node ?? ""
  const layers = [
    layer(sheet, "shim", t("views>pod>linux>shim"), t("views>pod>linux>shimHint")),
    layer(sheet, "kernel", t("views>pod>linux>kernel", { node }), t("views>pod>linux>kernelHint")),
  ]
  return column(sheet, processes.length > 0 ? layers : [], area, gap)
}

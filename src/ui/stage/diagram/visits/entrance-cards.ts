// The cards of the ways into a cluster.
import type { Balancer, NodePort, Tunnel } from "../../../../worker/protocol/visits.ts"
import { detailRow } from "../cards/object-card.ts"
import { icon, phrase, row, text, type Card } from "../layout/content.ts"
import { level } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"
import { sentences } from "../scene.ts"

const nameIn = (key: string): string => key.slice(key.lastIndexOf("/") + 1)

export function tunnelCard(sheet: Sheet, { id, port, pod, isOpen }: Tunnel): Card {
  const { t, density } = sheet
  const title = t("views>entrance>tunnel", { port })
  const note = t(isOpen ? "views>entrance>tunnelOpen" : "views>entrance>tunnelClosed")
  return {
    id,
    frame: "card",
    marks: isOpen ? ["strong"] : ["problem", "dashed"],
    selects: isOpen ? pod : "laptop",
    description: sentences(title, note, isOpen && t("views>entrance>leadsTo", { pod: nameIn(pod) })),
    rows: [
      row(phrase(icon("tunnel", 16), text(title, "name", density.body))),
      row(phrase(text(note, isOpen ? "muted" : "problem", density.small))),
    ],
  }
}

export function cloudBalancerCard(sheet: Sheet, { id, service, address }: Balancer): Card {
  const { t, density } = sheet
  const name = t("views>external>load-balancer")
  const title = phrase(icon("load-balancer", 16), text(name, "name", density.body))
  const note = address || t("views>entrance>pending")
  const details = detailRow(sheet, note, address ? "label" : "muted")
  return {
    id,
    frame: address ? "card" : "tray",
    marks: ["strong"],
    isCentred: true,
    selects: service,
    description: sentences(t("views>entrance>balancer", { service: nameIn(service) }), note),
    rows: density.level < level.tight ? [row(title), details] : [row(title, ...details)],
  }
}

/** A port on the edge of its node. */
export const portCard = ({ t, density }: Sheet, { id, port, node, service }: NodePort, isInUse: boolean): Card => ({
  id,
  frame: "port",
  marks: isInUse ? ["leader"] : [],
  isFlat: true,
  isCentred: true,
  selects: service,
  description: t("views>entrance>port", { port, node, service: nameIn(service) }),
  rows: [row(phrase(text(String(port), isInUse ? "name" : "reference", density.body)))],
})

export const portsId = ({ port }: NodePort): string => `ports:${port}`

/** One card for a port on all nodes, where they have no room for their own. */
export function portsCard({ t, density }: Sheet, nodePort: NodePort): Card {
  const words = t("views>entrance>ports", { port: nodePort.port })
  return {
    id: portsId(nodePort),
    frame: "port",
    marks: ["leader"],
    selects: nodePort.service,
    description: sentences(words),
    rows: [row(phrase(text(words, "label", density.body)))],
  }
}

// The laptop as a machine that runs Docker's containers.
import type { DockerContainer } from "../../../../worker/protocol/diagram.ts"
import { imageRow } from "../cards/image-row.ts"
import { detailRow, statusOf } from "../cards/object-card.ts"
import { flow, type Area } from "../layout/arrange.ts"
import { icon, phrase, present, row, text, type Card } from "../layout/content.ts"
import type { Sheet } from "../layout/sheet.ts"
import { sentences } from "../scene.ts"
import type { ClusterFacts } from "./facts.ts"

const id = "laptop"
const containersShownMax = 4

/** Unless it was picked, it is drawn only while one of its containers runs. */
export const showsDocker = (sheet: Sheet, { graph }: ClusterFacts): boolean =>
  sheet.isPicked("docker") ||
  (sheet.shows("docker") && (graph.dockerContainers ?? []).some(({ look }) => look === "ready"))

/** It stands among the control rows, beside the registry, unless it is alone or its containers have visitors. */
export function isLaptopOnTop(sheet: Sheet, facts: ClusterFacts): boolean {
  const isVisited = sheet.shows("users") && facts.visits.sources.some(({ way }) => way[0]?.[0]?.startsWith("docker/"))
  const isAlone = !sheet.shows("external") && !sheet.shows("control-plane")
  return showsDocker(sheet, facts) && sheet.hold("laptop on top", Number(isVisited || isAlone)) > 0
}

/** Returns the height. */
export function placeLaptop(sheet: Sheet, { graph }: ClusterFacts, area: Area): number {
  const { t, density } = sheet
  const { padX: padding, cardGap: gap } = density
  const inner = { x: area.x + padding, width: area.width - 2 * padding }
  const [title, hint] = [t("views>docker>title"), t("views>docker>hint")]
  const heading: Card = {
    id,
    frame: "none",
    description: sentences(title, hint),
    rows: [
      row(phrase(icon("laptop", 16), text(title, "name", density.body)), phrase(text(hint, "muted", density.small))),
      imageRow(sheet, t("views>images>held"), graph.images?.[id]),
    ],
  }
  const containers = graph.dockerContainers ?? []
  const omitted = containers.length - containersShownMax
  // The newest are drawn, and before them those that have failed.
  const shown = containers
    .toSorted((a, b) => Number(a.look === "failed") - Number(b.look === "failed"))
    .slice(-containersShownMax)
  const note = (words: string): Card => ({ id: "docker-note", frame: "tray", rows: [detailRow(sheet, words)] })
  const cards = present(
    ...containers.filter((each) => shown.includes(each)).map((container) => containerCard(sheet, container)),
    omitted > 0 && note(t("views>more", { count: omitted })),
    containers.length === 0 && !graph.images && note(t("views>docker>empty")),
  )
  let y = area.y + padding
  y += sheet.place(heading, { ...inner, y }, id).height
  if (cards.length > 0) y += gap + flow(sheet, cards, { ...inner, y: y + gap }, { gap, parent: id, slack: 8 })
  const height = y + padding - area.y
  sheet.group(id, { ...area, height }, { frame: "group" })
  return height
}

function containerCard(sheet: Sheet, { name, image, look, status, ports }: DockerContainer): Card {
  const { t, density } = sheet
  const kind = t("views>docker>container")
  const published = look === "ready" && (ports.join(", ") || t("views>docker>noPorts"))
  return {
    id: `docker/${name}`,
    frame: "card",
    selects: id,
    marks: look === "failed" ? ["problem", "dashed"] : [],
    lead: icon("container", 20),
    description: sentences(`${kind} ${name}: ${status}`, image, published),
    rows: [
      row(phrase(text(kind, "muted", density.body), text(name, "name", density.body)), statusOf(sheet, look, status)),
      row(phrase(text(present(image, published).join(" · "), "reference", density.small))),
    ],
  }
}

// A workload's arrow rises to each Pod that it has just started.
import type { Slot } from "../../../../worker/protocol/diagram.ts"
import type { Sheet } from "../layout/sheet.ts"
import type { Link } from "../layout/wire.ts"
import { withRole, type ClusterFacts } from "./facts.ts"

/** More arrows than this are drawn only while their workload is in focus. */
const startsMax = 4

function linksOf({ t, rects, boxes }: Sheet, workload: string, slots: readonly Slot[]): readonly Link[] {
  const top = rects.get(workload)?.y ?? -Infinity
  const started = slots.flatMap(({ pod, isLatest, look }) => {
    const box = isLatest && boxes.find(({ id }) => id === pod)
    return box && box.rect.y + box.rect.height < top ? { box, look } : []
  })
  const isStarting = started.some(({ look }) => look !== "ready")
  const label = t(isStarting ? "views>slots>starts" : "views>slots>started", { count: started.length })
  return started.map(({ box }, i) => ({
    from: workload,
    to: box.id,
    purpose: "control",
    state: "inactive",
    heading: "up",
    colour: box.colour,
    label: i === 0 ? label : undefined,
  }))
}

export function startLinks(sheet: Sheet, facts: ClusterFacts): readonly Link[] {
  const links = withRole(facts, "workload").flatMap(({ object }) => linksOf(sheet, object.key, object.slots ?? []))
  return links.map((link) => ({ ...link, isOnDemand: links.length > startsMax }))
}

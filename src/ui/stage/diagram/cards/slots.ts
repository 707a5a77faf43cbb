// Desired state: a slot for each Pod that a controller wants.
import type { Text } from "../../../../messages/format.ts"
import type { GraphObject, Slot } from "../../../../worker/protocol/diagram.ts"
import { present, type SlotsSpan } from "../layout/content.ts"
import { level } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"

/** Beyond this, only the numbers are shown. */
const slotsMax = 30
/** Slots shrink so that together they are no wider than this. */
const widthMax = 150

type SlotState = SlotsSpan["slots"][number]["state"]

const stateOf = ({ look }: Slot): SlotState =>
  look === "ready" ? "ready" : look === "failed" || look === "unknown" ? "failed" : "starting"

interface Controller {
  readonly object: GraphObject
  readonly slotColours?: readonly (string | undefined)[] | undefined
}

export function slotsSpan({ density }: Sheet, { object, slotColours = [] }: Controller): SlotsSpan | undefined {
  const { wanted = 0, slots: pods } = object
  const count = Math.max(wanted, pods?.length ?? 0)
  if (!pods || count === 0 || count > slotsMax) return undefined
  const height = density.level < level.tight ? 18 : 14
  return {
    type: "slots",
    wanted,
    height,
    pitch: Math.min(height + 4, Math.floor(widthMax / count)),
    slots: Array.from({ length: count }, (_, i) => {
      const pod = pods[i]
      return pod ? { state: stateOf(pod), colour: slotColours[i] } : { state: "empty" }
    }),
  }
}

/** "3 wanted, 2 ready, 1 starting" */
export function countsText(t: Text, { wanted, slots }: GraphObject): string {
  if (wanted === undefined || !slots) return ""
  const countOf = (isCounted: (slot: Slot) => boolean): number => slots.filter(isCounted).length
  const isWaiting = ({ look, isUnscheduled }: Slot): boolean =>
    !isUnscheduled && (look === "starting" || look === "notReady")
  const counts = {
    starting: countOf((slot) => isWaiting(slot) && slot.isNew === true),
    notReady: countOf((slot) => isWaiting(slot) && !slot.isNew),
    unscheduled: countOf(({ isUnscheduled }) => isUnscheduled === true),
    failing: countOf(({ look }) => look === "failed"),
    unreachable: countOf(({ look }) => look === "unknown"),
    missing: wanted - slots.length,
  }
  return present(
    t("views>slots>wanted", { number: wanted }),
    t("views>slots>ready", { number: countOf(({ look }) => look === "ready") }),
    ...(Object.keys(counts) as (keyof typeof counts)[]).map(
      (name) => counts[name] > 0 && t(`views>slots>${name}`, { number: counts[name] }),
    ),
  ).join(", ")
}

// A link can ask to play a part of its recording at once, with the diagram as its sender saw it.
import type { JsonObject } from "../../../core/base/json.ts"
import { record } from "../../../core/base/shape/record.ts"
import { integerShape, oneOf, text } from "../../../core/base/shape/scalars.ts"
import { list } from "../../../core/base/shape/shape.ts"
import { micros } from "../../../core/base/time.ts"
import { diagramParts } from "../../../world/scenarios/direction.ts"
import { pace, seek } from "../../cluster/engine/connection.ts"
import { world } from "../../cluster/engine/world.ts"
import { setDirection } from "../../stage/diagram/direction.ts"
import { closePane, closeTab, showSheet } from "../../view-state/settings.ts"

const replayShape = record({
  from: integerShape(0, Number.MAX_SAFE_INTEGER),
  speed: integerShape(1, 60),
  show: list(oneOf(...diagramParts), { max: diagramParts.length }),
  exclude: list(text({ max: 63 }), { max: 10 }),
})

/** Starts the replay that a link's view names. Returns false if it names none, or an invalid one. */
export function playSharedReplay({ replay }: JsonObject): boolean {
  if (replay === undefined || replayShape.problems(replay, "").length > 0) return false
  const { from, speed, show, exclude } = replayShape.parse(replay)
  if (show.length === 0) return false
  setDirection("link", { show, exclude, messages: "none" })
  const unsubscribe = world.subscribe(({ booted }, before) => {
    if (booted === before.booted) return
    unsubscribe()
    setDirection("link", undefined)
  })
  closeTab("editor")
  closePane("dock")
  showSheet("diagram")
  seek(micros(from))
  pace(!matchMedia("(prefers-reduced-motion: reduce)").matches, speed)
  return true
}

import type { LessonOrder } from "../../protocol/lesson.ts"
import type { Order } from "../../protocol/protocol.ts"

/** What is asked of a world that is open. */
export type WorldOrder = Exclude<Order, { readonly type: "boot" | "open" } | LessonOrder>

/** What only looks, and may be done between two seeks. */
export const looks: readonly Order["type"][] = ["frame", "peek", "check", "complete", "evaluate"]
/** What is done at a terminal. */
export const terminalOrders: readonly Order["type"][] = ["run", "type", "interrupt", "eof", "edited", "downloaded"]
/** What would change a world that is still on its way to where it was saved. */
export const changes: readonly Order["type"][] = [
  "act",
  "play",
  ...terminalOrders,
  "fork",
  "step",
  "skip",
  "seek",
  "until",
]

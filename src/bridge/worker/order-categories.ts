import type { LessonOrder } from "../../protocol/lesson.ts"
import type { Order } from "../../protocol/protocol.ts"

/** A request that needs an open world. */
export type WorldOrder = Exclude<Order, { readonly type: "boot" | "open" } | LessonOrder>

/** Read-only requests, which may run between two seeks. */
export const looks: readonly Order["type"][] = ["frame", "peek", "check", "complete", "evaluate"]
/** Requests from a terminal. */
export const terminalOrders: readonly Order["type"][] = ["run", "type", "interrupt", "eof", "edited", "downloaded"]
/** Requests that would change a saved world while it is still being replayed. */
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

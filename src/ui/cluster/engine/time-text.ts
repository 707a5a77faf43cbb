import type { Micros } from "../../../core/base/time.ts"
import { clockText } from "../../platform/time.ts"
import { world } from "./world.ts"

/** A moment of the open cluster as its time of day, which its logs, alerts and commits also have. */
export const timeText = (at: Micros): string => preciseTimeText(at, 0)

/** The same with decimal places, for events within one second. */
export const preciseTimeText = (at: Micros, digits: number): string =>
  clockText(world.getState().booted?.epochMicros ?? 0, at, digits)

import { nextOnGrid, type Micros } from "../../core/base/time.ts"
import type { Context } from "../../core/sim/types.ts"

/** The interval between evaluations of goals and conditions. */
export const period = 100_000 as Micros

export const scheduleTick = (context: Context, interval = period): void =>
  context.backgroundTimer("turn", nextOnGrid(0 as Micros, interval, context.now), { type: "play/turn" })

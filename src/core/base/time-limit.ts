import { scalar, type Shape } from "./shape/shape.ts"
import { parseTimeFactor, timeFactorRule, type TimeFactor } from "./time-factor.ts"
import { micros, minutes, type Micros } from "./time.ts"

/** Grading replays at most 12 hours. */
const extendedMax = minutes(600)

/** A time limit with extra time. The factor extends none beyond ten hours. */
export const extendedLimit = (limit: Micros, factor = 1): Micros =>
  micros(Math.max(limit, Math.min(Math.round(limit * factor), extendedMax)))

/** A factor as recordings and results store it. */
export const timeFactorShape: Shape<TimeFactor> = scalar(
  { type: ["number", "string"] },
  (value) => (value === "untimed" ? value : typeof value === "number" ? parseTimeFactor(String(value)) : undefined),
  `"untimed" or ${timeFactorRule}`,
)

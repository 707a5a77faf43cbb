import { optional, record } from "../../../core/base/shape/record.ts"
import { text, integerShape } from "../../../core/base/shape/scalars.ts"
import { described, type Shaped } from "../../../core/base/shape/shape.ts"
import { mebibyte } from "../../../machine/containers/resources/resting.ts"
import { containerLoad } from "./container-load.ts"

const settings = record({
  mibPerSecond: optional(described("How fast memory grows. Default: 10", integerShape(1, 1_024))),
  maxMiB: optional(described("Where the leak stops. Default: no limit", integerShape(1, 1_048_576))),
  container: optional(text({ max: 63 })),
})

/** The process allocates memory steadily. A restarted container leaks again from zero. */
export const memoryLeak = containerLoad<Shaped<typeof settings>>(
  "memory-leak",
  settings,
  ({ mibPerSecond = 10, maxMiB }) => ({
    bytesPerSecond: mibPerSecond * mebibyte,
    ...(maxMiB === undefined ? {} : { maxBytes: maxMiB * mebibyte }),
  }),
)

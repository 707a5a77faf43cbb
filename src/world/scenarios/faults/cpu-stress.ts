import { optional, record } from "../../../core/base/shape/record.ts"
import { text, integerShape } from "../../../core/base/shape/scalars.ts"
import { described, type Shaped } from "../../../core/base/shape/shape.ts"
import { containerLoad } from "./container-load.ts"

const settings = record({
  workers: optional(described("Busy threads in each container. Default: 4", integerShape(1, 256))),
  container: optional(text({ max: 63 })),
})

/** Threads in the container run busy loops. They use its quota and its share of the node's CPUs. */
export const cpuStress = containerLoad<Shaped<typeof settings>>("cpu-stress", settings, ({ workers = 4 }) => ({
  threads: workers,
}))

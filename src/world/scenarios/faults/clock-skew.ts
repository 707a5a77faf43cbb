import { parseDuration } from "../../../core/base/duration.ts"
import { textAt } from "../../../core/base/json-path.ts"
import { optional, record } from "../../../core/base/shape/record.ts"
import { scalar, type Shaped } from "../../../core/base/shape/shape.ts"
import { minutes } from "../../../core/base/time.ts"
import { containerImpairment } from "./container-impairment.ts"
import { containerField } from "./pods.ts"

const tenYears = minutes(10 * 365 * 24 * 60)

const offsetShape = scalar(
  {
    type: "string",
    pattern: String.raw`^[+-]?((\d+\.?\d*|\.\d+)(ns|us|ms|s|m|h))+$`,
    description: "How far the clock is ahead, such as 2h, or behind, such as -10m. Default: -10m",
  },
  (value) => {
    const micros = typeof value === "string" && value.length <= 40 ? parseDuration(value) : undefined
    return micros !== undefined && Math.abs(micros) <= tenYears ? micros : undefined
  },
  "an offset such as 2h or -10m, of at most ten years",
)

const settings = record({ offset: optional(offsetShape), ...containerField })

/** The containers read a wrong time of day. Their timers, and the clock of their node, are not affected. */
export const clockSkew = containerImpairment<Shaped<typeof settings>>(
  settings,
  ({ offset = minutes(-10) }) => ({ type: "clock", offsetMillis: Math.round(offset / 1_000) }),
  (pod) =>
    textAt(pod, "metadata", "namespace") === "kube-system"
      ? "is a system component, for which clock skew is not simulated"
      : undefined,
)

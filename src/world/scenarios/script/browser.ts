import { optional, record } from "../../../core/base/shape/record.ts"
import { booleanShape, text } from "../../../core/base/shape/scalars.ts"
import { described } from "../../../core/base/shape/shape.ts"
import { browserLimits } from "../../../commands/browser/contract.ts"

/** The schema of `browser` in a scenario. */
export const browserShape = record({
  url: described("Such as http://node-1:30080", text({ max: browserLimits.urlLength })),
  autoRefresh: optional(described("Reload the page every second", booleanShape)),
})

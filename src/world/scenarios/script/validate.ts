import type { JsonObject } from "../../../core/base/json.ts"
import type { Problem } from "../../../core/base/shape/shape.ts"
import { readScenario, type Scenario } from "./scenario.ts"
import type { WrittenScript } from "./written.ts"

/** Like `readScenario`, but also returns `value` itself with the type of a script. It is hashed, so it must not change. */
export function validateScript(
  value: JsonObject,
): { readonly script: WrittenScript; readonly play: Scenario } | { readonly problems: readonly Problem[] } {
  const read = readScenario(value)
  return "play" in read ? { script: value as WrittenScript, play: read.play } : read
}

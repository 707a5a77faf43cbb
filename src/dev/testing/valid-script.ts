import type { JsonObject } from "../../core/base/json.ts"
import { validateScript } from "../../world/scenarios/script/validate.ts"
import type { WrittenScript } from "../../world/scenarios/script/written.ts"

/** For a script that a test assembles from untyped parts. Throws if it is invalid. */
export function validScript(value: JsonObject): WrittenScript {
  const read = validateScript(value)
  if ("script" in read) return read.script
  throw new Error(read.problems.map(({ path, message }) => `${path}: ${message}`).join("\n"))
}

import { listAt } from "../../core/base/json-path.ts"
import type { JsonObject } from "../../core/base/json.ts"

/** Whether a run of this script can pass or fail. */
export const hasVerdict = (script: JsonObject): boolean =>
  "tasks" in script || ["goals", "stopWhen"].some((field) => listAt(script, field).length > 0)

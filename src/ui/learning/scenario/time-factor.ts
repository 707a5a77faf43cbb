import { listAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { extraTimeStore } from "../course/extra-time.ts"

/** Whether extra time would change a script. A task for practice has no limit to speak of. */
export const isTimed = (script: JsonObject): boolean =>
  "tasks" in script
    ? script["practice"] !== true
    : listAt(script, "goals").some(({ mode = "Eventually", within }) => mode === "Eventually" && within !== undefined)

/** The student's factor for a new run of this script. */
export const timeFactorFor = (script: JsonObject): number | undefined =>
  isTimed(script) ? extraTimeStore.getState() : undefined

import { extraTimeStore } from "../course/extra-time.ts"
import type { WrittenScript } from "../../../worker/protocol/scenario.ts"

/** Whether extra time would change a script. A task for practice has no limit to speak of. */
export const isTimed = ({ tasks, practice, goals = [] }: WrittenScript): boolean =>
  tasks
    ? practice !== true
    : goals.some(({ mode = "Eventually", within }) => mode === "Eventually" && within !== undefined)

/** The student's factor for a new run of this script. */
export const timeFactorFor = (script: WrittenScript): number | undefined =>
  isTimed(script) ? extraTimeStore.getState() : undefined

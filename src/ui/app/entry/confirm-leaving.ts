import { world } from "../../cluster/engine/world.ts"
import { hasUnsavedWork } from "../../cluster/saving/failed-saves.ts"

/** Has the browser ask before it closes or reloads a tab with a running exam, or with work that could not be saved. */
export function confirmLeaving(): void {
  addEventListener("beforeunload", (event) => {
    const { exam, scenarioRun } = world.getState()
    if ((exam && scenarioRun?.endedAt === undefined) || hasUnsavedWork()) event.preventDefault()
  })
}

import { world } from "../engine/world.ts"

/** Has the browser ask before it closes or reloads the tab of a running exam. */
export function confirmLeavingExam(): void {
  addEventListener("beforeunload", (event) => {
    const { exam, scenarioRun } = world.getState()
    if (exam && scenarioRun?.endedAt === undefined) event.preventDefault()
  })
}

import { createStore } from "zustand/vanilla"

/** Why the author's scenario did not open, with one error on each line. */
export const scenarioFailure = createStore<string | undefined>()(() => undefined)

export function setScenarioFailure(message: string | undefined): void {
  scenarioFailure.setState(message, true)
}

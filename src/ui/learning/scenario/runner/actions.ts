// What the user can do with a scenario.
import { sendToAttempt } from "../attempts/send-to-attempt.ts"
import { translateMessage } from "../../../../messages/format.ts"
import { scenarioFiles } from "../../../tools/editor/scenario-files.ts"
import { currentSetup, scenarioStore } from "../scenario-store.ts"
import { replaceDraft } from "../../../tools/editor/draft.ts"
import { keepOpenFiles } from "../../../tools/editor/files/actions.ts"
import { pace, readScenario, sendToScenario, writeScenario } from "../../../cluster/engine/connection.ts"
import { world } from "../../../cluster/engine/world.ts"
import { runOf, type Destination, type Scenario } from "../../../navigation/destination.ts"
import { currentScreen, navigate } from "../../../navigation/navigate.ts"
import { openActivity } from "../../../navigation/open-activity.ts"
import { hidesCluster } from "../../../navigation/screen.ts"
import { saveCluster } from "../../../cluster/saving/save.ts"
import { isEmbedded } from "../../../platform/is-embedded.ts"
import { showTab } from "../../../view-state/settings.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import type { ScenarioSetup, ScenarioWritten } from "../../../../worker/protocol/lesson.ts"
import type { ScenarioStart } from "../../../../worker/protocol/scenario.ts"
import { timeFactorFor } from "../time-factor.ts"
import { fastForwardSpeed } from "../../../view-state/speed.ts"

/**
 * Returns a random seed for another variation of a scenario. It has at most four digits, so that it is easy to read
 * aloud.
 */
export const newSeed = (): number => 1 + Math.floor(Math.random() * 9_999)

/** Exports this cluster's session as a scenario. */
export async function exportScenario(): Promise<ScenarioWritten | undefined> {
  const session = await saveCluster()
  return session && writeScenario(session, world.getState().scenarioRun?.startedAt)
}

/** Injects a fault, and starts an empty scenario first if none is running. */
export function injectFault(fault: JsonObject): void {
  if (!world.getState().scenarioRun)
    sendToScenario({ type: "play/start", script: { title: translateMessage("scenario>direct>untitled") } })
  sendToScenario({ type: "play/fault", fault })
}

export const recover = (step: string): void => sendToScenario({ type: "play/recover", cue: step })

export const clusterSeedOf = (topology: JsonObject): number => Number(topology["seed"] ?? 1)

export function startInputOf({ script, seed }: Pick<ScenarioSetup, "script" | "seed">): ScenarioStart {
  const { hides } = scenarioStore.getState()
  const timeFactor = timeFactorFor(script)
  return { type: "play/start", script, seed, ...(hides && { hides }), ...(timeFactor !== undefined && { timeFactor }) }
}

export const reveal = (): void => sendToScenario({ type: "play/reveal" })
export const takeHint = (hint: number): void => sendToAttempt({ type: "play/hint", hint })

/** Submits the tasks, and skips the time in which the cluster settles. */
export function submitTasks(): void {
  sendToAttempt({ type: "play/submit" })
  pace(true, fastForwardSpeed, "endRun")
}

/** Runs a scenario in its own cluster. `seed` varies its random choices. */
export const runScenario = (scenario: Scenario, seed?: number, speed = 1): void =>
  void navigate({ ...runOf(scenario, seed), speed })

/** Runs the current scenario again from the start. */
export const runAgain = (seed?: number): void => void navigate(repeatedRun(seed))

async function repeatedRun(seed: number | undefined): Promise<Destination | undefined> {
  const activity = openActivity.getState()
  keepOpenFiles()
  const setup = currentSetup() ?? (await exportScenario())?.setup
  return setup && { type: "run", setup: { ...setup, seed: seed ?? setup.seed }, activity }
}

/** Replays the session so far as a scenario, at high speed. */
export const previewSession = (): void => void navigate(sessionPreview())

async function sessionPreview(): Promise<Destination | undefined> {
  const read = await readScenario((await exportScenario())?.text ?? "", scenarioFiles())
  return read?.scenario && { ...runOf(read.scenario), speed: fastForwardSpeed }
}

/** Opens a scenario's text in the editor. A start page has no editor, so from there it opens in the sandbox. */
export async function edit(text: string): Promise<void> {
  if (hidesCluster(currentScreen()) && !isEmbedded && !(await navigate({ type: "sandbox" }))) return
  replaceDraft(text)
  showTab("editor")
}

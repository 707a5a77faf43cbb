import shop from "../../../lessons/scenarios/shop.yaml?raw"
import type { ScenarioRead } from "../../worker/protocol/lesson.ts"
import type { Files } from "../../teaching/lessons/contract.ts"
import { readScenario } from "../engine/connection.ts"
import { scenarioStore, titleIn } from "./scenario-store.ts"

/**
 * The built-in `shop.yaml`. Scenarios written for the first Orrery release may name this manifest without supplying it.
 */
const fallback: Files = { "shop.yaml": shop }

/** The files that a scenario in the editor may refer to. */
export const scenarioFiles = (): Files => ({ ...fallback, ...scenarioStore.getState().files })

/**
 * Parses a scenario with its own files. If that fails, tries again with the built-in `shop.yaml`, and sets
 * `usesBuiltinShop` so that the scenario pane says so.
 */
export async function readWithFiles(text: string, files: Files): Promise<ScenarioRead | undefined> {
  const own = await readScenario(text, files)
  const retried = own?.scenario ? undefined : await readScenario(text, { ...fallback, ...files })
  scenarioStore.setState({ files, usesBuiltinShop: retried?.scenario && titleIn(retried.scenario) })
  return retried ?? own
}

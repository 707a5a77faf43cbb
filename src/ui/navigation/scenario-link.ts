// A link that carries a whole scenario: "?scenario=_link#scenario1.DATA". The fragment never reaches the server.
import { tabStorage } from "../platform/storage.ts"

/** No drill can have this name. */
export const linkedScenario = "_link"
export const scenarioFragment = "#scenario1."

const key = "scenario-link"

/** Keeps the scenario of a fragment for this tab, so that the address can do without it. */
export const keepScenarioLink = (fragment: string): void =>
  void tabStorage.setItem(key, fragment.slice(scenarioFragment.length))

/** The data of the last such link that this tab opened. */
export const scenarioLinkData = (): string => tabStorage.getItem(key) ?? ""

// Incidents by name. They are named like drills, so that links and embeds open them in the same way.
import type { Files } from "../../../teaching/lessons/contract.ts"
import type { ScenarioResult } from "../../../teaching/lessons/progress.ts"
import { translateMessage } from "../../../messages/format.ts"
import type { CalendarDay } from "../../../teaching/practice/incidents/choose.ts"
import { codeInName, scenarioNameOf, type Level } from "../../../teaching/practice/incidents/code.ts"
import type { Family } from "../../../teaching/practice/incidents/families.ts"
import type { IncidentPlan } from "../../../teaching/practice/incidents/plan.ts"
import { progressStore } from "../course/progress.ts"

export const todaysIncident = "incident-today"

export const isIncidentName = (name: string): boolean => name.startsWith("incident-")

/** The scenario file of the incident with that name, and its manifest. Throws if the name has no valid code. */
export async function incidentFiles(name: string): Promise<{ readonly file: string; readonly files: Files }> {
  const { catalogueOf, dailyEdition, generateIncident, incidentOfTheDay, planIncident, scenarioFileName } =
    await import("./incident-catalogue.ts")
  const code =
    name === todaysIncident ? incidentOfTheDay(await catalogueOf(dailyEdition), utcToday()) : codeInName(name)
  if (!code) throw new Error(translateMessage("incident>unknown", { code: name }))
  const catalogue = await catalogueOf(code.edition)
  return { file: scenarioFileName, files: generateIncident(catalogue, planIncident(catalogue, code)).files }
}

function utcToday(): CalendarDay {
  const now = new Date()
  const year = now.getUTCFullYear()
  return { year, dayOfYear: Math.floor((now.getTime() - Date.UTC(year, 0, 1)) / 86_400_000), weekday: now.getUTCDay() }
}

export interface PastIncident {
  readonly plan: IncidentPlan
  readonly result: ScenarioResult
}

/** The incidents that the learner has finished, the latest last. */
export async function pastIncidents(): Promise<readonly PastIncident[]> {
  const { catalogueOf, planIncident } = await import("./incident-catalogue.ts")
  const past: PastIncident[] = []
  for (const [name, result] of Object.entries(progressStore.getState().scenarios)) {
    const code = codeInName(name)
    if (code) past.push({ plan: planIncident(await catalogueOf(code.edition), code), result })
  }
  return past.toSorted((a, b) => a.result.endedAt - b.result.endedAt)
}

/** The name of an incident that the learner has not met. Throws if the topic has none at that level. */
export async function newIncidentName(level: Level, family?: Family): Promise<string> {
  const { catalogue, chooseIncident } = await import("./incident-catalogue.ts")
  const earlier = (await pastIncidents()).map(({ plan }) => plan)
  const plan = chooseIncident(catalogue, { level, family, earlier }, Math.floor(Math.random() * 2 ** 30))
  if (!plan) throw new Error(translateMessage("incident>noneAtLevel", { level }))
  return scenarioNameOf(plan.code)
}

// Connects incidents with the lessons that teach their causes. Import this module on demand.
import { latestEdition } from "../../../teaching/practice/editions.ts"
import { scenarioNameOf, type Level } from "../../../teaching/practice/incidents/code.ts"
import { catalogue, planIncident } from "./incident-catalogue.ts"
import { pastIncidents } from "./generate-incident.ts"

const attemptsMax = 2_000

/** The name of a random incident, as easy as possible, whose only cause one of these lessons teaches. */
export function incidentAbout(lessons: readonly string[]): string | undefined {
  const levels = catalogue.causes.filter(({ lesson }) => lessons.includes(lesson)).map(({ level }) => level)
  if (levels.length === 0) return undefined
  const level = Math.min(...levels) as Level
  const start = Math.floor(Math.random() * 900_000)
  for (let seed = start; seed < start + attemptsMax; seed++) {
    const { code, causes } = planIncident(catalogue, { edition: latestEdition, level, seed })
    if (causes.every(({ lesson }) => lessons.includes(lesson))) return scenarioNameOf(code)
  }
  return undefined
}

/** The ids of the lessons that teach the causes of each incident that the learner has finished, by its name. */
export async function lessonsOfPastIncidents(): Promise<ReadonlyMap<string, readonly string[]>> {
  const past = await pastIncidents()
  return new Map(past.map(({ plan }) => [scenarioNameOf(plan.code), plan.causes.map(({ lesson }) => lesson)]))
}

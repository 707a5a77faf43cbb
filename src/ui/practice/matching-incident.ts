// Connects incidents with the lessons that teach their causes. Import this module on demand.
import { codeInName, latestEdition, scenarioNameOf, type Level } from "../../teaching/practice/incidents/code.ts"
import { catalogue, planIncident } from "./incident-catalogue.ts"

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

/** The ids of the lessons that teach an incident's causes. */
export function lessonsOfIncident(name: string): readonly string[] {
  const code = codeInName(name)
  return code ? planIncident(catalogue, code).causes.map(({ lesson }) => lesson) : []
}

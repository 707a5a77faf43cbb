import { latestEdition } from "../editions.ts"

export const levels = [1, 2, 3] as const
export type Level = (typeof levels)[number]

const incidentSeedMax = 2 ** 31 - 1

/** All that is needed to generate an incident again. It says nothing about the cause. */
export interface IncidentCode {
  readonly edition: number
  readonly level: Level
  readonly seed: number
}

const letters = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"

/** A code as links and results show it: the edition as a letter, the level and the seed, such as "A2-48213". */
export const formatCode = ({ edition, level, seed }: IncidentCode): string => `${letters[edition - 1]}${level}-${seed}`

/** Undefined if the text is not a code, or is from a later release. */
export function parseCode(text: string): IncidentCode | undefined {
  const [, letter = "?", level, seed] = /^([A-Z])([1-3])-(\d{1,10})$/.exec(text.trim().toUpperCase()) ?? []
  const code = { edition: letters.indexOf(letter) + 1, level: Number(level) as Level, seed: Number(seed) }
  return code.edition >= 1 && code.edition <= latestEdition && code.seed <= incidentSeedMax ? code : undefined
}

const namePrefix = "incident-"

/** The name of an incident's scenario, which links and results use: "incident-a2-48213". */
export const scenarioNameOf = (code: IncidentCode): string => namePrefix + formatCode(code).toLowerCase()

export const codeInName = (name: string): IncidentCode | undefined =>
  name.startsWith(namePrefix) ? parseCode(name.slice(namePrefix.length)) : undefined

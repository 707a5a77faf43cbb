import { defaultEdition, latestEdition } from "../teaching/practice/editions.ts"
import { integerFlag } from "./flags.ts"

export const editionHelp = `The edition, from 1 to ${latestEdition} (default: ${defaultEdition})`

/** Reads `--edition`. Its default never changes, so that a command keeps its result in later releases. */
export function editionFlag(value: string | undefined): number {
  if (value !== undefined) return integerFlag("edition", value, 1, latestEdition)
  console.error(`Using edition ${defaultEdition}. For the latest, add --edition ${latestEdition}.`)
  return defaultEdition
}

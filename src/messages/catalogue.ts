import { en } from "./en.ts"
import { initMessages } from "./format.ts"

/** Loads the English catalogue for code that runs without React: the CLI and tests. */
export const openCatalogue = (): void => initMessages(en)

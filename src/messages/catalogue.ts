import { en } from "./en.ts"
import { initMessages } from "./format.ts"

/** Loads the English message catalogue into i18next, for code that runs without React: the CLI and tests. */
export const openCatalogue = (): void => initMessages(en)

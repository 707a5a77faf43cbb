// Limits on YAML input. A huge file, or a few lines of aliases that expand to billions of values, is rejected with an
// error.
export const yamlCharactersMax = 10_000_000
/** The limit for a text inside a scenario, which its published schema states. */
export const scenarioTextMax = 1_000_000
export const yamlDocumentsMax = 2_000
export const aliasesMax = 1_000
/** Maximum values in one document, counting each alias at its expanded size. */
export const valuesMax = 200_000

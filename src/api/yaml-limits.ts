// Limits on YAML input. A huge file, or a few lines of aliases that expand to billions of values, is rejected with an
// error.
export const yamlCharactersMax = 1_000_000
export const yamlDocumentsMax = 200
export const aliasesMax = 100
/** Maximum values in one document, counting each alias at its expanded size. */
export const valuesMax = 200_000

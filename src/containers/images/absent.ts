/**
 * Repositories outside the catalogue that are treated as nonexistent: names that say so, placeholders from
 * documentation examples, and Microsoft's, which have left Docker Hub.
 */
export const absent = /^docker\.io\/microsoft\/|^gcr\.io\/my-?project\/|does-not-exist|non-?exist(ing|ent)/

/** Repositories with Windows-only images, which Linux cannot run. */
export const windows = /^mcr\.microsoft\.com\/(windows|dotnet\/framework)/

/** Registry hosts whose names mark them as invalid. */
export const invalidHosts = /^invalid\.|^[^/]*\.invalid\//

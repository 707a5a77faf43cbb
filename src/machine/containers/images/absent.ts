/**
 * Matches repositories that are not in the image catalogue and are treated as nonexistent: names that contain
 * "does-not-exist" or similar, placeholders from documentation examples, and Microsoft's repositories, which have left
 * Docker Hub.
 */
export const absent = /^docker\.io\/microsoft\/|^gcr\.io\/my-?project\/|does-not-exist|non-?exist(ing|ent)/

/** Repositories with Windows-only images, which Linux cannot run. */
export const windows = /^mcr\.microsoft\.com\/(windows|dotnet\/framework)/

/** Registry hosts whose names mark them as invalid. */
export const invalidHosts = /^invalid\.|^[^/]*\.invalid\//

/** The registry for the learner's own images. It has only what was pushed or declared. */
export const internalHost = "registry.internal"

/** Whether a registry's host is the machine that pulls. */
export const isLoopbackHost = (host: string): boolean => /^(localhost|127(\.\d+){3})(:\d+)?$/.test(host)

/** Nothing listens on the machine that pulls, and a single word, such as "SomeUser" in "SomeUser/shop", has no address. */
export const hasNoRegistry = (host: string): boolean => isLoopbackHost(host) || !/[.:]/.test(host)

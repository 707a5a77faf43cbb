import type { Grader } from "./pool.ts"

/** Earlier responses, by a collision-resistant digest of everything that a response depends on. */
export interface GradeCache<Request, Response> {
  keyOf(request: Request): string
  get(key: string): Response | undefined
  set(key: string, response: Response): void
}

/** Replays only what the cache lacks, and starts no thread until then. An error may pass, so it is not kept. */
export function cachedGrader<Request, Response extends object>(
  start: () => Grader<Request, Response>,
  cache: GradeCache<Request, Response>,
): Grader<Request, Response> {
  let grader: Grader<Request, Response> | undefined
  return {
    async grade(request) {
      const key = cache.keyOf(request)
      const known = cache.get(key)
      if (known) return known
      grader ??= start()
      const response = await grader.grade(request)
      if (!("error" in response)) cache.set(key, response)
      return response
    },
    close: () => grader?.close(),
  }
}

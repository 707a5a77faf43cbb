import { expirationOf, isTokenSecret, tokenNamespace } from "../../../core/api/bootstrap-token.ts"
import { objectPath } from "../../../core/api/path.ts"
import type { Micros } from "../../../core/base/time.ts"
import { readOf, settled, sources, type Controller } from "../runtime/contract.ts"

/** Deletes the Secrets of bootstrap tokens when they expire. */
export const tokenCleaner: Controller = {
  name: "token-cleaner",
  account: "token-cleaner",
  qps: 20,
  burst: 30,
  workers: 1,
  watches: ["secrets"],
  wakes: ({ key, object }) => (isTokenSecret(object) ? [key] : []),
  reconcile(key, view) {
    const secret = view.get("secrets", key)
    if (!isTokenSecret(secret) || secret.metadata.deletionTimestamp) return settled
    const expires = expirationOf(secret)
    if (expires === undefined) return settled
    const { name } = secret.metadata
    const evidence = { about: { name }, read: [readOf(secret)] }
    if (view.instant < expires)
      return {
        type: "wait",
        until: (view.now + expires - view.instant) as Micros,
        why: "token-cleaner/valid",
        ...evidence,
      }
    return {
      type: "write",
      writes: [
        { method: "DELETE", path: objectPath(sources.secrets, tokenNamespace, name), sees: { source: "secrets", key } },
      ],
      because: { say: "token-cleaner/expired", ...evidence },
    }
  },
}

import {
  bootstrappersGroup,
  extraGroupPattern,
  isUsableFor,
  readTokenSecret,
  tokenNamespace,
  tokenSecretName,
  type TokenString,
} from "../../../core/api/bootstrap-token.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import type { Instant } from "../../../core/base/instant.ts"
import type { User } from "../../../machine/net/http.ts"
import { registryRoot } from "../resources.ts"
import type { ApiServerState } from "../state.ts"

/** The user of a bootstrap token, if its Secret exists, matches and has not expired. */
export function userOfBootstrapToken(
  caches: ApiServerState["caches"],
  { id, secret }: TokenString,
  now: Instant,
): User | undefined {
  const prefix = `${registryRoot}secrets/`
  const stored = caches[prefix]?.objects.get(`${prefix}${tokenNamespace}/${tokenSecretName(id)}`)
  const token = readTokenSecret(stored)
  if (token?.secret !== secret || stored?.metadata.deletionTimestamp) return undefined
  if (!isUsableFor(token, "authentication", now)) return undefined
  if (!token.groups.every((group) => extraGroupPattern.test(group))) return undefined
  const groups = [...new Set([bootstrappersGroup, ...token.groups])].toSorted()
  return deepFreeze({ name: `system:bootstrap:${id}`, groups: [...groups, "system:authenticated"] })
}

// Verifies ServiceAccount tokens. Upstream: pkg/serviceaccount.
import { goQuote } from "../../../core/api/go-text.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { accountUser } from "../../../core/api/rbac/policy.ts"
import {
  decodeToken,
  isFromEarlierRelease,
  isSignedWith,
  keyIdOf,
  secretClaim,
  secretIssuer,
} from "../../../core/api/rules/service-account-token.ts"
import { webKeyOf } from "../../../core/api/rules/token-signature.ts"
import { fromBase64 } from "../../../core/base/base64.ts"
import { parseInstant, type Instant } from "../../../core/base/instant.ts"
import { numberAt, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { refusal, success, type Result } from "../../../core/base/result.ts"
import type { User } from "../../../machine/net/http.ts"
import type { ApiServerConfig } from "../config.ts"
import { registryRoot } from "../resources.ts"

/** An object that must exist for a token to be valid. */
interface BoundObject {
  readonly prefix: string
  readonly key: string
  /** Why the token is invalid, given the object that is now stored under the key. */
  readonly error: (object: ApiObject | undefined) => string | undefined
}

interface AccountToken {
  readonly user: User
  /** The requested audiences that the token has. */
  readonly audiences: readonly string[]
  readonly boundObjects: readonly BoundObject[]
}

/** A token is accepted for this long after it expires, or after the deletion timestamp of its object. */
const leewayMicros = 60_000_000

const invalidSinceLabel = "kubernetes.io/legacy-token-invalid-since"

/** The error of the authenticator chain, given that of the ServiceAccount authenticator. */
export const tokenErrorText = (error: string): string =>
  error === "" ? "invalid bearer token" : `[invalid bearer token, ${error}]`

const goList = (items: readonly string[]): string => `[${items.map(goQuote).join(" ")}]`

/**
 * Checks a token's issuer, signature, audience and expiry. The caller checks its bound objects. The error is empty if
 * the text is no token of this server's issuers.
 */
export function readAccountToken(
  config: ApiServerConfig,
  token: string,
  now: Instant,
  requested = config.accountTokens.audiences,
): Result<AccountToken> {
  const { issuers, keys, audiences: own, looksUpSecrets } = config.accountTokens
  const claims = decodeToken(token)
  const issuer = textAt(claims, "iss")
  if (!claims || (issuer !== secretIssuer && !issuers.includes(issuer))) return refusal("")
  const isSigned = keys.some((key) => isSignedWith(token, webKeyOf(key)))
  if (!isSigned && !isFromEarlierRelease(token)) return refusal(signatureError(token, keys))
  const given = issuer === secretIssuer ? own : [claims["aud"]].flat().filter((each) => typeof each === "string")
  const audiences = requested.filter((audience) => given.includes(audience))
  if (audiences.length === 0)
    return refusal(`token audiences ${goList(given)} is invalid for the target audiences ${goList(requested)}`)
  if (issuer === secretIssuer) return success({ audiences, ...secretToken(claims, token, looksUpSecrets) })
  if (numberAt(claims, "exp") * 1_000_000 + leewayMicros < now) return refusal("service account token has expired")
  return success({ audiences, ...requestedToken(claims, now) })
}

function signatureError(token: string, keys: readonly string[]): string {
  const keyId = keyIdOf(token)
  const hasKey = keyId === "" || keys.some((key) => webKeyOf(key).kid === keyId)
  return hasKey ? "go-jose/go-jose: error in cryptographic primitive" : "invalid signature, no keys found"
}

function bound(plural: string, name: string, error: BoundObject["error"]): BoundObject {
  const prefix = `${registryRoot}${plural}/`
  return { prefix, key: prefix + name, error }
}

const notFound = (account: string): string => `serviceaccounts ${goQuote(account)} not found`

function secretToken(claims: JsonObject, token: string, looksUp: boolean): Omit<AccountToken, "audiences"> {
  const claim = (name: string): string => textAt(claims, secretClaim(name))
  const [namespace, name, uid] = [claim("namespace"), claim("service-account.name"), claim("service-account.uid")]
  const secret = bound("secrets", `${namespace}/${claim("secret.name")}`, (object) => {
    if (!object || object.metadata.deletionTimestamp) return "Token has been invalidated"
    const isSame = fromBase64(textAt(object, "data", "token")) === token
    if (!isSame && !isFromEarlierRelease(token)) return "Token does not match server's copy"
    if (!object.metadata.labels?.[invalidSinceLabel]) return undefined
    return `the token in secret ${namespace}/${object.metadata.name} for service account ${namespace}/${name} has been marked invalid. Use tokens from the TokenRequest API or manually created secret-based tokens, or remove the '${invalidSinceLabel}' label from the secret to temporarily allow use of this token`
  })
  const account = bound("serviceaccounts", `${namespace}/${name}`, (object) => {
    if (!object) return notFound(name)
    const found = object.metadata.uid
    return found === uid ? undefined : `ServiceAccount UID (${found}) does not match claim (${uid})`
  })
  return { user: { ...accountUser(namespace, name), uid }, boundObjects: looksUp ? [secret, account] : [] }
}

function requestedToken(claims: JsonObject, now: Instant): Omit<AccountToken, "audiences"> {
  const claim = (...path: readonly string[]): string => textAt(claims, "kubernetes.io", ...path)
  const [namespace, account] = [claim("namespace"), claim("serviceaccount", "name")]
  const extra = Object.entries({
    "credential-id": `JTI=${textAt(claims, "jti")}`,
    "node-name": claim("node", "name"),
    "node-uid": claim("node", "uid"),
    "pod-name": claim("pod", "name"),
    "pod-uid": claim("pod", "uid"),
  }).flatMap(([key, value]) => (value === "" ? [] : [[`authentication.kubernetes.io/${key}`, [value]] as const]))
  const errorOf = (kind: string, object: ApiObject | undefined): string | undefined => {
    const isAccount = kind === "serviceaccount"
    const invalidated = "service account token has been invalidated"
    if (!object) return isAccount ? notFound(account) : invalidated
    const { uid, deletionTimestamp } = object.metadata
    const claimed = claim(kind, "uid")
    if (uid !== claimed)
      return isAccount
        ? `service account UID (${uid}) does not match claim (${claimed})`
        : `${kind} UID (${uid}) does not match service account ${kind} ref claim (${claimed})`
    if (!deletionTimestamp || (parseInstant(deletionTimestamp) ?? now) + leewayMicros >= now) return undefined
    return isAccount ? `service account ${namespace}/${account} has been deleted` : invalidated
  }
  // A Pod's token names its Node too, but is bound only to the Pod.
  const kinds = ["serviceaccount", "secret", claim("pod", "name") === "" ? "node" : "pod"]
  return {
    user: { ...accountUser(namespace, account), uid: claim("serviceaccount", "uid"), extra: Object.fromEntries(extra) },
    boundObjects: kinds
      .filter((kind) => claim(kind, "name") !== "")
      .map((kind) =>
        bound(`${kind}s`, `${kind === "node" ? "" : `${namespace}/`}${claim(kind, "name")}`, (object) =>
          errorOf(kind, object),
        ),
      ),
  }
}

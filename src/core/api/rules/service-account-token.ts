// ServiceAccount tokens are JSON Web Tokens (RFC 7519).
import { base64Url, fromBase64Url } from "../../base/base64.ts"
import { isObject, type Json, type JsonObject } from "../../base/json.ts"
import { memoised } from "../../base/memo.ts"
import { isSignature, sign, webKeyOf, type WebKey } from "./token-signature.ts"
import { textAt } from "../../base/json-path.ts"

/** kubeadm's issuer, which is also the default audience. */
export const issuer = "https://kubernetes.default.svc.cluster.local"

/** The key of components that were not configured from files. */
export const defaultSigningKey = "simulated ServiceAccount key"

/** The issuer of the tokens in Secrets, which never expire. */
export const secretIssuer = "kubernetes/serviceaccount"

/** The name of a claim of a token in a Secret. */
export const secretClaim = (name: string): string => `kubernetes.io/serviceaccount/${name}`

export function encodeToken(claims: JsonObject, key: string): string {
  const { alg, kid } = webKeyOf(key)
  const content = `${base64Url(JSON.stringify({ alg, kid }))}.${base64Url(JSON.stringify(claims))}`
  return `${content}.${sign(key, content)}`
}

/** A client sends the same token with every request, so each is parsed and verified once. */
const parsed = memoised(
  (token): { readonly claims: JsonObject; readonly signedBy: Map<string, boolean> } | undefined => {
    const parts = token.split(".")
    const claims = parts.length === 3 ? objectIn(parts[1]) : undefined
    return claims && { claims, signedBy: new Map() }
  },
  1_000,
  4_000,
)

function objectIn(part = ""): JsonObject | undefined {
  try {
    const value = JSON.parse(fromBase64Url(part) ?? "") as Json
    return isObject(value) ? value : undefined
  } catch {
    return undefined
  }
}

/** The claims of a token, which are not verified. Undefined if the text is not a JSON Web Token. */
export const decodeToken = (token: string): JsonObject | undefined => parsed(token)?.claims

export const keyIdOf = (token: string): string => textAt(objectIn(token.split(".")[0]), "kid")

export function isSignedWith(token: string, key: Pick<WebKey, "n">): boolean {
  const signedBy = parsed(token)?.signedBy
  const end = token.lastIndexOf(".")
  const result = signedBy?.get(key.n) ?? isSignature(key, token.slice(0, end), token.slice(end + 1))
  signedBy?.set(key.n, result)
  return result
}

/** Whether a token is from an Orrery release that did not sign them. Recorded commands can quote such a token. */
export const isFromEarlierRelease = (token: string): boolean => token.endsWith(`.${base64Url("simulated, not signed")}`)

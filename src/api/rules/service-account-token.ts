// ServiceAccount tokens have the form and claims of JSON Web Tokens, but no real signature.
import { base64Url, fromBase64Url } from "../../base/base64.ts"
import { isObject, type Json, type JsonObject } from "../../base/json.ts"

/** The issuer and default audience of tokens from the TokenRequest API. */
export const issuer = "https://kubernetes.default.svc.cluster.local"

/** The issuer of the tokens in Secrets, which never expire. */
export const secretIssuer = "kubernetes/serviceaccount"

/** The name of a claim of a token in a Secret. */
export const secretClaim = (name: string): string => `kubernetes.io/serviceaccount/${name}`

const header = base64Url(JSON.stringify({ alg: "none", kid: "simulated" }))
const signature = base64Url("simulated, not signed")

export const encodeToken = (claims: JsonObject): string => `${header}.${base64Url(JSON.stringify(claims))}.${signature}`

/** The claims of a token from `encodeToken`, or undefined for any other text. */
export function decodeToken(token: string): JsonObject | undefined {
  const [, payload = "", signed, ...more] = token.split(".")
  if (signed !== signature || more.length > 0) return undefined
  try {
    const claims = JSON.parse(fromBase64Url(payload) ?? "") as Json
    return isObject(claims) ? claims : undefined
  } catch {
    return undefined
  }
}

import { accountUser } from "../../api/rbac/policy.ts"
import { decodeToken, issuer, secretClaim, secretIssuer } from "../../api/rules/service-account-token.ts"
import type { Instant } from "../../base/instant.ts"
import { textAt } from "../../base/json-path.ts"
import type { JsonObject } from "../../base/json.ts"
import type { User } from "../../net/http.ts"
import { registryRoot } from "../resources.ts"

/** An object that must exist for a token to be valid. */
export interface BoundObject {
  readonly prefix: string
  readonly key: string
  /** Undefined if any object with that name is accepted. */
  readonly uid: string | undefined
}

export interface AccountToken {
  readonly user: User
  readonly audiences: readonly string[]
  readonly boundObjects: readonly BoundObject[]
}

function bound(plural: string, name: string, uid?: string): BoundObject {
  const prefix = `${registryRoot}${plural}/`
  return { prefix, key: prefix + name, uid }
}

/** Reads a ServiceAccount token; undefined if it is malformed or has expired. */
export function readAccountToken(token: string, now: Instant): AccountToken | undefined {
  const claims = decodeToken(token)
  if (claims?.["iss"] === secretIssuer) return secretToken(claims)
  return claims?.["iss"] === issuer && Number(claims["exp"]) * 1_000_000 > now ? requestedToken(claims) : undefined
}

function secretToken(claims: JsonObject): AccountToken {
  const claim = (name: string): string => textAt(claims, secretClaim(name))
  const [namespace, name, uid] = [claim("namespace"), claim("service-account.name"), claim("service-account.uid")]
  return {
    user: { ...accountUser(namespace, name), uid },
    audiences: [issuer],
    boundObjects: [
      bound("serviceaccounts", `${namespace}/${name}`, uid),
      bound("secrets", `${namespace}/${claim("secret.name")}`),
    ],
  }
}

function requestedToken(claims: JsonObject): AccountToken {
  const claim = (...path: readonly string[]): string => textAt(claims, "kubernetes.io", ...path)
  const namespace = claim("namespace")
  const extra = Object.entries({
    "credential-id": `JTI=${textAt(claims, "jti")}`,
    "node-name": claim("node", "name"),
    "node-uid": claim("node", "uid"),
    "pod-name": claim("pod", "name"),
    "pod-uid": claim("pod", "uid"),
  }).flatMap(([key, value]) => (value === "" ? [] : [[`authentication.kubernetes.io/${key}`, [value]] as const]))
  // A Pod's token names its Node too, but is bound only to the Pod.
  const kinds = ["serviceaccount", "secret", claim("pod", "name") === "" ? "node" : "pod"]
  return {
    user: {
      ...accountUser(namespace, claim("serviceaccount", "name")),
      uid: claim("serviceaccount", "uid"),
      extra: Object.fromEntries(extra),
    },
    audiences: [claims["aud"]].flat().filter((audience) => typeof audience === "string"),
    boundObjects: kinds
      .filter((kind) => kind === "serviceaccount" || claim(kind, "name") !== "")
      .map((kind) =>
        bound(`${kind}s`, `${kind === "node" ? "" : `${namespace}/`}${claim(kind, "name")}`, claim(kind, "uid")),
      ),
  }
}

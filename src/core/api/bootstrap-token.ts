// Bootstrap tokens: the short-lived credentials that a new node uses to join.
// https://kubernetes.io/docs/reference/access-authn-authz/bootstrap-tokens/
import { hmac } from "@noble/hashes/hmac.js"
import { sha256 } from "@noble/hashes/sha2.js"
import { base64, base64Url, fromBase64, utf8 } from "../base/base64.ts"
import { formatTime, parseInstant, type Instant } from "../base/instant.ts"
import type { JsonObject } from "../base/json.ts"
import type { ApiObject } from "./meta.ts"
import { bytesOf, codesOf } from "./x509/der.ts"

export const tokenNamespace = "kube-system"
export const tokenSecretType = "bootstrap.kubernetes.io/token"
/** The group of every user who authenticates with a bootstrap token. */
export const bootstrappersGroup = "system:bootstrappers"
export const extraGroupPattern = /^system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]$/

/** `abcdef.0123456789abcdef`: a public ID and a secret. */
export interface TokenString {
  readonly id: string
  readonly secret: string
}

export interface BootstrapToken extends TokenString {
  readonly description: string
  /** Undefined if it never expires. */
  readonly expires: Instant | undefined
  /** "authentication" and "signing". */
  readonly usages: readonly string[]
  readonly groups: readonly string[]
}

export function parseToken(text: string): TokenString | undefined {
  const [, id, secret] = /^([a-z0-9]{6})\.([a-z0-9]{16})$/.exec(text) ?? []
  return id === undefined || secret === undefined ? undefined : { id, secret }
}

export const formatToken = ({ id, secret }: TokenString): string => `${id}.${secret}`

export const tokenSecretName = (id: string): string => `bootstrap-token-${id}`

const usagePrefix = "usage-bootstrap-"

/** The Secret that makes a token valid. */
export function tokenSecret({ id, secret, description, expires, usages, groups }: BootstrapToken): JsonObject {
  const fields = {
    "auth-extra-groups": groups.join(","),
    description,
    expiration: expires === undefined ? "" : formatTime(expires),
    "token-id": id,
    "token-secret": secret,
    ...Object.fromEntries(usages.map((usage) => [usagePrefix + usage, "true"])),
  }
  return {
    apiVersion: "v1",
    kind: "Secret",
    metadata: { name: tokenSecretName(id), namespace: tokenNamespace },
    type: tokenSecretType,
    data: Object.fromEntries(
      Object.entries(fields).flatMap(([key, text]) => (text === "" ? [] : [[key, base64(text)]])),
    ),
  }
}

interface Secret extends ApiObject {
  readonly type?: string
  readonly data?: Readonly<Record<string, string>>
}

export const isTokenSecret = (object: Secret | undefined): object is Secret =>
  object?.type === tokenSecretType && object.metadata.namespace === tokenNamespace

/** When a token's Secret expires. A time that cannot be parsed counts as past. */
export function expirationOf({ data }: Secret): Instant | undefined {
  const text = fromBase64(data?.["expiration"] ?? "")
  return text === "" ? undefined : (parseInstant(text) ?? (0 as Instant))
}

/** The token in a Secret; undefined if the Secret is not a well-formed bootstrap token. */
export function readTokenSecret(object: Secret | undefined): BootstrapToken | undefined {
  if (!isTokenSecret(object)) return undefined
  const field = (key: string): string => fromBase64(object.data?.[key] ?? "")
  const token = parseToken(`${field("token-id")}.${field("token-secret")}`)
  if (!token || object.metadata.name !== tokenSecretName(token.id)) return undefined
  return {
    ...token,
    description: field("description"),
    expires: expirationOf(object),
    usages: Object.keys(object.data ?? {})
      .filter((key) => key.startsWith(usagePrefix) && field(key) === "true")
      .map((key) => key.slice(usagePrefix.length))
      .toSorted(),
    groups: field("auth-extra-groups").split(",").filter(Boolean),
  }
}

export const isUsableFor = (token: BootstrapToken, usage: "authentication" | "signing", now: Instant): boolean =>
  token.usages.includes(usage) && (token.expires === undefined || now <= token.expires)

/** In the ConfigMap `cluster-info`, this prefix and a token's ID name that token's signature. */
export const signatureKeyPrefix = "jws-kubeconfig-"

/** A detached JSON Web Signature (HS256), which proves that the signer knows the token's secret. */
export function signWithToken(content: string, { id, secret }: TokenString): string {
  const header = base64Url(JSON.stringify({ alg: "HS256", kid: id }))
  const mac = hmac(sha256, codesOf(secret), codesOf(`${header}.${base64Url(utf8(content))}`))
  return `${header}..${base64Url(bytesOf(mac))}`
}

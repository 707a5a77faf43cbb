import { formatTime, instant, type Instant } from "../../../core/base/instant.ts"
import { tokenRequest, type TokenRequest } from "../../../core/api/kinds/subresources.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { ApiObject, Status } from "../../../core/api/meta.ts"
import { badRequest, conflict, invalid, isFailure, notFound } from "../../../core/api/status.ts"
import { validateObject } from "../../../core/api/strategy.ts"
import { encodeToken } from "../../../core/api/rules/service-account-token.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { admitBothPhases } from "../admission/plugin.ts"
import { instantNow, newUid, type RequestFlow } from "../server-calls.ts"
import { decodeObject } from "../decode.ts"
import { attributesOf, ok, targetOf, type HandlerResult, type Exchange } from "../exchange.ts"
import { lookUp, readStored } from "../lookup.ts"
import { objectKey, registryRoot } from "../resources.ts"
import { draftFrom } from "../system-fields.ts"
import type { TokenSettings } from "../access/token-settings.ts"

/**
 * `boundSeconds` is the lifetime that kubelets request for Pod tokens. Such a token actually stays valid for
 * `extendedSeconds`, in case a client never reloads it, and its `warnafter` claim marks the end of the requested
 * lifetime.
 */
const boundSeconds = 3_607
const extendedSeconds = 365 * 24 * 3_600

/**
 * POST to a ServiceAccount's `token` subresource. Upstream: the service account registry's TokenREST.
 * https://kubernetes.io/docs/reference/kubernetes-api/authentication-resources/token-request-v1/
 */
export function* requestToken(exchange: Exchange): RequestFlow<HandlerResult | Status> {
  const tokenExchange: Exchange = { ...exchange, resource: { ...exchange.resource, kind: tokenRequest } }
  const { namespace, name } = targetOf(exchange)
  const body = decodeObject(tokenExchange)
  if (isFailure(body)) return body
  body.metadata.name ||= name
  const draft = draftFrom(tokenExchange, body) as TokenRequest | Status
  if (isFailure(draft)) return draft
  tokenRequest.defaults(draft)
  const now = yield* instantNow()
  const refused = yield* admitBothPhases(
    exchange.server.admission,
    attributesOf(exchange, "CREATE", draft, undefined, now),
  )
  if (refused) return refused
  const account = yield* readStored(objectKey(exchange.resource, namespace, name))
  if (!account) return notFound(exchange.resource.name, name)
  if (isFailure(account)) return account
  const errors = validateObject(tokenRequest, draft, undefined, { subresource: "token", now })
  if (errors.length > 0) return invalid(tokenRequest, "", errors)
  const bound = yield* boundTo(draft, account)
  if (isFailure(bound)) return bound
  const settings = exchange.config.accountTokens
  const asked = draft.spec?.expirationSeconds ?? 0
  if (settings.secondsMax > 0 && asked > settings.secondsMax) {
    exchange.warnings.push(`requested expiration of ${asked} seconds shortened to ${settings.secondsMax} seconds`)
    Object.assign(draft, { spec: { ...draft.spec, expirationSeconds: settings.secondsMax } })
  }
  return ok(withToken(settings, draft, account, bound, now, yield* newUid()), exchange, 201)
}

const boundPlurals: Readonly<Record<string, string>> = { Pod: "pods", Secret: "secrets", Node: "nodes" }

/** The claims about the object that the token is bound to. */
function* boundTo({ spec }: TokenRequest, account: ApiObject): RequestFlow<JsonObject | Status> {
  const { kind = "", name = "", uid } = spec?.boundObjectRef ?? {}
  if (!spec?.boundObjectRef) return {}
  const plural = boundPlurals[kind]
  if (!plural)
    return badRequest(
      `cannot bind token for serviceaccount ${JSON.stringify(account.metadata.name)} to object of type ${kind}`,
    )
  const found = yield* lookUp(
    `${registryRoot}${plural}/${kind === "Node" ? "" : `${account.metadata.namespace}/`}${name}`,
  )
  const resource = { group: "", resource: plural }
  if (!found) return notFound(resource, name)
  if (isFailure(found)) return found
  if (uid && uid !== found.metadata.uid) {
    return conflict(
      resource,
      name,
      `the UID in the bound object reference (${uid}) does not match the UID in record. The object might have been deleted and then recreated`,
    )
  }
  const claims = { [kind.toLowerCase()]: { name, uid: found.metadata.uid ?? "" } }
  if (kind !== "Pod") return claims
  const { serviceAccountName, nodeName } = (found as Pod).spec
  if (serviceAccountName !== account.metadata.name)
    return badRequest(
      `cannot bind token for serviceaccount ${JSON.stringify(account.metadata.name)} to pod running with different serviceaccount name.`,
    )
  const node = nodeName ? yield* lookUp(`${registryRoot}nodes/${nodeName}`) : undefined
  if (isFailure(node)) return node
  return {
    ...claims,
    ...(nodeName ? { node: { name: nodeName, ...(node?.metadata.uid ? { uid: node.metadata.uid } : {}) } } : {}),
  }
}

function withToken(
  { issuers: [issuer = ""], audiences: own, signingKey, extendsExpiration }: TokenSettings,
  request: TokenRequest,
  { metadata }: ApiObject,
  bound: JsonObject,
  now: Instant,
  id: string,
): TokenRequest {
  const { audiences = [], expirationSeconds = 0, boundObjectRef } = request.spec ?? {}
  const { name, namespace = "", uid = "", creationTimestamp: _made } = metadata
  const at = Math.floor(now / 1_000_000)
  const aud = audiences.length > 0 ? audiences : own
  const extended =
    extendsExpiration && expirationSeconds === boundSeconds && "pod" in bound && aud.every((each) => own.includes(each))
  const about = {
    ...bound,
    namespace,
    serviceaccount: { name, uid },
    ...(extended ? { warnafter: at + expirationSeconds } : {}),
  }
  const claims = {
    aud,
    exp: at + (extended ? extendedSeconds : expirationSeconds),
    iat: at,
    iss: issuer,
    jti: id,
    "kubernetes.io": about,
    nbf: at,
    sub: `system:serviceaccount:${namespace}:${name}`,
  }
  return {
    apiVersion: tokenRequest.apiVersion,
    kind: tokenRequest.kind,
    metadata: { name, namespace, uid, creationTimestamp: formatTime(now) },
    spec: { audiences: aud, expirationSeconds, ...(boundObjectRef ? { boundObjectRef } : {}) },
    status: {
      token: encodeToken(claims, signingKey),
      expirationTimestamp: formatTime(instant(now + expirationSeconds * 1_000_000)),
    },
  } as TokenRequest
}

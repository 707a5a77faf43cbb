import { parseToken } from "../../core/api/bootstrap-token.ts"
import { clusterAuthority, isSignedBy, valuesIn } from "../../core/api/x509/certificates.ts"
import { deepFreeze } from "../../core/base/freeze.ts"
import { instant, type Instant } from "../../core/base/instant.ts"
import type { HttpRequest, User } from "../../machine/net/http.ts"
import { anonymousName } from "./access/authorizer.ts"
import { userOfBootstrapToken } from "./access/bootstrap-tokens.ts"
import { readAccountToken, tokenErrorText } from "./access/tokens.ts"
import type { ApiServerState } from "./state.ts"
import { commonNameOf, readCertificate, validityError, verify } from "../../core/api/x509/pki.ts"
import { structured } from "../../machine/config/klog.ts"
import type { Handle } from "../../machine/net/rpc.ts"
import type { Context } from "../../core/sim/types.ts"
import type { ApiServerConfig } from "./config.ts"
import { log } from "./log.ts"

/** The user of requests without credentials. */
export const anonymous: User = deepFreeze({ name: anonymousName, groups: ["system:unauthenticated"] })

/** Why a request gets a 401. The client is not told. */
interface Unauthenticated {
  readonly error: string
}

/**
 * The authentication stage. Returns the user identified by a client certificate or a bearer token. Invalid credentials
 * get a 401. A request without any is anonymous, or gets a 401 if `config.anonymousAuth` is off. Simulated cluster
 * components put their identity in `request.user`, which is trusted unless their connection's certificate is invalid or
 * the server ignores client certificates. https://kubernetes.io/docs/reference/access-authn-authz/authentication/
 */
export function authenticate(
  state: ApiServerState,
  context: Context,
  { connection }: Handle,
  request: HttpRequest,
): User | Unauthenticated {
  const { config, net } = state
  const now = instant(context.epochMicros + context.now)
  const { headers, user, clientCertificate } = request
  const presented =
    clientCertificate ?? (config.certificate === "" ? undefined : net.connections.get(connection)?.tls?.certificate)
  // Without --client-ca-file the server asks for no certificate.
  const isIgnored = config.certificate !== "" && config.clientAuthority === ""
  const problem = presented === undefined || isIgnored ? undefined : certificateError(config, presented, now)
  const certified =
    clientCertificate === undefined || isIgnored || problem ? undefined : userOfCertificate(clientCertificate)
  if (certified) return certified
  const refuse = (err: string): Unauthenticated => {
    log(state, context, "E", structured("authentication.go:75", "Unable to authenticate the request", { err }))
    return { error: err }
  }
  const [scheme, token = ""] = (headers["authorization"] ?? "").trim().split(" ")
  if (scheme?.toLowerCase() === "bearer" && token !== "") {
    const found = userOfToken(state, token, now)
    return typeof found === "string" ? refuse(tokenErrorText(found)) : found
  }
  if (problem) return refuse(problem)
  if (clientCertificate !== undefined && !isIgnored) return { error: "" }
  const isAnonymous = user.name === "" || (presented !== undefined && isIgnored)
  if (!config.anonymousAuth && (isAnonymous || user.name === anonymousName)) return { error: "" }
  return isAnonymous ? anonymous : user
}

/**
 * Why a client certificate is not accepted, or undefined if it is. A server without certificate files (`certificate` is
 * empty) trusts the simulator's built-in certificate authority.
 */
function certificateError(
  { certificate, clientAuthority }: ApiServerConfig,
  pem: string,
  now: Instant,
): string | undefined {
  if (certificate !== "") return verify(pem, clientAuthority, now, "client auth")
  const read = readCertificate(pem)
  if (!read || !isSignedBy(pem, clusterAuthority.key)) return "x509: certificate signed by unknown authority"
  const isForClients = read.usages.length === 0 || read.usages.includes("client auth")
  return isForClients ? validityError(read, now) : "x509: certificate specifies an incompatible key usage"
}

/** The common name is the user, and the organizations are the groups. */
function userOfCertificate(pem: string): User | undefined {
  const subject = readCertificate(pem)?.subject ?? []
  const name = commonNameOf(subject)
  return name ? deepFreeze({ name, groups: [...valuesIn(subject, "O"), "system:authenticated"] }) : undefined
}

/** The user of a bearer token, or the error of the ServiceAccount authenticator. */
function userOfToken({ config, caches }: ApiServerState, token: string, now: Instant): User | string {
  if (Object.hasOwn(config.tokens, token)) return config.tokens[token] as User
  const bootstrapToken = config.bootstrapTokens ? parseToken(token) : undefined
  if (bootstrapToken) return userOfBootstrapToken(caches, bootstrapToken, now) ?? ""
  const account = readAccountToken(config, token, now)
  if (!account.ok) return account.error
  const { user, boundObjects } = account.value
  const errors = boundObjects.flatMap(({ prefix, key, error }) => error(caches[prefix]?.objects.get(key)) ?? [])
  return errors[0] ?? deepFreeze(user)
}

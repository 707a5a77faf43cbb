// OpenID Connect discovery, by which other services verify ServiceAccount tokens without calling TokenReview.
// https://kubernetes.io/docs/tasks/configure-pod-container/configure-service-account/#service-account-issuer-discovery
import { webKeyOf } from "../../../core/api/rules/token-signature.ts"
import type { ApiServerConfig } from "../config.ts"
import { json, type HandlerResult } from "../exchange.ts"

const configurationPath = "/.well-known/openid-configuration"
const keysPath = "/openid/v1/jwks"

export const issuerPaths: readonly string[] = [configurationPath, keysPath]

/** Undefined for other paths, and if the issuer is not an HTTPS URL. */
export function serveIssuerDiscovery(
  { accountTokens, advertiseAddress }: ApiServerConfig,
  path: string,
): HandlerResult | undefined {
  const {
    issuers: [issuer = ""],
    keys,
    jwksUri,
  } = accountTokens
  if (!issuerPaths.includes(path) || !issuer.startsWith("https://")) return undefined
  const headers = { "cache-control": "public, max-age=3600" }
  if (path === keysPath)
    return json(
      { keys: keys.map((key) => ({ ...webKeyOf(key) })) },
      { ...headers, "content-type": "application/jwk-set+json" },
    )
  const configuration = {
    issuer,
    jwks_uri: jwksUri || `https://${advertiseAddress}${keysPath}`,
    response_types_supported: ["id_token"],
    subject_types_supported: ["public"],
    id_token_signing_alg_values_supported: ["RS256"],
  }
  return json(configuration, headers)
}

// How a joining node finds its cluster and comes to trust it.
// https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-join/#token-based-discovery-with-ca-pinning
import {
  formatToken,
  parseToken,
  signatureKeyPrefix,
  signWithToken,
  type TokenString,
} from "../../core/api/bootstrap-token.ts"
import { goQuote } from "../../core/api/go-text.ts"
import { readDocuments } from "../../core/api/yaml.ts"
import { fromBase64 } from "../../core/base/base64.ts"
import { formatDuration } from "../../core/base/duration.ts"
import { listAt, textAt } from "../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../core/base/json.ts"
import { minutes, seconds } from "../../core/base/time.ts"
import { apiServerPort } from "../../machine/config/kubeadm/settings.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import type { Flags } from "../../machine/command-kit/flags.ts"
import type { Connection } from "../kubectl/kubeconfig.ts"
import type { Endpoint } from "../../machine/terminal/effects.ts"
import { Api, apiFrom, configMapPath } from "./api.ts"
import { endpointFrom } from "./cluster-configuration.ts"
import { retry, wrap, type Call, type Step } from "./command.ts"
import { exists } from "./disk.ts"
import { publicKeyPin } from "./join-command.ts"

const discoveryTimeout = minutes(5)
const discoveryInterval = seconds(5)
const clusterInfoPath = configMapPath("kube-public", "cluster-info")

interface TokenDiscovery {
  /** "10.0.0.10:6443" */
  readonly endpoint: string
  readonly token: TokenString
  /** Empty if the user chose not to verify the CA. */
  readonly pins: readonly string[]
}

export interface Discovery {
  /** A token, or the path of a kubeconfig. */
  readonly source: TokenDiscovery | string
  /** The token with which the kubelet requests its certificate. Without it, the kubeconfig's credentials are used. */
  readonly bootstrapToken: TokenString | undefined
}

/** Reads the discovery settings from the arguments and flags of `kubeadm join`. */
export function* discoveryOf({ flags, args: [endpoint] }: Call): Step<Discovery> {
  const tokenIn = (flag: string, field: string): TokenString => {
    const text = flags.text(flag) || flags.text("token") || flags.text("discovery-token")
    const token = parseToken(text)
    if (!token)
      throw commandError(`discovery.${field}: Invalid value: ${goQuote(text)}: the bootstrap token is invalid`)
    return token
  }
  const path = flags.text("discovery-file")
  if ((path === "") === (endpoint === undefined))
    throw commandError(
      `discovery: Invalid value: "": ${path === "" ? "bootstrapToken or file must be set" : "bootstrapToken and file cannot both be set"}`,
    )
  const source =
    endpoint === undefined
      ? yield* checkedPath(path)
      : tokenDiscoveryOf(endpoint, tokenIn("discovery-token", "bootstrapToken.token"), flags)
  const hasToken = endpoint !== undefined || flags.given("token") || flags.given("tls-bootstrap-token")
  return { source, bootstrapToken: hasToken ? tokenIn("tls-bootstrap-token", "tlsBootstrapToken") : undefined }
}

function* checkedPath(path: string): Step<string> {
  if (path.includes("://")) throw commandError("a URL as the discovery file is not simulated: download it first")
  if (yield* exists(path)) return path
  throw commandError(
    `discovery.file.kubeConfigPath: Invalid value: ${goQuote(path)}: not a valid HTTPS URL or a file on disk`,
  )
}

function tokenDiscoveryOf(endpoint: string, token: TokenString, flags: Flags): TokenDiscovery {
  const field = "discovery.bootstrapToken"
  if (!endpoint.includes(":"))
    throw commandError(
      `${field}.apiServerEndpoint: Invalid value: ${goQuote(endpoint)}: address ${endpoint}: missing port in address`,
    )
  const pins = flags.list("discovery-token-ca-cert-hash")
  if (pins.length === 0 && !flags.bool("discovery-token-unsafe-skip-ca-verification"))
    throw commandError(
      `${field}.caCertHashes: Invalid value: "": using token-based discovery without caCertHashes can be unsafe. Set unsafeSkipCAVerification as true in your kubeadm config file or pass --discovery-token-unsafe-skip-ca-verification flag to continue`,
    )
  return { endpoint: `${endpointFrom(endpoint)}:${apiServerPort}`, token, pins }
}

/** Returns a client that trusts the cluster's CA and has the credentials for TLS bootstrapping. */
export function* discover({ source, bootstrapToken }: Discovery): Step<Api> {
  const { endpoint, headers } = yield* wrap(
    "couldn't validate the identity of the API Server",
    typeof source === "string" ? discoverByFile(source) : discoverByToken(source),
  )
  if (bootstrapToken) {
    const { certificate: _certificate, ...trusted } = endpoint
    return new Api({
      endpoint: trusted,
      headers: { authorization: `Bearer ${formatToken(bootstrapToken)}` },
      namespace: "",
    })
  }
  if (!endpoint.certificate && headers["authorization"] === undefined)
    throw commandError(
      "could not find authentication credentials for the TLS bootstrap process. Please use Token discovery, a discovery file with embedded authentication credentials or a discovery file without authentication credentials but with the TLSBootstrapToken flag",
    )
  return new Api({ endpoint, headers, namespace: "" })
}

/** The file is trusted as it is. A request shows that the server has a certificate from its CA. */
function* discoverByFile(path: string): Step<Connection> {
  const api = (yield* apiFrom(path)).once
  if (api.connection.endpoint.authority === undefined)
    throw commandError(
      "the provided kubeconfig file is malformed: its current context needs a cluster with a CA certificate",
    )
  yield* wrap(
    `Abort reading the cluster-info ConfigMap after timeout of ${formatDuration(discoveryTimeout)}`,
    retry(discoveryTimeout, () => api.get(clusterInfoPath), discoveryInterval),
  )
  return api.connection
}

/** The cluster's API endpoint and CA certificate are verified by the token's signature and the pinned key. */
function* discoverByToken({ endpoint, token, pins }: TokenDiscovery): Step<Connection> {
  for (const pin of pins) validatePin(pin)
  const server = `https://${endpoint}`
  const clusterInfo = yield* signedClusterInfo({ server, insecure: true }, token)
  const kubeconfig = textAt(clusterInfo, "data", "kubeconfig")
  if (textAt(clusterInfo, "data", signatureKeyPrefix + token.id) !== signWithToken(kubeconfig, token))
    throw commandError("failed to verify JWS signature of received cluster info object, can't trust this API Server")
  const parsed = readDocuments(kubeconfig).documents[0]?.value
  const [cluster] = isObject(parsed) ? listAt(parsed, "clusters") : []
  if (!cluster) throw commandError("couldn't parse the kubeconfig file in the cluster-info ConfigMap")
  const authority = fromBase64(textAt(cluster, "cluster", "certificate-authority-data"))
  if (pins.length > 0) {
    const pin = publicKeyPin(authority)
    if (!pins.some((each) => each.toLowerCase() === pin))
      throw commandError(
        `cluster CA found in cluster-info ConfigMap is invalid: none of the public keys "${pin}" are pinned`,
      )
    // Only a server that holds a certificate from that CA can answer this second request.
    yield* signedClusterInfo({ server, authority }, token)
  }
  return { endpoint: { server: textAt(cluster, "cluster", "server"), authority }, headers: {}, namespace: "" }
}

function validatePin(pin: string): void {
  const lead = "invalid discovery token CA certificate hash"
  const [format, hash] = pin.split(":")
  if (hash === undefined)
    throw commandError(`${lead}: invalid hash, expected "format:hex-value". Known format(s) are: sha256`)
  if (format?.toLowerCase() !== "sha256")
    throw commandError(`${lead}: unknown hash format ${goQuote(format ?? "")}. Known format(s) are: sha256`)
  const bytes = Math.floor(hash.length / 2)
  if (bytes !== 32)
    throw commandError(`${lead}: invalid hash ${goQuote(pin)}, expected a 32 byte SHA-256 hash, found ${bytes} bytes`)
}

/** Reads `cluster-info` anonymously, until the bootstrap signer has signed it with the token. */
function signedClusterInfo(endpoint: Endpoint, { id }: TokenString): Step<JsonObject> {
  const api = new Api({ endpoint, headers: {}, namespace: "" }).once
  function* fetchSigned(): Step<JsonObject> {
    const clusterInfo = yield* wrap("failed to request the cluster-info ConfigMap", api.get(clusterInfoPath))
    if (textAt(clusterInfo, "data", signatureKeyPrefix + id) !== "") return clusterInfo
    throw commandError(`could not find a JWS signature in the cluster-info ConfigMap for token ID "${id}"`)
  }
  return retry(discoveryTimeout, fetchSigned, discoveryInterval)
}

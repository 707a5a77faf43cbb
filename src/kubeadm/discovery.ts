// How a joining node finds its cluster and comes to trust it.
// https://kubernetes.io/docs/reference/setup-tools/kubeadm/kubeadm-join/#token-based-discovery-with-ca-pinning
import { signatureKeyPrefix, signWithToken, type TokenString } from "../api/bootstrap-token.ts"
import { goQuote } from "../api/go-text.ts"
import { readDocuments } from "../api/yaml.ts"
import { fromBase64 } from "../base/base64.ts"
import { listAt, textAt } from "../base/json-path.ts"
import { isObject, type JsonObject } from "../base/json.ts"
import { minutes, seconds } from "../base/time.ts"
import { commandError } from "../command-kit/errors.ts"
import type { Endpoint } from "../terminal/effects.ts"
import { Api, configMapPath } from "./api.ts"
import { retry, wrap, type Step } from "./command.ts"
import { publicKeyPin } from "./join-command.ts"

const discoveryTimeout = minutes(5)
const discoveryInterval = seconds(5)

export interface Discovery {
  /** "10.0.0.10:6443" */
  readonly endpoint: string
  readonly token: TokenString
  /** Empty if the user chose not to verify the CA. */
  readonly pins: readonly string[]
}

/** Returns the cluster's API endpoint and CA certificate, verified by the token's signature and the pinned key. */
export function* discover({
  endpoint,
  token,
  pins,
}: Discovery): Step<Required<Pick<Endpoint, "server" | "authority">>> {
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
  return { server: textAt(cluster, "cluster", "server"), authority }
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
  const path = configMapPath("kube-public", "cluster-info")
  function* fetchSigned(): Step<JsonObject> {
    const clusterInfo = yield* wrap("failed to request the cluster-info ConfigMap", api.get(path))
    if (textAt(clusterInfo, "data", signatureKeyPrefix + id) !== "") return clusterInfo
    throw commandError(`could not find a JWS signature in the cluster-info ConfigMap for token ID "${id}"`)
  }
  return retry(discoveryTimeout, fetchSigned, discoveryInterval)
}

import { sha256 } from "@noble/hashes/sha2.js"
import { utf8ToBytes } from "@noble/hashes/utils.js"
import { memoised } from "../../../core/base/memo.ts"

const alphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567"
/** A chain name has at most 28 characters, which leaves this many for the hash. */
const hashLength = 16

/** The hash in a chain name: the first 16 base32 characters of the SHA-256 of `text`. Upstream: portProtoHash. */
const hashOf = memoised((text): string => {
  const bits = Array.from(sha256(utf8ToBytes(text)).slice(0, (hashLength * 5) / 8), (byte) =>
    byte.toString(2).padStart(8, "0"),
  ).join("")
  return Array.from({ length: hashLength }, (_, i) => alphabet[Number.parseInt(bits.slice(5 * i, 5 * i + 5), 2)]).join(
    "",
  )
})

type ServiceChain = "SVC" | "SVL" | "EXT"

/**
 * The chain of a Service port: for all endpoints (SVC), node-local endpoints (SVL) or external traffic (EXT). `name` is
 * as in {@link ServicePort}.
 */
export const serviceChain = (kind: ServiceChain, name: string, protocol: string): string =>
  `KUBE-${kind}-${hashOf(name + protocol)}`

/** The chain for one endpoint ("address:port") of a Service port. */
export const endpointChain = (name: string, protocol: string, endpoint: string): string =>
  `KUBE-SEP-${hashOf(name + protocol + endpoint)}`

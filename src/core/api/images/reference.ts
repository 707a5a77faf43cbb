import { fingerprint } from "../../base/hash.ts"

/** An image reference, parsed as containerd does. */
export interface Reference {
  readonly host: string
  /** The host and path, such as "docker.io/library/nginx". */
  readonly repository: string
  readonly tag: string
  readonly digest: string
  /** The fully qualified name, with defaults filled in: "docker.io/library/nginx:latest". */
  readonly full: string
}

const hostPattern = /^(?:[a-z0-9]+(?:(?:\.|-+)[a-z0-9]+)*|\[[a-f0-9:]+\])(?::\d+)?$/i
const pathPattern = /^[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*(?:\/[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*)*$/
const tagPattern = /^\w[\w.-]{0,127}$/
const digestPattern = /^sha256:[0-9a-f]{64}$/
const pathLengthMax = 255

const hasCapitals = (text: string): boolean => text !== text.toLowerCase()

/**
 * The first part of a name is a registry's host if it has a dot or a port, is "localhost", or has capitals, which a
 * path may not have. Upstream: splitDockerDomain.
 */
function splitHost(name: string): readonly [host: string, remainder: string] {
  const slash = name.indexOf("/")
  const first = name.slice(0, Math.max(0, slash))
  if (!/[.:]/.test(first) && first !== "localhost" && !hasCapitals(first)) return ["docker.io", name]
  return [first === "index.docker.io" ? "docker.io" : first, name.slice(slash + 1)]
}

/** Parses a reference such as "nginx", "nginx:1.27" or "example.com/shop@sha256:…", or returns an error. */
export function parseReference(text: string): Reference | { readonly error: string } {
  const [named = "", ...digests] = text.split("@")
  const digest = digests.join("@")
  const [host, remainder] = splitHost(named)
  const colon = remainder.indexOf(":")
  const path = colon < 0 ? remainder : remainder.slice(0, colon)
  const tag = colon < 0 ? (digest === "" ? "latest" : "") : remainder.slice(colon + 1)
  const fullPath = host === "docker.io" && !path.includes("/") ? `library/${path}` : path
  if (hasCapitals(path)) return { error: `invalid reference format: repository name (${fullPath}) must be lowercase` }
  // Upstream's grammar also takes a first part that is no host name, but is a valid path, such as "my_registry.lan".
  const isHostValid = hostPattern.test(host) || pathPattern.test(host)
  if (!isHostValid && pathPattern.test(host.toLowerCase())) return { error: "repository name must be lowercase" }
  const isTagValid = colon < 0 || tagPattern.test(tag)
  const isDigestValid = digests.length === 0 || digestPattern.test(digest)
  if (!isHostValid || !pathPattern.test(path) || !isTagValid || !isDigestValid)
    return { error: "invalid reference format" }
  if (fullPath.length > pathLengthMax)
    return { error: `repository name must not be more than ${pathLengthMax} characters` }
  const repository = `${host}/${fullPath}`
  return {
    host,
    repository,
    tag,
    digest,
    full: `${repository}${tag === "" ? "" : `:${tag}`}${digest === "" ? "" : `@${digest}`}`,
  }
}

/** Digests are not real hashes. That of a catalogue image is derived from its full name. */
export const digestOf = (text: string): string => `sha256:${fingerprint(text, 4)}`

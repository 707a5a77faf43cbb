// Each runtime's own error messages for the same failures.
import type { RuntimeName } from "../../config/runtimes.ts"
import { parseReference } from "../../../core/api/images/reference.ts"
import { isLoopbackHost } from "../images/absent.ts"
import type { PullRefusal, Unauthorized } from "../registry/protocol.ts"
import { mebibyte } from "../resources/resting.ts"

interface Pulled {
  readonly full: string
  readonly repository: string
  /** The tag or the digest. */
  readonly version: string
  /** The registry's host name, and the repository's path on it. */
  readonly server: string
  readonly path: string
}

interface Errors {
  readonly missing: (image: Pulled, what: Exclude<PullRefusal, Unauthorized>) => string
  readonly unauthorized: (image: Pulled, what: Unauthorized) => string
  readonly unreachable: (image: Pulled, error: string) => string
  /** runc cannot set the container up, or execute its command. */
  readonly start: (why: string) => string
  /** runc itself exceeds the container's memory limit. */
  readonly initKilled: string
}

const unknown = "rpc error: code = Unknown desc = "
const notFound = "rpc error: code = NotFound desc = "
const denied = "requested access to the resource is denied"
const daemon = `${unknown}Error response from daemon: `

const unpacking = (full: string): string => `failed to pull and unpack image "${full}": `
const resolving = (full: string): string => `${unpacking(full)}failed to resolve reference "${full}": `
const initializing = (full: string): string => `${unknown}initializing source docker://${full}: `
const manifestUrl = ({ server, path, version }: Pulled): string => `https://${server}/v2${path}/manifests/${version}`
const runcFailed = "runc create failed: unable to start container process: "
const shimFailed = `failed to create shim task: OCI runtime create failed: ${runcFailed}`
const runcError = (why: string): string => `${shimFailed}error during container init: ${why}`
const oomKilled = "container init was OOM-killed (memory limit too low?)"

/** Docker leaves out the default registry: "nginx:1.29". */
export const familiarName = (full: string): string => full.replace(/^docker\.io\/(library\/)?/, "")

const errors: Readonly<Record<RuntimeName, Errors>> = {
  containerd: {
    missing({ full }, what) {
      if (what === "no platform") return `${notFound}${unpacking(full)}no match for platform in manifest: not found`
      if (what === "no tag") return `${notFound}${resolving(full)}${full}: not found`
      return `${unknown}${resolving(full)}pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed`
    },
    unauthorized: (image, what) =>
      what === "no credentials"
        ? `${unknown}${resolving(image.full)}pull access denied, repository does not exist or may require authorization: authorization failed: no basic auth credentials`
        : `${unknown}${resolving(image.full)}unexpected status from HEAD request to ${manifestUrl(image)}: 401 Unauthorized`,
    unreachable: (image, error) =>
      `${unknown}${resolving(image.full)}failed to do request: Head "${manifestUrl(image)}": ${error}`,
    start: (why) => `failed to create containerd task: ${runcError(why)}`,
    initKilled: `failed to create containerd task: ${shimFailed}${oomKilled}`,
  },
  "cri-o": {
    missing: ({ full, repository, version }, what) =>
      what === "no platform"
        ? `${unknown}choosing an image from manifest list docker://${full}: no image found in image index for architecture "amd64", variant "", OS "linux"`
        : `${initializing(full)}reading manifest ${version} in ${repository}: ${what === "no tag" ? "manifest unknown" : denied}`,
    unauthorized: ({ full, repository, version }) =>
      `${initializing(full)}reading manifest ${version} in ${repository}: authentication required`,
    unreachable: ({ full, server }, error) =>
      `${initializing(full)}pinging container registry ${server}: Get "https://${server}/v2/": ${error}`,
    start: (why) => `container create failed: ${why}`,
    initKilled: `container create failed: ${runcFailed}${oomKilled}`,
  },
  docker: {
    missing({ full, repository }, what) {
      if (what === "no platform") return `${unknown}no matching manifest for linux/amd64 in the manifest list entries`
      if (what === "no tag")
        return `${daemon}manifest for ${familiarName(full)} not found: manifest unknown: manifest unknown`
      return `${daemon}pull access denied for ${familiarName(repository)}, repository does not exist or may require 'docker login': denied: ${denied}`
    },
    unauthorized: (image, what) =>
      what === "no credentials"
        ? `${daemon}Head "${manifestUrl(image)}": no basic auth credentials`
        : `${daemon}unauthorized: authentication required`,
    unreachable: ({ server }, error) => `${daemon}Get "https://${server}/v2/": ${error}`,
    start: (why) => `failed to create task for container: ${runcError(why)}`,
    initKilled: `failed to create task for container: ${shimFailed}${oomKilled}`,
  },
}

function partsOf(full: string): Pulled {
  const reference = parseReference(full)
  const { host, repository, tag, digest } =
    "error" in reference ? { host: "", repository: full, tag: "", digest: "" } : reference
  const server = host === "docker.io" ? "registry-1.docker.io" : host
  return { full, repository, version: digest || tag, server, path: repository.slice(host.length) }
}

/** The error of a connection to a host that has no registry. */
export const noRegistryError = (host: string): string =>
  isLoopbackHost(host)
    ? `dial tcp 127.0.0.1:${host.split(":")[1] ?? 443}: connect: connection refused`
    : `dial tcp: lookup ${host}: no such host`

export function missingImageError(runtime: RuntimeName, full: string, what: PullRefusal): string {
  const image = partsOf(full)
  if (what === "no registry") return errors[runtime].unreachable(image, noRegistryError(image.server))
  return what === "no credentials" || what === "bad credentials"
    ? errors[runtime].unauthorized(image, what)
    : errors[runtime].missing(image, what)
}

export const unreachableRegistryError = (runtime: RuntimeName, full: string, error: string): string =>
  errors[runtime].unreachable(partsOf(full), error)

export const startError = (runtime: RuntimeName, why: string): string => errors[runtime].start(why)

/** The memory that runc needs inside a new cgroup before it executes the container's command. */
const runcInitBytes = 4 * mebibyte

/** The error of starting a container or a sandbox under a memory limit, if that limit is too low. */
export const memoryLimitError = (runtime: RuntimeName, limitBytes = Infinity): string | undefined =>
  limitBytes < runcInitBytes ? errors[runtime].initKilled : undefined

/** A sandbox's pause container cannot start. */
export const sandboxError = (why: string): string => unknown + why

export const createError = (runtime: RuntimeName, why: string): string =>
  runtime === "containerd" ? `failed to create containerd container: ${why}` : why

// Requests from the laptop to the registry, with the credentials that `docker login` has stored.
import { isObject, type JsonObject } from "../../core/base/json.ts"
import { seconds } from "../../core/base/time.ts"
import { readFile, readVariable } from "../../machine/command-kit/effects.ts"
import type { ImageContent } from "../../machine/containers/images/content-types.ts"
import { downloadBytes } from "../../machine/containers/images/content.ts"
import type { Reference } from "../../core/api/images/reference.ts"
import { credentialsFor, parseDockerConfig, type Credentials } from "../../machine/containers/registry/credentials.ts"
import {
  registryPort,
  type RegistryRequest,
  type RegistryResponse,
} from "../../machine/containers/registry/protocol.ts"
import { missingImageError, unreachableRegistryError } from "../../machine/containers/runtime/errors.ts"
import type { NetworkRun } from "../../machine/terminal/network/effects.ts"
import type { RpcOutcome } from "../../machine/terminal/rpc.ts"
import { Failure } from "./cli.ts"
import { onLaptop } from "./operations.ts"

export interface Unreachable {
  readonly type: "unreachable"
  readonly error: string
}

export function* askRegistry<Response>(payload: RegistryRequest): NetworkRun<Response | Unreachable> {
  const address = yield* onLaptop("registryAddress")
  if (address === "") return { type: "unreachable", error: "a cluster without workers has no registry" }
  const target = { address, port: registryPort, tls: undefined }
  const outcome = (yield { type: "rpc", ...target, payload, streams: false, withinMicros: seconds(60) }) as RpcOutcome
  return "error" in outcome ? { type: "unreachable", error: outcome.error.message } : (outcome.response as Response)
}

export interface ConfigFile {
  readonly path: string
  readonly config: JsonObject
  readonly auths: JsonObject
}

export function* readConfigFile(): NetworkRun<ConfigFile> {
  const directory = (yield* readVariable("DOCKER_CONFIG")) ?? `${(yield* readVariable("HOME")) ?? ""}/.docker`
  const path = `${directory}/config.json`
  const text = yield* readFile(path)
  const config = parseDockerConfig(typeof text === "string" ? text : "")
  return { path, config, auths: isObject(config["auths"]) ? config["auths"] : {} }
}

export function* storedCredentials(reference: Reference): NetworkRun<readonly Credentials[]> {
  return credentialsFor((yield* readConfigFile()).auths, reference)
}

/** Docker has the messages of a node that runs Docker Engine, and Podman shares its libraries with CRI-O. */
function pullFailure(errorOf: (runtime: "docker" | "cri-o") => string): Failure {
  const message = (runtime: "docker" | "cri-o"): string => errorOf(runtime).replace(/^rpc error: .*? desc = /, "")
  return new Failure(message("docker"), { podman: message("cri-o") })
}

export const unreachableRegistry = (full: string, error: string): Failure =>
  pullFailure((runtime) => unreachableRegistryError(runtime, full, error))

/** Asks the registry which image a name stands for. */
export function* resolveImage(reference: Reference): NetworkRun<ImageContent> {
  const { full } = reference
  const credentials = yield* storedCredentials(reference)
  type Response = Exclude<RegistryResponse, { type: "layers" }>
  const response = yield* askRegistry<Response>({ type: "manifest", reference: full, credentials })
  if (response.type === "unreachable") throw unreachableRegistry(full, response.error)
  if (response.type !== "manifest") throw pullFailure((runtime) => missingImageError(runtime, full, response.type))
  const { content, declared } = response
  return content ?? { from: full, ...(declared && { declared }), history: [] }
}

/** Takes the time that a transfer of this size takes, in either direction. */
export function* transfer(bytes: number): NetworkRun<void> {
  yield* askRegistry({ type: "layers", bytes })
}

export const download = (content: ImageContent): NetworkRun<void> => transfer(downloadBytes(content))

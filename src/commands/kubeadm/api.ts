import { builtinRegistry } from "../../core/api/kinds/index.ts"
import { collectionPath, objectPath } from "../../core/api/path.ts"
import { assert } from "../../core/base/assert.ts"
import { listAt, nameOf, textAt } from "../../core/base/json-path.ts"
import type { Json, JsonObject } from "../../core/base/json.ts"
import { millis, minutes, seconds, type Micros } from "../../core/base/time.ts"
import { kubeconfigPath } from "../../machine/config/kubeadm/kubeconfigs.ts"
import { Client, isNotFound, type Attempt } from "../kubectl/client.ts"
import { CommandError, commandError, type Failure } from "../../machine/command-kit/errors.ts"
import { Flags, type Flag } from "../../machine/command-kit/flags.ts"
import { connect, type Connection } from "../kubectl/kubeconfig.ts"
import { readVariable, type Request } from "../../machine/terminal/effects.ts"
import { now, wrap, type Step } from "./command.ts"
import { exists, read } from "./disk.ts"

const requestTimeout = seconds(10)
/** kubeadm's `timeouts.kubernetesAPICall`. */
const callTimeout = minutes(1)
const retryInterval = millis(500)

export const kubeconfigFlag: Flag = { name: "kubeconfig", type: "text" }

/** kubeadm's API client. By default it retries for a minute while the server is unavailable. */
export class Api {
  readonly connection: Connection
  readonly #client: Client
  readonly #timeout: Micros

  constructor(connection: Connection, timeout = callTimeout) {
    this.connection = connection
    const headers = { ...connection.headers, "user-agent": "kubeadm" }
    this.#client = new Client({ ...connection, headers, withinMicros: requestTimeout })
    this.#timeout = timeout
  }

  /** The same client without retries, for callers that poll. */
  get once(): Api {
    return new Api(this.connection, 0 as Micros)
  }

  *get(path: string): Step<JsonObject> {
    return bodyOf(yield* this.#request("GET", path))
  }

  /** Undefined if the object does not exist. */
  *find(path: string): Step<JsonObject | undefined> {
    const result = yield* this.#request("GET", path)
    return !result.ok && isNotFound(result.failure) ? undefined : bodyOf(result)
  }

  *list(path: string): Step<readonly JsonObject[]> {
    return listAt(yield* this.get(path), "items")
  }

  *patch(path: string, patch: JsonObject): Step {
    bodyOf(yield* this.#request("PATCH", path, patch, "application/merge-patch+json"))
  }

  *delete(path: string): Step {
    bodyOf(yield* this.#request("DELETE", path))
  }

  *createOrUpdate(object: JsonObject): Step<JsonObject> {
    const created = yield* this.#request("POST", pathsOf(object).collection, object)
    return bodyOf(isTaken(created) ? yield* this.#request("PUT", pathsOf(object).own, object) : created)
  }

  /** For a Service with a fixed address, which the API server refuses to create twice as invalid, not as existing. */
  *updateOrCreate(object: JsonObject): Step<JsonObject> {
    const { own, collection } = pathsOf(object)
    const exists = yield* this.find(own)
    return bodyOf(yield* this.#request(exists ? "PUT" : "POST", exists ? own : collection, object))
  }

  /** Creates an object, and leaves one that exists unchanged. */
  *createOrRetain(object: JsonObject): Step {
    if (yield* this.find(pathsOf(object).own)) return
    const created = yield* this.#request("POST", pathsOf(object).collection, object)
    if (!isTaken(created)) bodyOf(created)
  }

  *#request(method: Request["method"], path: string, body?: JsonObject, contentType?: string): Step<Attempt<Json>> {
    const deadline = (yield* now()) + this.#timeout
    for (;;) {
      const result = yield* this.#client.raw(method, path, body, contentType)
      if (result.ok) return result
      if (!isTransient(result.failure) || (yield* now()) + retryInterval > deadline)
        return { ok: false, failure: inGoWords(result.failure, method, path) }
      yield { type: "sleep", micros: retryInterval }
    }
  }
}

const isTransient = (failure: Failure): boolean =>
  failure.type === "unreachable" || (failure.type === "status" && (failure.status.code ?? 0) >= 500)

const isTaken = (result: Attempt<Json>): boolean =>
  !result.ok && result.failure.type === "status" && result.failure.status.reason === "AlreadyExists"

/** kubeadm prints a network error as Go's HTTP client reports it, without kubectl's advice. */
function inGoWords(failure: Failure, method: string, path: string): Failure {
  if (failure.type !== "unreachable") return failure
  const verb = method.charAt(0) + method.slice(1).toLowerCase()
  return { type: "text", message: `${verb} "${failure.server}${path}": ${failure.error.message}` }
}

function bodyOf(result: Attempt<Json>): JsonObject {
  if (!result.ok) throw new CommandError([result.failure])
  return result.body as JsonObject
}

function pathsOf(object: JsonObject): { readonly collection: string; readonly own: string } {
  const kind = builtinRegistry.byKind(textAt(object, "apiVersion"), textAt(object, "kind"))
  assert(kind, "kubeadm creates only built-in kinds", nameOf(object))
  const namespace = textAt(object, "metadata", "namespace")
  return { collection: collectionPath(kind, namespace), own: objectPath(kind, namespace, nameOf(object)) }
}

/** A client with the server and credentials of a kubeconfig file. */
export function* apiFrom(path: string): Step<Api> {
  yield* wrap("failed to load admin kubeconfig", read(path))
  return new Api(yield* connect(new Flags(new Map([["kubeconfig", [path]]]))))
}

/** The file that `--kubeconfig` names, else `admin.conf`. */
export const adminKubeconfig = (flags: Flags): string => flags.text("kubeconfig", kubeconfigPath("admin"))

/** The same, but the user's own kubeconfig comes before `admin.conf`. Upstream: GetKubeConfigPath. */
export function* userKubeconfig(flags: Flags): Step<string> {
  if (flags.given("kubeconfig")) return flags.text("kubeconfig")
  const named = (yield* readVariable("KUBECONFIG"))?.split(":")[0]
  const path = named || `${(yield* readVariable("HOME")) ?? ""}/.kube/config`
  return (yield* exists(path)) ? path : kubeconfigPath("admin")
}

export const configMapPath = (namespace: string, name: string): string =>
  `/api/v1/namespaces/${namespace}/configmaps/${name}`

export const secretsPath = "/api/v1/namespaces/kube-system/secrets"

export const isReady = (object: JsonObject | undefined): boolean =>
  listAt(object, "status", "conditions").some(({ type, status }) => type === "Ready" && status === "True")

/** The value under a key of a ConfigMap in `kube-system`. */
export function* storedText(api: Api, name: string, key: string): Step<string> {
  const text = textAt(yield* api.get(configMapPath("kube-system", name)), "data", key)
  if (text === "") throw commandError(`unexpected error when reading ${name} ConfigMap: ${key} key value pair missing`)
  return text
}

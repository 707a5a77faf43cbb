// The APIServices of the APIs that this server serves itself. A real server stores them. Here they are derived from the
// served kinds on each read, so they cannot be watched or changed.
import type { Status } from "../../../core/api/meta.ts"
import { first } from "../../../core/api/path.ts"
import { isFailure } from "../../../core/api/status.ts"
import { listAt, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { selects } from "../cache/dispatch.ts"
import { ok, type Exchange, type Handler, type HandlerResult } from "../exchange.ts"
import { metricsGroup } from "../metrics/group.ts"
import { registryRoot } from "../resources.ts"
import { cached, type RequestFlow } from "../server-calls.ts"
import { listOptions } from "../verbs/list-options.ts"
import { localAvailability, type ApiService } from "./unavailable.ts"

const metricsService = `v1beta1.${metricsGroup}`

function* localServices({ server, config, access }: Exchange): RequestFlow<readonly ApiService[]> {
  const served = [
    ...server.resources.registry.kinds,
    ...(config.metrics ? [{ group: metricsGroup, version: "v1beta1", defined: undefined }] : []),
  ]
  const byName = new Map(served.map((kind) => [`${kind.version}.${kind.group}`, kind]))
  for (const { metadata } of access.apiServices) byName.delete(metadata.name)
  // They are as old as the cluster.
  const creationTimestamp = (yield* cached(`${registryRoot}namespaces/kube-system`))?.metadata.creationTimestamp
  return Array.from(byName, ([name, { group, version, defined }]) => ({
    kind: "APIService",
    apiVersion: "apiregistration.k8s.io/v1",
    metadata: {
      name,
      ...(creationTimestamp && { creationTimestamp }),
      labels: { "kube-aggregator.kubernetes.io/automanaged": defined ? "true" : "onstart" },
    },
    spec: { ...(group && { group }), version },
    status: { conditions: [{ type: "Available", ...localAvailability }] },
  }))
}

/** Wraps the handler of a request for APIServices. */
export const withLocalServices = (stored: Handler): Handler =>
  function* (exchange): RequestFlow<HandlerResult | Status> {
    const { verb, name, query } = exchange.info
    const response = yield* stored(exchange)
    // An informer that starts from the cache must not get objects that its watch never reports.
    const isForWatch = first(query, "resourceVersion") !== undefined
    if (verb === "list") return isFailure(response) || isForWatch ? response : yield* addToList(exchange, response)
    const isMissing = isFailure(response) && response.code === 404
    const local = isMissing
      ? (yield* localServices(exchange)).find(({ metadata }) => metadata.name === name)
      : undefined
    if (!local) return response
    // Installers of metrics-server must find its name free. They ask for the object, and `kubectl get` for a table.
    if (verb === "get" && (name !== metricsService || exchange.format)) return ok(local, exchange)
    exchange.warnings.push(`not simulated: the API server serves this API itself, and does not store ${name}`)
    return response
  }

function* addToList(exchange: Exchange, response: HandlerResult): RequestFlow<HandlerResult> {
  const options = listOptions(exchange)
  if (response.type !== "answer" || isFailure(options) || options.continueFrom !== "") return response
  const list = response.body as JsonObject
  const local = (yield* localServices(exchange)).filter((service) => selects(options, exchange.resource, service))
  const items = [...listAt(list, "items"), ...local].toSorted((a, b) =>
    textAt(a, "metadata", "name") < textAt(b, "metadata", "name") ? -1 : 1,
  )
  return ok({ ...list, items }, exchange)
}

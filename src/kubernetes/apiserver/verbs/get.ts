import { fieldErrorText, invalid } from "../../../core/api/field-error.ts"
import type { ApiObject, Status } from "../../../core/api/meta.ts"
import { first } from "../../../core/api/path.ts"
import { failure, isFailure, notFound } from "../../../core/api/status.ts"
import { cached, untilFresh, work, type RequestFlow } from "../server-calls.ts"
import { ok, targetOf, type HandlerResult, type Exchange } from "../exchange.ts"
import { readStored } from "../lookup.ts"
import { objectKey, serve } from "../resources.ts"
import { inServedVersion } from "../conversion.ts"
import { readCost, responseCost } from "../load/costs.ts"

/**
 * GET of an object. If the request has a resourceVersion, the object is read from the watch cache once the cache has
 * reached that version. Otherwise it is read from etcd.
 */
export function* get(exchange: Exchange): RequestFlow<HandlerResult | Status> {
  const object = yield* readOne(exchange)
  const late = yield* work(
    isFailure(object) ? readCost : responseCost(1, [object], exchange.format ? "summary" : "streamed"),
  )
  if (late) return late
  return isFailure(object) ? object : ok(serve(exchange.resource, object), exchange)
}

/** Reads the object in the path, in its stored form. */
export function* readOne(exchange: Exchange): RequestFlow<ApiObject | Status> {
  const { resource, info } = exchange
  const { namespace, name } = targetOf(exchange)
  const object =
    (yield* read(first(info.query, "resourceVersion") ?? "", objectKey(resource, namespace, name))) ??
    notFound(resource.name, name)
  return isFailure(object) ? object : yield* inServedVersion(exchange, object)
}

function* read(version: string, key: string): RequestFlow<ApiObject | Status | undefined> {
  if (version === "") {
    return yield* readStored(key)
  }
  if (!/^\d+$/.test(version))
    return failure(
      500,
      undefined,
      fieldErrorText(invalid("resourceVersion", version, `strconv.ParseUint: parsing "${version}": invalid syntax`)),
    )
  const notFresh = yield* untilFresh(Number(version))
  return notFresh ?? (yield* cached(key))
}

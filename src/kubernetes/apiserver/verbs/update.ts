import type { ApiObject, Status } from "../../../core/api/meta.ts"
import { authorizeCreation } from "../authorization.ts"
import { isFailure, notFound } from "../../../core/api/status.ts"
import type { RequestFlow } from "../server-calls.ts"
import { decodeObject } from "../decode.ts"
import { ok, targetOf, type HandlerResult, type Exchange } from "../exchange.ts"
import { objectKey, serve } from "../resources.ts"
import { draftFrom } from "../system-fields.ts"
import { changeOf, write, type Change } from "../write.ts"
import { newObject } from "./create.ts"

/** PUT of an object, or of a subresource that is part of it. For some kinds a PUT can also create the object. */
export function* update(exchange: Exchange): RequestFlow<HandlerResult | Status> {
  const { resource } = exchange
  const body = decodeObject(exchange)
  if (isFailure(body)) return body
  const { namespace, name } = targetOf(exchange)
  let tries = 0
  const outcome = yield* write(exchange, objectKey(resource, namespace, name), (current) =>
    decide(exchange, tries++ === 0 ? body : decodedAgain(exchange), current),
  )
  return isFailure(outcome)
    ? outcome
    : ok(serve(resource, outcome.object), exchange, outcome.done === "created" ? 201 : 200)
}

/**
 * Each attempt mutates its draft, so a retry decodes the body again. The first decoding already succeeded and added its
 * warnings.
 */
const decodedAgain = (exchange: Exchange): ApiObject => decodeObject({ ...exchange, warnings: [] }) as ApiObject

function* decide(exchange: Exchange, body: ApiObject, current: ApiObject | undefined): RequestFlow<Change | Status> {
  const { resource, info } = exchange
  if (!current) {
    if (!resource.kind.allowCreateOnUpdate || info.subresource !== "") return notFound(resource.name, info.name)
    const denied = yield* authorizeCreation(exchange)
    if (denied) return denied
    const created = yield* newObject(exchange, body)
    return isFailure(created) ? created : { type: "put", draft: created }
  }
  const draft = draftFrom(exchange, body)
  if (isFailure(draft)) return draft
  resource.kind.defaults(draft)
  return yield* changeOf(exchange, draft, current)
}

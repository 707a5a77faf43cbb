import type { ApiObject, Status } from "../../../core/api/meta.ts"
import { isFailure, noSuchResource } from "../../../core/api/status.ts"
import type { RequestFlow, Removal } from "../server-calls.ts"
import { selects } from "../cache/dispatch.ts"
import { readBody } from "../body.ts"
import { deleteOptions } from "../options.ts"
import { ok, type HandlerResult, type Exchange, type ServedArgs, type Server } from "../exchange.ts"
import { objectKey, serve } from "../resources.ts"
import { settleClaims } from "../services/allocate.ts"
import { noClaims } from "../services/claims.ts"
import type { Outcome } from "../write.ts"
import { removeObject } from "./delete.ts"
import { find, fromTheBeginning } from "./list.ts"
import { listOptions } from "./list-options.ts"

/**
 * DELETE of a collection: deletes all selected objects in parallel, and returns them as they were deleted. Upstream
 * uses one worker.
 */
export function* removeCollection(exchange: Exchange): RequestFlow<HandlerResult | Status> {
  const options = listOptions(exchange)
  if (isFailure(options)) return options
  const deletion = deleteOptions(exchange)
  if (isFailure(deletion)) return deletion
  const { resource } = exchange
  const found = yield* find(exchange, options, fromTheBeginning)
  if (isFailure(found)) return found
  const selected = found.objects.filter((object) => selects(options, resource, object))
  const removals: Removal[] = selected.map(({ metadata: { namespace = "", name } }) => ({
    key: objectKey(resource, namespace, name),
    name,
  }))
  const outcomes = (yield { type: "remove all", removals }) as readonly (Outcome | Status)[]
  const items: ApiObject[] = []
  for (const outcome of outcomes) {
    if (!isFailure(outcome)) items.push(serve(resource, outcome.object))
    else if (outcome.reason !== "NotFound") return outcome
  }
  return ok(
    {
      kind: resource.kind.listKind,
      apiVersion: resource.kind.apiVersion,
      metadata: { resourceVersion: String(found.revision) },
      items,
    },
    exchange,
  )
}

/** The arguments of `removeOne`, which runs once per object as a child of the request (see `../child-flows.ts`). */
export interface RemovalArgs {
  readonly served: ServedArgs
  readonly removal: Removal
}

/** Deletes one object of a collection. */
export function* removeOne(server: Server, { served, removal }: RemovalArgs): RequestFlow<Outcome | Status> {
  const { config, access, request, info } = served
  const resource = server.resources.of(info)
  if (!resource) return noSuchResource()
  const exchange: Exchange = {
    server,
    config,
    access,
    request,
    body: readBody(request),
    info: { ...info, name: removal.name },
    resource,
    format: undefined,
    dryRun: false,
    warnings: [],
    claims: noClaims(),
  }
  const options = deleteOptions(exchange)
  if (isFailure(options)) return options
  const outcome = yield* removeObject(exchange, removal.key, removal.name, options)
  yield* settleClaims(exchange, isFailure(outcome))
  return outcome
}

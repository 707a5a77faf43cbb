import { readFieldsHeader } from "../../../machine/net/http.ts"
import type { Status, WatchEvent } from "../../../core/api/meta.ts"
import { neededResourcesKey } from "../../../core/api/rules/garbage-collection.ts"
import { isFailure, tooManyRequests } from "../../../core/api/status.ts"
import { seconds } from "../../../core/base/time.ts"
import { cachedList, cacheRevision, recordStep, unreadable, untilFresh, type RequestFlow } from "../server-calls.ts"
import { initialEventsEnd } from "../cache/bookmarks.ts"
import { selects, wrapListed } from "../cache/dispatch.ts"
import { targetOf, type HandlerResult, type Exchange } from "../exchange.ts"
import { serve } from "../resources.ts"
import { searchedKey, etcdRevision, payForList } from "./list.ts"
import { listOptions, type ListOptions } from "./list-options.ts"
import { allInServedVersion } from "../conversion.ts"
import { undecryptable } from "../access/steps.ts"

/** `--min-request-timeout`. A watch without `timeoutSeconds` lasts a random time between this and twice this. */
const timeoutSecondsMin = 1_800

/**
 * GET of a collection with `watch`. If `resourceVersion` is absent or "0", the watch starts with all existing objects.
 * Otherwise it starts with the changes after that revision. `sendInitialEvents` overrides this choice. If it is true
 * and bookmarks are allowed, a bookmark marks the end of the existing objects.
 * https://kubernetes.io/docs/reference/using-api/api-concepts/#semantics-for-watch
 */
export function* watch(exchange: Exchange): RequestFlow<HandlerResult | Status> {
  const options = listOptions(exchange)
  if (isFailure(options)) return options
  const { resource } = exchange
  const { namespace } = targetOf(exchange)
  const { labels, fields, bookmarks, timeoutSeconds } = options
  const drawn =
    timeoutSeconds > 0 ? 0 : ((yield { type: "draw", purpose: "watch", below: timeoutSecondsMin }) as number)
  const timeoutMicros = seconds(timeoutSeconds > 0 ? timeoutSeconds : timeoutSecondsMin + drawn)
  const opened = yield* initialEvents(exchange, options)
  // If the cache does not reach the requested revision in time, the watch is still accepted, and the timeout is sent as
  // an ERROR event.
  if (isFailure(opened) && opened.reason !== "Timeout") return opened
  const { from, events } = isFailure(opened)
    ? { from: 0, events: [{ type: "ERROR", object: opened } as unknown as WatchEvent] }
    : opened
  const plan = {
    resource: resource.id,
    prefix: resource.prefix,
    namespace,
    labels,
    fields,
    bookmarks,
    from,
    timeoutMicros,
    format: exchange.format ?? null,
    reads: exchange.request.headers[readFieldsHeader] ?? "",
    ...(neededResourcesKey in exchange.request.headers && { isCollector: true }),
  }
  yield { type: "watch", plan, initial: events }
  return { type: "watching" }
}

function* initialEvents(
  exchange: Exchange,
  options: ListOptions,
): RequestFlow<{ readonly from: number; readonly events: readonly WatchEvent[] } | Status> {
  const { version, sendInitialEvents, bookmarks } = options
  const everything = sendInitialEvents ?? (version === "" || version === "0")
  const atLeast = sendInitialEvents && version === "" ? yield* etcdRevision() : 0
  if (isFailure(atLeast)) return atLeast
  // A watch without initial events need not wait for a future revision, because it gets those changes as they happen.
  const notFresh = yield* untilFresh(everything ? Math.max(Number(version), atLeast) : 0)
  if (notFresh) return notFresh
  const error = yield* unreadable(exchange.resource.prefix)
  if (error) {
    yield* recordStep(undecryptable(error))
    return tooManyRequests(`storage is (re)initializing: ${error}`, 1)
  }
  if (!everything)
    return { from: version === "" || version === "0" ? yield* cacheRevision() : Number(version), events: [] }
  const { resource } = exchange
  const { revision, objects: stored } = yield* cachedList(searchedKey(exchange, options))
  const objects = yield* allInServedVersion(exchange, stored)
  if (isFailure(objects)) return objects
  const selected = objects.filter((object) => selects(options, resource, object))
  const late = yield* payForList(exchange, options, objects, selected)
  if (late) return late
  const events = selected.map((object) => wrapListed(serve(resource, object)))
  return {
    from: revision,
    events: sendInitialEvents && bookmarks ? [...events, initialEventsEnd(resource, revision)] : events,
  }
}

// A watch of a resource with a conversion webhook queues its changes, and converts them in order, in a flow.
import type { ApiObject, Status, WatchEvent } from "../../../core/api/meta.ts"
import { isFailure } from "../../../core/api/status.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import { start, type FlowDriver } from "../../../core/sim/flows.ts"
import type { Context } from "../../../core/sim/types.ts"
import { allInServedVersion } from "../conversion.ts"
import { withDefined, type Resources } from "../resources.ts"
import type { RequestFlow, ServerCall } from "../server-calls.ts"
import type { ApiServerState } from "../state.ts"
import type { CacheEvent } from "./cache.ts"
import { eventFor } from "./dispatch.ts"
import { failWatch } from "./open-watch.ts"
import { sendWatchEvents } from "./send-watch-events.ts"
import { queueForConversion, type Watcher } from "./watchers.ts"

export const conversionFlow = "watch conversion"

export interface ConversionArgs {
  readonly watcher: Watcher
  readonly definitions: readonly ApiObject[]
}

/** Starts to convert a watcher's queued changes, unless an earlier batch is still being converted. */
export function onConversionTimer(
  driver: FlowDriver<ServerCall, ApiServerState>,
  state: ApiServerState,
  context: Context,
  id: number,
): void {
  const watcher = state.watchers.byId.get(id)
  if (!watcher?.unconverted?.length || watcher.isConverting) return
  state.watchers.byId.set(id, Object.freeze({ ...watcher, unconverted: Object.freeze([]), isConverting: true }))
  const args: ConversionArgs = { watcher, definitions: state.definitions }
  start(driver, state, context, conversionFlow, args)
}

/** The watch events for a batch of changes. Selectors apply to the converted objects. */
export function* convertChanges(
  builtin: Resources,
  { watcher, definitions }: ConversionArgs,
): RequestFlow<readonly WatchEvent[] | Status> {
  const resource = withDefined(builtin, definitions).byId(watcher.resource)
  const changes = watcher.unconverted ?? []
  const hasSelectors = watcher.labels.length + watcher.fields.length > 0
  const stored = changes.flatMap(({ object, previous }) => (hasSelectors && previous ? [object, previous] : [object]))
  const converted = yield* allInServedVersion({ resource, warnings: [] }, stored)
  if (isFailure(converted)) return converted
  const byStored = new Map(stored.map((object, i) => [object, converted[i] as ApiObject]))
  return changes.flatMap((change) => {
    const { object, previous } = change
    const served = { ...change, object: byStored.get(object), previous: previous && byStored.get(previous) }
    return eventFor(watcher, resource, served as CacheEvent) ?? []
  })
}

/** Sends a converted batch, and goes on with the changes that have arrived since. */
export function onChangesConverted(
  state: ApiServerState,
  context: Context,
  builtin: Resources,
  { watcher: { id } }: ConversionArgs,
  events: readonly WatchEvent[] | Status,
): void {
  const before = state.watchers.byId.get(id)
  if (!before) return
  if (isFailure(events)) return failWatch(state, context, before, events)
  const watcher = Object.freeze({ ...before, isConverting: false })
  queueForConversion(state.watchers, context, watcher, [])
  if (events.length > 0)
    sendWatchEvents(state, context, withDefined(builtin, state.definitions), watcher, deepFreeze(events))
}

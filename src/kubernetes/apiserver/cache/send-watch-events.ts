import { instant } from "../../../core/base/instant.ts"
import type { WatchEvent } from "../../../core/api/meta.ts"
import { push } from "../../../machine/net/rpc.ts"
import type { Context } from "../../../core/sim/types.ts"
import { convertEvent } from "../output-formats.ts"
import type { Resources } from "../resources.ts"
import type { ApiServerState } from "../state.ts"
import type { Watcher } from "./watchers.ts"

/**
 * Sends events to a watcher, converted to its requested output format, such as a Table. If it requested none, as
 * cluster components do, the events are sent without copying.
 */
export function sendWatchEvents(
  { watchers, net }: ApiServerState,
  context: Context,
  resources: Resources,
  watcher: Watcher,
  events: readonly WatchEvent[],
): void {
  const { format } = watcher
  if (!format) return push(context, net, watcher.stream, Object.freeze(events))
  const resource = resources.byId(watcher.resource)
  const now = instant(context.epochMicros + context.now)
  push(
    context,
    net,
    watcher.stream,
    Object.freeze(
      events.map((event, i) => convertEvent(resource, format, event, now, !watcher.columnsSent && i === 0)),
    ),
  )
  if (!watcher.columnsSent) watchers.byId.set(watcher.id, Object.freeze({ ...watcher, columnsSent: true }))
}

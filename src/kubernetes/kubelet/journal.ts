import { goQuote } from "../../core/api/go-text.ts"
import type { EventDraft } from "../client/event-correlation.ts"
import type { Context } from "../../core/sim/types.ts"
import { logService, type JournalLine } from "../../machine/containers/host/journal.ts"

/**
 * Writes a line to the kubelet's log. Only rare events are logged, whereas the real kubelet also logs every Pod sync.
 */
export const log = (context: Context, level: JournalLine["level"], text: string): void =>
  logService(context, "kubelet", level, text)

/** Copies a Warning event to the kubelet's log. Upstream: StartStructuredLogging of the event broadcaster. */
export function logWarning(
  context: Context,
  { involved: { apiVersion, kind, name, namespace = "" }, reason, message }: EventDraft,
): void {
  const words = {
    object: namespace === "" ? name : `${namespace}/${name}`,
    kind,
    apiVersion,
    type: "Warning",
    reason,
    message,
  }
  log(
    context,
    "I",
    `event.go:389] "Event occurred" ${Object.entries(words)
      .map(([key, value]) => `${key}=${goQuote(value)}`)
      .join(" ")}`,
  )
}

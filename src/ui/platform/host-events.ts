import type { ClusterNews } from "../../worker/protocol/embed.ts"

/**
 * Listeners for the events that lessons and scenarios emit for the page that embeds Orrery (the host page). Only an
 * embed forwards them.
 */
const listeners = new Set<(event: ClusterNews) => void>()

export function emitHostEvent(event: ClusterNews): void {
  for (const listener of listeners) listener(event)
}

export function onHostEvent(listener: (event: ClusterNews) => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

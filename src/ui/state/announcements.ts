import type { ClusterNews } from "../../protocol/embed.ts"

/** Listeners for the events that lessons and scenarios emit for a host page. Only an embed forwards them. */
const listeners = new Set<(news: ClusterNews) => void>()

export function tell(news: ClusterNews): void {
  for (const listener of listeners) listener(news)
}

export function onNews(listener: (news: ClusterNews) => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

import type { ClusterNews } from "../../protocol/embed.ts"

/**
 * What a page around this one may want to know: lessons and scenarios tell it here, whether or not anybody listens. Only an embed hands
 * it on.
 */
const listeners = new Set<(news: ClusterNews) => void>()

export function tell(news: ClusterNews): void {
  for (const listener of listeners) listener(news)
}

export function onNews(listener: (news: ClusterNews) => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

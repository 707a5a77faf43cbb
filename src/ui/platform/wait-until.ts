export interface Subscribable {
  subscribe(listener: () => void): () => void
}

/** Resolves once a condition on these stores holds, which may be at once. Rejects if the signal aborts first. */
export function waitUntil(stores: readonly Subscribable[], holds: () => boolean, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    const check = (): void => {
      if (!signal?.aborted && !holds()) return
      for (const unsubscribe of subscriptions) unsubscribe()
      signal?.removeEventListener("abort", check)
      if (signal?.aborted) reject(signal.reason)
      else resolve()
    }
    const subscriptions = stores.map((store) => store.subscribe(check))
    signal?.addEventListener("abort", check)
    check()
  })
}

/** Resolves when the modules that the document preloads have been downloaded, which is before they have run. */
export function preloadsEnd(): Promise<void> {
  const links = document.querySelectorAll<HTMLLinkElement>("link[rel=modulepreload]")
  const pending = new Set([...links].map(({ href }) => href))
  return new Promise((resolve) => {
    new PerformanceObserver((entries, observer) => {
      for (const { name } of entries.getEntries()) pending.delete(name)
      if (pending.size > 0) return
      observer.disconnect()
      resolve()
    }).observe({ type: "resource", buffered: true })
  })
}

/** Resolves when the script of a new engine has arrived or failed to. */
export const engineDownloadEnds = (worker: Worker): Promise<void> =>
  new Promise((resolve) => {
    const observer = new PerformanceObserver((entries) => {
      if (entries.getEntries().some(({ name }) => name.includes("/engine.worker"))) end()
    })
    const end = (): void => {
      observer.disconnect()
      resolve()
    }
    observer.observe({ type: "resource" })
    // These come later, but also in a browser that does not report the download of a worker.
    for (const type of ["message", "error"]) worker.addEventListener(type, end, { once: true })
  })

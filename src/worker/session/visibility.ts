/** Tells an engine worker whether its tab is hidden. */
export interface Visibility {
  readonly type: "visibility"
  readonly hidden: boolean
}

/** Keeps a worker informed of the tab's visibility, so that it can stop the clock while the tab is hidden. */
export function reportVisibility(worker: Worker): Worker {
  const report = (): void => worker.postMessage({ type: "visibility", hidden: document.hidden } satisfies Visibility)
  document.addEventListener("visibilitychange", report)
  report()
  return worker
}

/** Whether this page shows a cluster that runs in `orrery serve --ui`, which marks the document. */
export const isLive = typeof document !== "undefined" && "live" in document.documentElement.dataset

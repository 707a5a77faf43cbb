/** Whether this page is embedded in another site, which the `data-embedded` attribute of its root element says. */
export const isEmbedded = typeof document !== "undefined" && "embedded" in document.documentElement.dataset

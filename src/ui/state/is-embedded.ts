/** Whether this page is an embed, as marked on its document. */
export const isEmbedded = typeof document !== "undefined" && "embedded" in document.documentElement.dataset

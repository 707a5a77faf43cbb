// The text that the embed loader shows on the host page before the cluster loads. Every embedding page downloads it, so
// these are constants, whose names the minifier removes.
export const title = "A simulated Kubernetes cluster that runs in this page"
export const start = "Start the cluster"
export const starting = "Starting the cluster..."
export const unread = "A file for this cluster did not load. Reload the page, or report this error: "
export const blocked = "This page's Content Security Policy blocks the cluster. Its author must allow:"
export const silent = "or its script did not load"
export const notLoaded = "was blocked or did not load"
export const tab = "Open in a new tab"
export const abandoned = "The cluster was reset, was removed or failed"

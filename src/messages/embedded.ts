/**
 * The text that the embed loader shows on the host page before the cluster loads. It is separate from the other
 * messages, because every embedding page downloads it.
 */
export const poster = {
  title: "A simulated Kubernetes cluster that runs in this page",
  start: "Start the cluster",
  starting: "Starting the cluster...",
  unread: "A file for this cluster failed to load. Reload the page, or report this to its author:",
  blocked: "This page's Content Security Policy blocks the cluster. Its author must allow:",
  silent: "The cluster's frame is not responding. If this page has a Content Security Policy, its author must allow:",
  tab: "Open in a new tab",
  run: "Run",
  runHint: "Apply this manifest to the cluster on this page",
} as const

/** Additional text for an embedded cluster. */
export const embedded = {
  reset: "Reset",
  play: "Play",
  pause: "Pause",
  position: "Position in the recording",
  away: "Open this cluster in a new tab",
  broken: "the scenario is invalid: see the errors in the frame",
  none: "there is no lesson or scenario {{name}}",
  closed: "this frame is not allowed to open links. Open {{address}} in a new tab",
} as const

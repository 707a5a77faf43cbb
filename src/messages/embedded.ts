/** What the loader says in the page around, before the cluster is there: kept apart, for it weighs on every page that embeds one. */
export const poster = {
  title: "A Kubernetes cluster that runs in this page",
  start: "Start the cluster",
  starting: "The cluster is starting",
  unread: "A file that this cluster needs can't be read. Load the page again, or tell its author:",
  blocked: "This page's policy blocks the cluster. Its author must allow:",
  silent: "The cluster's frame does not answer. If this page has a policy, its author must allow:",
  tab: "Open it in a tab",
} as const

/** What an embedded cluster says besides what the page does. */
export const embedded = {
  reset: "Begin anew",
  away: "Open this moment in a tab of its own",
  broken: "the scenario cannot be played: the frame says what is wrong with it",
  none: "there is no lesson or scenario {{name}}",
  closed: "this frame may open no links. The address is {{address}}",
} as const

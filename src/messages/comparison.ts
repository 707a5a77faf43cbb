/** Text for the comparison of two branches, which are alternative histories of one cluster. */
export const comparison = {
  waiting: "Comparing…",
  title: "Compare two branches",
  none: "There is only one branch. Rewind and make a change to create another, then compare them here.",
  with: "Compare “{{name}}” with",
  at: "Both shown at {{clock}}. They diverge at {{fork}}.",
  ready: "Ready Pods, excluding kube-system",
  same: "The branches have no differences at this time.",
  notFound: "No differences match “{{search}}”.",
  differences_one: "{{count}} object differs",
  differences_other: "{{count}} objects differ",
  more_one: "{{count}} more difference is not shown.",
  more_other: "{{count}} more differences are not shown.",
  search: "Search differences",
  onlyIn: "only in “{{name}}”",
  absent: "absent",
  open: "Show {{key}}",
} as const

import type { ClusterHistory, Interval } from "../../world/history/contract.ts"

export type HistoryRange =
  /** The latest changes, with the action that led to them. */
  | { readonly type: "story" }
  | { readonly type: "last"; readonly seconds: number }
  | { readonly type: "zoom"; readonly interval: Interval }

/** The history of the whole branch, also while the cluster is rewound. */
export type HistoryFacts =
  /** `axis` can end later than the history, which then grows into it. */
  | { readonly type: "kept"; readonly history: ClusterHistory; readonly axis: Interval }
  | { readonly type: "too large"; readonly nodesMax: number }

/** Why the users' requests do not depend on every part of the system. It is shown wherever their results are. */
export type CallNote =
  /** The cluster's profile is older than the calls of stand-ins. */
  | { readonly type: "earlier-profile" }
  | {
      readonly type: "uncalled"
      /** The first few Services that are neither exposed nor called. */
      readonly services: readonly string[]
      /** How many others there are. */
      readonly more: number
    }

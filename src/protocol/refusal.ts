import type { Reason } from "../base/reason.ts"
import type { TopologyReason } from "../cluster/topology-inputs.ts"
import type { TrafficReason } from "../traffic/flows.ts"

/** What whoever was refused something can do about it; the page has the words. */
export type NextStep = "stopped" | "opening" | "full" | "branches" | "shown" | "room" | "gone"

/** Of what somebody else has written, the problem is told as it was found. */
export type RefusalReason =
  | TrafficReason
  | TopologyReason
  | Reason<
      | "world/over"
      | "world/opening"
      | "world/full"
      | "branch/many"
      | "branch/none"
      | "branch/shown"
      | "branch/same"
      | "moment/none"
      | "exam/off"
      | "live/off"
      | "live/laptop"
    >
  | Reason<"users/none" | "host/none" | "process/none" | "console/none" | "line/long" | "text/long" | "problem">

/** An order was not understood or not possible; nothing was lost. */
export interface Refused {
  readonly type: "refused"
  readonly why: RefusalReason
  /** The question that is not answered, by its number. */
  readonly id?: number
  /** The line that was not run. */
  readonly run?: string
  readonly next?: NextStep
  /** Another world was to be opened: the one that was open stays. */
  readonly unopened?: true
  /** It was a comparison: the page asks again by itself where branches or worlds have changed, and nobody has to be told. */
  readonly compared?: true
  /** A link was asked for: whoever waits for one is told why there is none. */
  readonly shared?: true
}

import type { Reason } from "../../core/base/reason.ts"
import type { BrowserReason } from "../../commands/browser/inputs.ts"
import type { TopologyReason } from "../../world/cluster/topology-inputs.ts"
import type { TrafficReason } from "../../world/traffic/flows.ts"

/**
 * What the user can do after a refusal; the page's message catalogue has the text. The value names the situation: the
 * simulation has "stopped" or is still "opening", the recording is "full", there are too many "branches", the branch to
 * delete is the one "shown", there is no "room" for more machines or zones, the target is "gone", or the user must
 * return to the "present".
 */
export type NextStep = "stopped" | "opening" | "full" | "branches" | "shown" | "room" | "gone" | "present"

/** Why a request was refused. "problem" carries the error found in external data, unchanged. */
export type RefusalReason =
  | BrowserReason
  | TrafficReason
  | TopologyReason
  | Reason<
      | "world/over"
      | "world/opening"
      | "world/full"
      | "branch/many"
      | "branch/none"
      | "branch/shown"
      | "branch/moments"
      | "branch/answer"
      | "branch/same"
      | "moment/none"
      | "scenario/past"
      | "scenario/preparing"
      | "exam/off"
      | "assigned/off"
      | "paths/off"
      | "what-if/off"
      | "what-if/gone"
      | "what-if/same"
      | "what-if/empty"
      | "what-if/long"
      | "what-if/large"
      | "knowledge/hidden"
      | "live/off"
      | "live/laptop"
    >
  | Reason<"world/newer">
  | Reason<"users/none" | "host/none" | "process/none" | "console/none" | "line/long" | "text/long" | "problem">

/** A request was invalid or impossible. Nothing was lost. */
export interface Refused {
  readonly type: "refused"
  readonly why: RefusalReason
  /** The ID of the refused request. */
  readonly id?: number
  /** The ID of the command line that was not run. */
  readonly run?: string
  readonly next?: NextStep
  /** A cluster could not be opened, or there is none to save. The code that made the request handles that. */
  readonly unopened?: true
  /**
   * A comparison of branches was refused. The page retries when the branches or the cluster change, so the user is not
   * notified.
   */
  readonly compared?: true
  /** A request for a share link was refused, so the UI that waits for it should show the reason. */
  readonly shared?: true
}

import type { GraphEdge } from "../../../../worker/protocol/diagram.ts"
import type { Route } from "../../../widgets/wires/router.ts"
import type { Ending } from "../../../widgets/wires/shape.ts"
import type { Connection } from "../../../widgets/wires/terrain.ts"

/** An arrow between two boxes, as a view asks for it. */
export interface Link extends Ending, Pick<Connection, "from" | "to" | "heading" | "lane"> {
  /** The phrase of the first card at which it starts. */
  readonly anchor?: string
  /** Requests take a "flow" or a "call", and a workload starts Pods by "control". Any other wire is a reference. */
  readonly purpose?: "flow" | "call" | "control" | undefined
  readonly isTunnel?: boolean
  /** It ends at a cross. */
  readonly isStopped?: boolean | undefined
  readonly state: GraphEdge["state"]
  /** By default, only an active wire is solid. */
  readonly stroke?: "solid" | "dashed" | "dotted" | undefined
  readonly emphasis?: "strong" | "faint" | undefined
  /** What a click on it chooses. */
  readonly choice?: string | undefined
  readonly colour?: string | undefined
  readonly label?: string | undefined
  /** One of too many to follow by eye. It is drawn only while one of its ends is in focus. */
  readonly isOnDemand?: boolean | undefined
}

/** A link with its route. One that is on demand has no points until `routed` is asked for them. */
export type Wire = Link & Route

export const labelSize = 12

import type { ObjectGraph, PodDetail } from "../../../../worker/protocol/diagram.ts"
import type { SystemMap } from "../../../../worker/protocol/map.ts"
import type { Visits } from "../../../../worker/protocol/visits.ts"
import type { Appearance } from "../cards/appearance.ts"
import type { Display } from "../direction.ts"

/** Everything that the map is drawn from. */
export interface MapFacts {
  readonly graph: ObjectGraph
  readonly appearances: ReadonlyMap<string, Appearance>
  readonly visits: Visits
  readonly system: SystemMap
  readonly display: Display
  /** The keys that a lesson's step names. */
  readonly named: readonly string[]
  /** The cards that the user has opened or closed. */
  readonly toggled: ReadonlyMap<string, boolean>
  /** Whether cards that would start open stay closed, for lack of room. */
  readonly startsClosed?: boolean
  /** The Pod whose card is open. */
  readonly openPod?: PodDetail | undefined
  readonly chosenCall?: string | undefined
  /** Whether an entrance without visitors gets a card that sends some. */
  readonly offersVisitors: boolean
}

/** At the level of knowledge "Commands", the page has only the objects that commands have shown. */
export const systemOfGraph = ({ objects }: ObjectGraph): SystemMap => ({
  workloads: [],
  backends: Object.fromEntries(
    objects.flatMap(({ key, role, workload }) => (role === "service" && workload !== key ? [[key, [workload]]] : [])),
  ),
  entrances: [],
  calls: [],
  faults: [],
  failingSources: [],
})

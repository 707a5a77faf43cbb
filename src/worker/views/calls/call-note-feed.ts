import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { standInsOf } from "../../../core/api/images/assumptions.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import { cardSnapshot } from "../../../teaching/diagnosis/facts/snapshot.ts"
import { profileOf } from "../../../world/cluster/profiles.ts"
import type { Topology } from "../../../world/cluster/topology.ts"
import { clientOf } from "../../observers/traffic-view.ts"
import type { CallNote } from "../../protocol/call-note.ts"
import type { RunPolicy } from "../../protocol/policy.ts"
import type { Frame } from "../../protocol/protocol.ts"
import { ObjectIndex, pluralOf } from "../graph/object-index.ts"
import type { ObjectTracker } from "../object-changes.ts"
import { isUsersObject, uncalledNote } from "./uncalled.ts"

/** Reading every workload's addresses takes milliseconds, and objects change in every frame of a rollout. */
const intervalMillis = 1_000

interface Situation {
  readonly kernel: Kernel
  readonly topology: Pick<Topology, "profile">
  readonly can: RunPolicy["can"]
  readonly wallMillis: number
}

/** Sends the note for the users' results whenever it has changed, including by a rewind. */
export class CallNoteFeed {
  readonly #objects: ObjectTracker
  /** What the last note was computed from. */
  #last = { request: "", version: -1, wallMillis: -Infinity }
  #sent = "null"

  constructor(objects: ObjectTracker) {
    this.#objects = objects
  }

  take({ kernel, topology, can, wallMillis }: Situation): Pick<Frame, "callNote"> {
    const objects = this.#objects
    const flows = can.readObjects ? Object.values(clientOf(kernel)?.flows ?? {}) : []
    const targets = flows.map(({ target }) => target)
    // If a fault is a wrong address, the Service that it leaves uncalled gives it away.
    const mayNameServices = can.seeGates && can.seeFaults
    const request = JSON.stringify([targets, mayNameServices])
    const isDue = objects.version !== this.#last.version && wallMillis - this.#last.wallMillis >= intervalMillis
    if (request === this.#last.request && !isDue) return {}
    this.#last = { request, version: objects.version, wallMillis }
    const noteOf = (): CallNote | undefined => {
      if (targets.length === 0 || !runsStandIns(objects)) return undefined
      if (!profileOf(topology).standInCalls) return { type: "earlier-profile" }
      return mayNameServices ? uncalledNote(new ObjectIndex(objects.all), cardSnapshot(kernel), targets) : undefined
    }
    const callNote = noteOf() ?? null
    if (JSON.stringify(callNote) === this.#sent) return {}
    this.#sent = JSON.stringify(callNote)
    return { callNote }
  }
}

const runsStandIns = ({ all }: ObjectTracker): boolean =>
  [...all].some(
    ([key, object]) => pluralOf(key) === "pods" && isUsersObject(object) && standInsOf(object as Pod).length > 0,
  )

import type { Micros } from "../../core/base/time.ts"
import { EventLog } from "./event-log.ts"
import { sharedBy, type Branch } from "./branches.ts"
import type { BranchView, TimelineView } from "../protocol/time.ts"

/**
 * The event logs of all branches of a simulation's history. A new log starts as a copy of the part that its branch
 * shares with another.
 */
export class BranchLogs {
  readonly #eventLogs = new Map<number, EventLog>()

  /** Returns a branch's event log, and creates it if necessary. */
  of(branch: Branch, branches: readonly Branch[]): EventLog {
    const known = this.#eventLogs.get(branch.id)
    if (known) return known
    let eventLog = new EventLog()
    for (const other of branches) {
      const otherLog = this.#eventLogs.get(other.id)
      if (!otherLog) continue
      const { until, inputs } = sharedBy(branch.inputs, other.inputs)
      const copy = otherLog.upTo(Math.min(until, branch.end) as Micros, inputs)
      if (copy.coveredUntil >= eventLog.coveredUntil) eventLog = copy
    }
    this.#eventLogs.set(branch.id, eventLog)
    return eventLog
  }

  set(branch: number, eventLog: EventLog): void {
    this.#eventLogs.set(branch, eventLog)
  }

  remove(branch: number): void {
    this.#eventLogs.delete(branch)
  }
}

/** The branches and activity that the timeline draws. */
export const viewTimeline = (branches: readonly Branch[], { activity, ready, dropped }: EventLog): TimelineView => ({
  branches: branches.map(viewBranch),
  activity,
  ready,
  dropped,
})

const viewBranch = ({ id, name, parent, forkedAt, end, inputs }: Branch): BranchView => ({
  id,
  name,
  parent,
  forkedAt,
  end,
  inputs: inputs.length,
})

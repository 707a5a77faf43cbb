import { never, type Micros } from "../../core/base/time.ts"
import { EventLog } from "./event-log.ts"
import type { Branch } from "./branches.ts"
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
      const { until, inputs } = sharedBy(branch, other)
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

/**
 * The common prefix of two branches: its last time, and its number of inputs. It ends just before the first input that
 * only one of the branches received.
 */
function sharedBy(a: Branch, b: Branch): { readonly until: Micros; readonly inputs: number } {
  let inputs = 0
  while (inputs < a.inputs.length && a.inputs[inputs] === b.inputs[inputs]) inputs++
  const differs = Math.min(a.inputs[inputs]?.at ?? never, b.inputs[inputs]?.at ?? never)
  return { until: (differs - 1) as Micros, inputs }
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

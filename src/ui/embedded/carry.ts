import { translateMessage } from "../../messages/format.ts"
import { refuse, world } from "../cluster/engine/world.ts"
import { saveAfterInputs, scheduleSaves } from "../cluster/saving/schedule-saves.ts"
import { activities } from "../view-state/terminal-activity.ts"
import { requestFromElement } from "./element.ts"
import { snapshotToCarry } from "./snapshot.ts"
import { currentCluster } from "../cluster/saving/current-cluster.ts"

/** Keeps the host page's copy of the cluster up to date, because a page that closes cannot wait for the engine. */
export function carryToNextPage(host: string): void {
  let wasKept = true
  const keep = async (): Promise<void> => {
    const { booted, failed } = world.getState()
    // A cluster that is still being replayed would be saved at an earlier time.
    if (!booted || failed || currentCluster.getState().until !== undefined) return
    const snapshot = await snapshotToCarry()
    if (!snapshot) return
    const isKept = (await requestFromElement(host, { type: "snapshot/keep", snapshot })) === true
    if (wasKept && !isKept) refuse({ message: translateMessage("embedded>notKept") })
    wasKept = isKept
  }
  saveAfterInputs(keep)
  const keepSoon = scheduleSaves(() => void keep())
  activities.subscribe(() => void keep())
  currentCluster.subscribe(({ until }, before) => until !== before.until && keepSoon())
}

import type { Micros } from "../../../core/base/time.ts"
import type { Failed } from "../../../worker/protocol/protocol.ts"
import type { Saved, Source } from "../../../worker/protocol/time.ts"
import { pace, save } from "../engine/connection.ts"
import { world } from "../engine/world.ts"
import { clockText } from "../../platform/time.ts"
import { beforeFailure } from "./before-failure.ts"
import { currentCluster, requestCluster, retryOpening } from "../saving/current-cluster.ts"
import { showNotice } from "../saving/notices.ts"

/** Restarts the cluster from before its failure, and shows a notice. */
export function restartBeforeFailure(failed: Failed): void {
  // This cluster never booted, so its recording must not get the ID of the current one.
  if (failed.retry) return retryOpening(failed.retry)
  const before = beforeFailure(failed)
  if (!before) return
  const { epochMicros = 0 } = world.getState().booted ?? {}
  startAgain({ type: "file", text: JSON.stringify(before) }, "restarted", clockText(epochMicros, before.now as Micros))
}

/**
 * Replays the failed cluster with all its inputs and branches. This is for a failure that may not recur, such as a
 * failed download.
 */
export async function tryAgain(): Promise<void> {
  const retry = world.getState().failed?.retry
  if (retry) return retryOpening(retry)
  const { booted, speed } = world.getState()
  const saved = await save()
  if (!saved || world.getState().booted !== booted) return
  // Leave out `hash` and `outcomes`, which a replay is compared with. They describe the cluster in the middle of the
  // event that failed.
  const { hash: _hash, outcomes: _outcomes, ...replayable } = saved
  // A cluster that failed during its replay has not been playing.
  const plays = currentCluster.getState().until === undefined
  replay({ type: "saved", saved: replayable }, () => plays && pace(true, speed))
}

/** Restarts the cluster from its last save after a hung engine was replaced, and shows a notice. */
export const restartFromSave = (saved: Saved): void =>
  startAgain({ type: "saved", saved }, "stoodStill", clockText(saved.epochMicros, saved.now))

function startAgain(source: Source, say: "restarted" | "stoodStill", time: string): void {
  replay(source)
  showNotice({ say, values: { time } })
}

/** The cluster keeps its ID, so this is not a navigation. It gives way to one that has requested another cluster. */
function replay(from: Source, onReplayed = (): unknown => undefined): void {
  const { id, activity, isBeingReplaced } = currentCluster.getState()
  if (isBeingReplaced) return
  void requestCluster({ id, activity }, (opening) => ({ type: "open", id: opening, from }), {
    isStored: true,
    onReplayed,
  })
}

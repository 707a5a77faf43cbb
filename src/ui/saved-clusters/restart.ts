import type { Micros } from "../../base/time.ts"
import type { Failed } from "../../protocol/protocol.ts"
import type { Saved, Source } from "../../protocol/time.ts"
import { openSource, pace, save } from "../engine/connection.ts"
import { world } from "../engine/world.ts"
import { clockText } from "../time.ts"
import { beforeFailure } from "./before-failure.ts"
import { savedClusters } from "./state.ts"

/** Restarts the cluster from before its failure, and shows a notice. */
export function restartBeforeFailure(failed: Failed): void {
  const before = beforeFailure(failed)
  if (!before) return
  const { epochMicros = 0 } = world.getState().booted ?? {}
  startAgain({ type: "file", text: JSON.stringify(before) }, "restarted", clockText(epochMicros, before.now as Micros))
}

/** Replays the failed cluster with all its inputs and branches, for a failure that may not recur. */
export async function tryAgain(): Promise<void> {
  const saved = await save()
  if (!saved) return
  // These describe the cluster in the middle of the event that failed.
  const { hash: _hash, outcomes: _outcomes, ...replayable } = saved
  // A cluster that failed while it was loading ends up as it would have without the failure.
  if (savedClusters.getState().until === undefined) playWhenLoaded(world.getState().speed)
  openSource({ type: "saved", saved: replayable })
}

function playWhenLoaded(speed: number): void {
  const unsubscribe = savedClusters.subscribe(({ until }, before) => {
    if (until !== undefined || before.until === undefined) return
    unsubscribe()
    pace(true, speed)
  })
}

/** Restarts the cluster from its last save after a hung engine was replaced, and shows a notice. */
export const restartFromSave = (saved: Saved): void =>
  startAgain({ type: "saved", saved }, "stoodStill", clockText(saved.epochMicros, saved.now))

function startAgain(source: Source, say: "restarted" | "stoodStill", time: string): void {
  openSource(source)
  savedClusters.setState({ notice: { say, values: { time } } })
}

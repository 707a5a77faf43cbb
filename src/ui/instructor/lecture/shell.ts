// The lecture's terminal session. It shows the recording's commands, and takes new ones.
import type { Micros } from "../../../core/base/time.ts"
import type { Replayed } from "../../../worker/protocol/lecture.ts"
import { newName, onFrame, replayBranch } from "../../cluster/engine/connection.ts"
import { world } from "../../cluster/engine/world.ts"
import { createSession } from "../../tools/terminal/sessions.ts"
import type { Place } from "./script.ts"
import { scriptOf } from "./transcript.ts"

export const session = createSession("lecture")

onFrame(() => session.moved())

const replays = new Map<number, { readonly until: Micros; readonly replayed: Promise<Replayed | undefined> }>()

/** Branch ids mean nothing in another cluster, and can be reused after a reload. */
export const forgetReplays = (): void => replays.clear()

/** What happens up to a place. A branch is replayed once, as far as its last moment. */
export function replayedUpTo({ branch, at }: Place): Promise<Replayed | undefined> {
  const known = replays.get(branch)
  if (known && known.until >= at) return known.replayed
  const times = world.getState().moments.flatMap((moment) => (moment.branch === branch ? [moment.at] : []))
  const until = Math.max(at, ...times) as Micros
  const replayed = replayBranch(branch, until)
  replays.set(branch, { until, replayed })
  return replayed
}

/** Replaces the scrollback with the recording's up to a place. Each line appears when the cluster reaches its time. */
export function showCommands(replayed: Replayed | undefined, { branch, at }: Place): void {
  const { entries, shell = newName() } = scriptOf(replayed?.terminal ?? [], branch, at)
  session.write("", 0)
  session.restoreScrollback({ shell, entries, line: "" })
}

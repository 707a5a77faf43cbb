import { isObject } from "../../../core/base/json.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { Saved } from "../../../worker/protocol/time.ts"
import { storage } from "../../platform/storage.ts"
import { hasBasicFields, type SavedCluster } from "./cluster-store.ts"
import { isSetToPlay } from "../engine/connection.ts"
import { world } from "../engine/world.ts"
import { currentCluster, isRunningCluster } from "./current-cluster.ts"

/**
 * The branch, simulated time and playback state of a browser tab when it closed. It is written to localStorage
 * synchronously, because a closing tab cannot wait for the worker to save.
 */
export interface LastPosition {
  readonly branch: number
  readonly now: Micros
  readonly playing: boolean
  /** Whether the tab had not rewound. Its `now` is then that of its last frame, which can be behind the last save. */
  readonly isAtEnd: boolean
}

export const saveLastPosition = (id: string, position: LastPosition): void =>
  void storage.setItem(`left/${id}`, JSON.stringify(position))

/** Moves a stored position to a save that was made after it, so that it cannot take the cluster back in time. */
export function updateLastPosition(id: string, { branch, now }: Saved): void {
  const position = readLastPosition(id)
  if (position) saveLastPosition(id, { ...position, branch, now })
}

export const removeLastPosition = (id: string): void => storage.removeItem(`left/${id}`)

export function readLastPosition(id: string): LastPosition | undefined {
  try {
    const value: unknown = JSON.parse(storage.getItem(`left/${id}`) ?? "null")
    const { branch, now, playing, isAtEnd } = isObject(value) ? value : {}
    return typeof branch === "number" && typeof now === "number" && typeof playing === "boolean"
      ? { branch, now: now as Micros, playing, isAtEnd: isAtEnd === true }
      : undefined
  } catch {
    return undefined
  }
}

/** A saved cluster, moved to the position where its tab closed, which may be later than the last save. */
export function resumed({ id, saved: session }: SavedCluster): Saved {
  const position = readLastPosition(id)
  if (!position || !hasBasicFields(session) || !session.branches.some((branch) => branch.id === position.branch))
    return session
  const { hash: _, outcomes, ...rest } = session
  if (position.branch === session.branch && position.now === session.now) return session
  if (position.branch === session.branch && position.isAtEnd && position.now < session.now) return session
  // `outcomes` holds the results that a replay is compared with. At a later time on the same branch, the results of
  // finished commands still apply but the cluster's state does not, so drop only `state`.
  const isLater = position.branch === session.branch && position.now > session.now
  return {
    ...rest,
    ...(outcomes && isLater ? { outcomes: { ...outcomes, state: {} } } : {}),
    branch: position.branch,
    now: position.now,
    branches: session.branches.map((branch) =>
      branch.id === position.branch ? { ...branch, end: Math.max(branch.end, position.now) as Micros } : branch,
    ),
  }
}

/** Stores the position that the page shows, unless the cluster has yet to reach its saved time. */
export function saveShownPosition(): void {
  const { id, until } = currentCluster.getState()
  const { branch, now, end, scenarioRun, hosts } = world.getState()
  if (id === "" || !isRunningCluster(id) || until !== undefined || hosts.size === 0) return
  // A debrief replays its incident. Reopened in the past, the incident would look unsolved.
  const position = scenarioRun?.diagnosis && now < end ? { now: end, playing: false } : { now, playing: isSetToPlay() }
  saveLastPosition(id, { branch, ...position, isAtEnd: position.now >= end })
}

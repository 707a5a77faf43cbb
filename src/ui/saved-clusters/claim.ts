import { isObject } from "../../core/base/json.ts"
import { minutes, type Micros } from "../../core/base/time.ts"
import { epochMicros, latestProfile, type Saved, type SavedBranch } from "../../worker/protocol/time.ts"
import { storage } from "../state/storage.ts"
import { isListable, ClusterStore, type SavedCluster } from "./cluster-store.ts"
import { lockCluster, newId, previousClusterId } from "./tab-lock.ts"
import { recoverUnwritten } from "./unwritten.ts"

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

export const clusterStore = new ClusterStore()

/**
 * Locks and returns the cluster that this tab continues with: the one that it had before a reload, or else the most
 * recently saved one that no tab has open. Undefined if there is none that `isWanted`.
 */
export async function claimCluster(
  isWanted: (cluster: SavedCluster) => boolean = () => true,
): Promise<SavedCluster | undefined> {
  await recoverUnwritten(clusterStore)
  const previousId = previousClusterId()
  const found = previousId === undefined ? undefined : await clusterStore.find(previousId)
  const previous = found && isWanted(found) ? found : undefined
  if (previous && (await lockCluster(previous.id, true))) return previous
  // If another tab holds the lock, this tab is a duplicate of that one, so it continues with a copy of the cluster.
  if (previous) {
    const copy = { ...previous, saved: resumed(previous), id: newId() }
    await lockCluster(copy.id)
    return copy
  }
  for (const cluster of await clusterStore.all())
    if (isWanted(cluster) && (await lockCluster(cluster.id))) return cluster
  return undefined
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
  if (!position || !isListable(session) || !session.branches.some((branch) => branch.id === position.branch))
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

/** Whether the saved time `now` is early enough for a rebooted cluster to reach it before the user is likely to act. */
const isSoon = (now: unknown): boolean => typeof now === "number" && now < minutes(10)

/**
 * Whether a saved cluster has no inputs or moments and is quick to rerun. False for damaged data, which the engine must then
 * validate.
 */
export function isUntouchedSave(saved: Partial<Saved>): boolean {
  const { version, topology, branches, epochMicros: epoch, now, moments } = saved
  if (moments !== undefined) return false
  if ((version !== 1 && version !== 2) || !isObject(topology) || Number(topology["profile"]) > latestProfile)
    return false
  const inputCounts = (branches as readonly Partial<SavedBranch>[] | undefined)?.map(({ inputs }) => inputs?.length)
  return inputCounts?.length === 1 && inputCounts[0] === 0 && epoch === epochMicros && isSoon(now)
}

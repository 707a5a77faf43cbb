// Keeps two tabs from continuing the same cluster.
import { broadcastLock } from "../../platform/broadcast-lock.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"

/** After a reload, this tab's previous page may hold its cluster's lock for this long. */
const reloadMillis = 1_500
const retryMillis = 100
const sessionKey = "orrery.cluster"

/** The ID of the cluster that this tab had last, also before a reload; undefined in a new tab. */
export function previousClusterId(): string | undefined {
  try {
    return sessionStorage.getItem(sessionKey) ?? undefined
  } catch {
    return undefined
  }
}

export function rememberCluster(id: string): void {
  try {
    if (!isEmbedded) sessionStorage.setItem(sessionKey, id)
  } catch {
    // Without session storage, a reload behaves like a new tab.
  }
}

export interface ClusterLock {
  /** False if another tab holds the lock. */
  readonly isGranted: Promise<boolean>
  readonly release: () => void
}

type Unlock = () => unknown

const held = new Map<string, { holders: number; readonly unlock: Promise<Unlock | undefined> }>()
/** Resolves when the browser has released the locks that this tab gave up. */
let released: Promise<unknown> = Promise.resolve()

/** Locks a cluster for this tab, until all of its callers have released it. What is not saved needs no lock. */
export function lockCluster(id: string): ClusterLock {
  if (isEmbedded || id === "") return { isGranted: Promise.resolve(true), release: () => undefined }
  const lock = held.get(id) ?? { holders: 0, unlock: released.then(() => requestLock(`orrery/${id}`)) }
  held.set(id, lock)
  lock.holders++
  return {
    isGranted: lock.unlock.then((unlock) => unlock !== undefined),
    release() {
      if (--lock.holders > 0) return
      held.delete(id)
      released = released.then(async () => (await lock.unlock)?.())
    },
  }
}

/** Undefined if another tab still holds the lock after `timeoutMillis`. */
export async function acquireLock(
  id: string,
  timeoutMillis = id === previousClusterId() ? reloadMillis : 0,
): Promise<ClusterLock | undefined> {
  for (let waitedMillis = 0; ; waitedMillis += retryMillis) {
    const lock = lockCluster(id)
    if (await lock.isGranted) return lock
    lock.release()
    if (waitedMillis >= timeoutMillis) return undefined
    await new Promise((resolve) => setTimeout(resolve, retryMillis))
  }
}

/** Runs `action` with a cluster's lock. Returns false, without running it, if another tab holds that. */
export async function withLock(id: string, action: () => Promise<boolean>): Promise<boolean> {
  const lock = await acquireLock(id)
  return lock ? action().finally(lock.release) : false
}

export const holdsLock = async (id: string): Promise<boolean> => (await held.get(id)?.unlock) !== undefined

export async function isInOtherTab(id: string): Promise<boolean> {
  const lock = await acquireLock(id)
  lock?.release()
  return lock === undefined
}

function requestLock(name: string): Promise<Unlock | undefined> {
  if (!("locks" in navigator)) return broadcastLock(name)
  return new Promise((resolve) => {
    const hold = (lock: Lock | null): Promise<void> =>
      new Promise((release) => {
        const unlock = (): Promise<unknown> => {
          release()
          return ended
        }
        if (!lock) release()
        resolve(lock ? unlock : undefined)
      })
    // A browser that denies locks denies storage too, so there is nothing to protect.
    const ended = navigator.locks.request(name, { ifAvailable: true }, hold).catch(() => resolve(() => undefined))
  })
}

import { isEmbedded } from "../state/is-embedded.ts"
import { randomId } from "../platform/random-id.ts"
import { broadcastLock } from "../platform/broadcast-lock.ts"

/** How long to wait for a cluster's lock. After a reload, this tab's previous page may still hold it briefly. */
const lockTimeoutMillis = 1_500
const sessionKey = "orrery.cluster"

/** Releases this tab's lock. */
let releaseLock: (() => void) | undefined

/** A unique cluster ID. */
export const newId = (): string => randomId()

/** The ID of the cluster that this tab had before a reload; undefined in a new tab. */
export function previousClusterId(): string | undefined {
  try {
    return sessionStorage.getItem(sessionKey) ?? undefined
  } catch {
    return undefined
  }
}

/**
 * Locks a cluster for this tab, so that no two tabs continue the same one. Returns false if another tab holds it. If
 * `waits` is set, it waits briefly for the lock, since the holder may be this tab's previous page. An embed saves
 * nothing and needs no lock.
 */
export async function lockCluster(id: string, waits = false): Promise<boolean> {
  if (isEmbedded) return true
  const held = await lock(id, waits)
  if (!held) return false
  releaseLock?.()
  releaseLock = held
  try {
    sessionStorage.setItem(sessionKey, id)
  } catch {
    // Without session storage, a reload behaves like a new tab.
  }
  return true
}

/** Resolves to the function that releases the lock, or undefined if another tab holds it. */
function lock(id: string, waits: boolean): Promise<(() => void) | undefined> {
  return new Promise((resolve) => {
    if (!("locks" in navigator)) return resolve(broadcastLock(`orrery/${id}`))
    const options: LockOptions = waits ? { signal: AbortSignal.timeout(lockTimeoutMillis) } : { ifAvailable: true }
    const granted = (given: Lock | null): Promise<void> | undefined => {
      if (given) return new Promise<void>((release) => resolve(release))
      resolve(undefined)
      return undefined
    }
    navigator.locks
      .request(`orrery/${id}`, options, granted)
      .catch((error: unknown) =>
        resolve(
          error instanceof DOMException && (error.name === "TimeoutError" || error.name === "AbortError")
            ? undefined
            : () => {},
        ),
      )
  })
}

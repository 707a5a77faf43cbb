import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Table } from "../../../core/base/table.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"

/** The current back-off of a key, and when it was last updated. Frozen. */
export interface BackoffEntry {
  readonly micros: Micros
  readonly updatedAt: Micros
}

export type Backoffs = Table<string, BackoffEntry>

/** The common prefix of the restart back-off keys of a Pod's containers. */
export const backoffKeyPrefix = ({ metadata: { name, namespace = "", uid = "" } }: Pod): string =>
  `${name}_${namespace}(${uid})/`

/**
 * The back-off starts at 10 s (`backoffInitial`) and doubles up to 5 minutes (`backoffMax`). It resets after 10 minutes
 * without a failure.
 */
const backoffInitial = seconds(10)
export const backoffMax = seconds(300)

/** When the back-off for a failure at `since` ends; undefined if it has ended by `now`. */
export function backoffUntilSince(backoffs: Backoffs, key: string, since: Micros, now: Micros): Micros | undefined {
  const wait = backoffs.get(key)
  if (!wait || hasExpired(wait, since)) return undefined
  const until = (since + wait.micros) as Micros
  return now < until ? until : undefined
}

/** Like {@link backoffUntilSince}, but measured from the key's last recorded failure. */
export function backoffUntil(backoffs: Backoffs, key: string, now: Micros): Micros | undefined {
  const wait = backoffs.get(key)
  if (!wait || hasExpired(wait, now)) return undefined
  const until = (wait.updatedAt + wait.micros) as Micros
  return now < until ? until : undefined
}

/** Records a failure at `now` and doubles the back-off. It resets instead if the entry had expired by `since`. */
export function increaseBackoff(backoffs: Backoffs, key: string, since: Micros, now: Micros): void {
  const wait = backoffs.get(key)
  const micros = !wait || hasExpired(wait, since) ? backoffInitial : Math.min(backoffMax, wait.micros * 2)
  backoffs.set(key, Object.freeze({ micros: micros as Micros, updatedAt: now }))
}

const hasExpired = ({ updatedAt }: BackoffEntry, at: Micros): boolean => at - updatedAt > 2 * backoffMax

import { isObject } from "../../base/json.ts"
import { minutes, type Micros } from "../../base/time.ts"
import { epochMicros, latestProfile, type Saved, type SavedBranch } from "../../protocol/time.ts"
import { storage } from "../state/storage.ts"
import { isListable, Shelf, type Kept } from "./shelf.ts"
import { hold, newId, remembersId } from "./tab.ts"

/** A tab's position when it closed. It is written synchronously, because the worker can no longer respond. */
export interface Left {
  readonly branch: number
  readonly now: Micros
  readonly playing: boolean
}

export const shelf = new Shelf()

/**
 * Locks the cluster that this tab continues with: the one it had before a reload, or the most recent one that no tab
 * has open.
 */
export async function claim(): Promise<Kept | undefined> {
  const mine = remembersId()
  const had = mine === undefined ? undefined : await shelf.find(mine)
  if (had && (await hold(had.id, true))) return had
  // A duplicated tab continues with a copy.
  if (had) {
    const copy = { ...had, saved: resumed(had), id: newId() }
    await hold(copy.id)
    return copy
  }
  for (const kept of await shelf.all()) if (await hold(kept.id)) return kept
  return undefined
}

export const leave = (id: string, how: Left): void => void storage.setItem(`left/${id}`, JSON.stringify(how))

export function left(id: string): Left | undefined {
  try {
    const value: unknown = JSON.parse(storage.getItem(`left/${id}`) ?? "null")
    const { branch, now, playing } = isObject(value) ? value : {}
    return typeof branch === "number" && typeof now === "number" && typeof playing === "boolean"
      ? { branch, now: now as Micros, playing }
      : undefined
  } catch {
    return undefined
  }
}

/** A saved cluster, moved to the position where its tab closed, which may be later than the last save. */
export function resumed({ id, saved: what }: Kept): Saved {
  const moment = left(id)
  if (!moment || !isListable(what) || !what.branches.some((branch) => branch.id === moment.branch)) return what
  const { hash: _, outcomes, ...rest } = what
  if (moment.branch === what.branch && moment.now === what.now) return what
  // A finished command stays finished as time goes on; the state of the cluster does not.
  const isLater = moment.branch === what.branch && moment.now > what.now
  return {
    ...rest,
    ...(outcomes && isLater ? { outcomes: { ...outcomes, state: {} } } : {}),
    branch: moment.branch,
    now: moment.now,
    branches: what.branches.map((branch) =>
      branch.id === moment.branch ? { ...branch, end: Math.max(branch.end, moment.now) as Micros } : branch,
    ),
  }
}

/** Whether a cluster can reach this time before the user is likely to act. */
const isSoon = (now: unknown): boolean => typeof now === "number" && now < minutes(10)

/**
 * Whether a saved cluster has no inputs and is quick to rerun. False for damaged data, which the engine must then
 * validate.
 */
export function isAsItBegan({ version, topology, branches, epochMicros: epoch, now }: Partial<Saved>): boolean {
  if ((version !== 1 && version !== 2) || !isObject(topology) || Number(topology["profile"]) > latestProfile)
    return false
  const deeds = (branches as readonly Partial<SavedBranch>[] | undefined)?.map(({ inputs }) => inputs?.length)
  return deeds?.length === 1 && deeds[0] === 0 && epoch === epochMicros && isSoon(now)
}

import { isObject } from "../../base/json.ts"
import { minutes, type Micros } from "../../base/time.ts"
import { epochMicros, latestProfile, type Saved, type SavedBranch } from "../../protocol/time.ts"
import { storage } from "../state/storage.ts"
import { isListable, Shelf, type Kept } from "./shelf.ts"
import { hold, newId, remembersId } from "./tab.ts"

/** Where a tab was when it went: written at once, for no worker answers any more. */
export interface Left {
  readonly branch: number
  readonly now: Micros
  readonly playing: boolean
}

export const shelf = new Shelf()

/** What this tab goes on with: what it had before it was loaded again, or what was left last and nobody has open. */
export async function claim(): Promise<Kept | undefined> {
  const mine = remembersId()
  const had = mine === undefined ? undefined : await shelf.find(mine)
  if (had && (await hold(had.id, true))) return had
  // A tab that was duplicated goes on with a copy.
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

/** What was kept, at the moment at which it was left: time may have gone by since it was kept. */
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

/** So far a cluster runs in less time than anybody needs to do something meanwhile. */
const isSoon = (now: unknown): boolean => typeof now === "number" && now < minutes(10)

/** Whether nobody has done anything to a cluster that was kept, and it is soon there again. It may be damaged: then it is for who reads strictly. */
export function isAsItBegan({ version, topology, branches, epochMicros: epoch, now }: Partial<Saved>): boolean {
  if ((version !== 1 && version !== 2) || !isObject(topology) || Number(topology["profile"]) > latestProfile)
    return false
  const deeds = (branches as readonly Partial<SavedBranch>[] | undefined)?.map(({ inputs }) => inputs?.length)
  return deeds?.length === 1 && deeds[0] === 0 && epoch === epochMicros && isSoon(now)
}

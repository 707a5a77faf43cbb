import { delMany, entries, get, keys, set, type UseStore } from "../../platform/key-value.ts"
import { isObject, type Json } from "../../../core/base/json.ts"
import type { Saved } from "../../../worker/protocol/time.ts"
import { removeSnapshot, withRoomFromSnapshots } from "./snapshot-store.ts"
import { isQuotaError, scope } from "../../platform/storage.ts"
import { databaseIn } from "../../platform/database.ts"

/** A cluster saved in the browser. */
export interface SavedCluster {
  readonly id: string
  readonly saved: Saved
  /** When it was last saved, in milliseconds since 1970. */
  readonly keptAt: number
  /** The activity whose text the editor shows with it. Without one, that is the sandbox. */
  readonly activity?: string | undefined
}

export const clusterDatabase: UseStore = databaseIn(scope, "orrery", "clusters")

export const sandboxActivity = "sandbox"

export const activityIn = (cluster: Pick<SavedCluster, "activity"> | undefined): string =>
  typeof cluster?.activity === "string" ? cluster.activity : sandboxActivity

/**
 * Stored data that is only offered for download. An "original" is a cluster as it was before another version of the
 * engine saved over it, and an "unreadable" entry is not a cluster at all.
 */
export interface Backup {
  readonly key: string
  readonly kind: "original" | "unreadable"
  readonly content: Json
}

/** The "original" backups of one cluster, with their keys. */
export type Originals = readonly (readonly [key: string, value: unknown])[]

/**
 * The clusters saved in IndexedDB, or in memory where that fails. A cluster leaves the list only through `remove`, even
 * if it cannot be opened: another release or another try may succeed, and it still belongs in hand-ins and backups.
 */
export class ClusterStore {
  /** Saves that have not reached IndexedDB. Written ones are not cached, because another tab may continue them. */
  readonly #memory = new Map<string, SavedCluster>()
  /** The IDs of the clusters that `backUpOriginal` has already checked during this page load. */
  readonly #backedUp = new Set<string>()
  /** The IDs of the clusters whose last write failed. */
  readonly #failed = new Set<string>()
  /** Whether IndexedDB has worked so far. */
  isPersistent = true
  /** Whether the last write exceeded the storage quota. */
  isFull = false

  /** Returns whether the cluster's latest save is now in IndexedDB. */
  async put(cluster: SavedCluster): Promise<boolean> {
    this.#memory.set(cluster.id, cluster)
    const isWritten = await this.#try(async (store) => {
      if (!this.#backedUp.has(cluster.id)) await backUpOriginal(cluster, store)
      this.#backedUp.add(cluster.id)
      const latest = this.#memory.get(cluster.id)
      if (!latest) return true
      await set(cluster.id, latest, store)
      if (this.#memory.get(cluster.id) === latest) this.#memory.delete(cluster.id)
      this.isFull = false
      return true
    })
    if (isWritten) this.#failed.delete(cluster.id)
    else this.#failed.add(cluster.id)
    return !this.#memory.has(cluster.id)
  }

  /** The saves that are still being written or could not be written. */
  unwritten(): readonly SavedCluster[] {
    return [...this.#memory.values()]
  }

  /** The saves that could not be written. */
  failed(): readonly SavedCluster[] {
    return this.unwritten().filter(({ id }) => this.#failed.has(id))
  }

  /** A cluster's latest save. Another tab may have stored a later one than this tab has in memory. */
  async find(id: string): Promise<SavedCluster | undefined> {
    const unwritten = this.#memory.get(id)
    const stored = asSavedCluster(await this.#try((store) => get(id, store)))
    return unwritten && (!stored || unwritten.keptAt >= stored.keptAt) ? unwritten : stored
  }

  /** All clusters, the most recently saved first. */
  async all(): Promise<readonly SavedCluster[]> {
    const unwritten = this.unwritten()
    const stored = (await this.#entries()).flatMap(([, value]) => asSavedCluster(value) ?? [])
    const oldestFirst = [...stored, ...unwritten, ...this.unwritten()].toSorted((a, b) => a.keptAt - b.keptAt)
    const all = new Map(oldestFirst.map((cluster) => [cluster.id, cluster]))
    return [...all.values()].toSorted((a, b) => b.keptAt - a.keptAt)
  }

  /** Everything in the database that `all` leaves out. */
  async backups(): Promise<readonly Backup[]> {
    return (await this.#entries()).flatMap(([key, value]): Backup[] => {
      if (asSavedCluster(value)) return []
      const { original, damaged } = isObject(value) ? value : {}
      const content = (asSavedCluster(original ?? damaged ?? value)?.saved ?? value) as Json
      return [{ key, kind: original ? "original" : "unreadable", content }]
    })
  }

  async originals(id: string): Promise<Originals> {
    const found = await this.#try(async (store) =>
      Promise.all((await originalKeys(id, store)).map(async (key) => [key, await get<unknown>(key, store)] as const)),
    )
    return found ?? []
  }

  async putOriginals(originals: Originals): Promise<void> {
    for (const [key, value] of originals) await this.#try((store) => set(key, value, store))
  }

  /** Deletes a cluster and its "original" backups, at the user's request. */
  async remove(id: string): Promise<void> {
    this.#memory.delete(id)
    await this.#try(async (store) => delMany([id, ...(await originalKeys(id, store))], store))
    await removeSnapshot(id)
  }

  async #entries(): Promise<readonly (readonly [string, unknown])[]> {
    return (await this.#try((store) => entries<string, unknown>(store))) ?? []
  }

  async #try<T>(action: (store: UseStore) => Promise<T>): Promise<T | undefined> {
    try {
      return await withRoomFromSnapshots(() => action(clusterDatabase))
    } catch (error) {
      if (isQuotaError(error)) this.isFull = true
      else this.isPersistent = false
      return undefined
    }
  }
}

const originalKeys = async (id: string, store: UseStore): Promise<readonly string[]> =>
  (await keys<string>(store)).filter((key) => key.startsWith(`original/${id}/`))

/** Backs up a stored cluster before a different engine version or save format overwrites it for the first time. */
async function backUpOriginal({ id, saved }: SavedCluster, store: UseStore): Promise<void> {
  const original: unknown = await get(id, store)
  const before = asSavedCluster(original)?.saved
  if (original === undefined || (before?.engine === saved.engine && before.version === saved.version)) return
  const key = `original/${id}/${before?.engine}`
  if ((await get(key, store)) === undefined) await set(key, { original }, store)
}

/** Whether a stored session has the fields that the page reads before the engine has validated it. */
export function hasBasicFields(saved: unknown): boolean {
  const { branches, now, epochMicros } = isObject(saved) ? saved : {}
  const listsInputs = (branch: unknown): boolean => isObject(branch) && Array.isArray(branch["inputs"])
  return (
    Number.isSafeInteger(now) &&
    Number.isSafeInteger(epochMicros) &&
    Array.isArray(branches) &&
    branches.every(listsInputs)
  )
}

export const hasInputs = (saved: Saved): boolean =>
  hasBasicFields(saved) && saved.branches.some(({ inputs }) => inputs.length > 0)

/** A stored or imported value as a cluster entry, if it is one. */
export function asSavedCluster(value: unknown): SavedCluster | undefined {
  const { id, saved, keptAt } = (value ?? {}) as Partial<Record<keyof SavedCluster, unknown>>
  return typeof id === "string" && typeof keptAt === "number" && typeof saved === "object" && saved !== null
    ? (value as SavedCluster)
    : undefined
}

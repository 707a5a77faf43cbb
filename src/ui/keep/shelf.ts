import { createStore, del, delMany, entries, get, keys, set, type UseStore } from "idb-keyval"
import { isObject, type Json } from "../../base/json.ts"
import type { Saved } from "../../protocol/time.ts"

/** A cluster saved in the browser. */
export interface Kept {
  readonly id: string
  readonly saved: Saved
  /** When it was last saved, in milliseconds since 1970. */
  readonly keptAt: number
}

/** Stored data that is only offered for download: a cluster before its migration, or one that cannot be opened. */
export interface Backup {
  readonly key: string
  readonly kind: "original" | "unreadable"
  readonly content: Json
}

/**
 * The clusters saved in IndexedDB, or in memory where that fails. Only `remove` deletes anything. Entries may be
 * damaged or from another release: the engine validates them when they are opened.
 */
export class Shelf {
  readonly #memory = new Map<string, Kept>()
  /** Clusters whose stored entry needs no further backup. */
  readonly #backedUp = new Set<string>()
  #store: UseStore | undefined
  /** Whether IndexedDB has worked so far. */
  lasting = true
  /** Whether the last write exceeded the storage quota. */
  isFull = false

  async put(kept: Kept): Promise<void> {
    this.#memory.set(kept.id, kept)
    await this.#try(async (store) => {
      if (!this.#backedUp.has(kept.id)) await backUpOriginal(kept, store)
      this.#backedUp.add(kept.id)
      await set(kept.id, this.#memory.get(kept.id) ?? kept, store)
      this.isFull = false
    })
  }

  async find(id: string): Promise<Kept | undefined> {
    const found: unknown = await this.#try((store) => get(id, store))
    return this.#memory.get(id) ?? keptOf(found)
  }

  /** All clusters, the most recently saved first. */
  async all(): Promise<readonly Kept[]> {
    const stored = (await this.#entries()).flatMap(([, value]) => keptOf(value) ?? [])
    const all = new Map([...stored, ...this.#memory.values()].map((kept) => [kept.id, kept]))
    return [...all.values()].filter(({ saved }) => isListable(saved)).toSorted((a, b) => b.keptAt - a.keptAt)
  }

  /** Everything in the database that `all` leaves out. */
  async backups(): Promise<readonly Backup[]> {
    return (await this.#entries()).flatMap(([key, value]): Backup[] => {
      if (isListable(keptOf(value)?.saved)) return []
      const { original, damaged } = isObject(value) ? value : {}
      const content = (keptOf(original ?? damaged ?? value)?.saved ?? value) as Json
      return [{ key, kind: original ? "original" : "unreadable", content }]
    })
  }

  /** Deletes a cluster and its originals, at the user's request. */
  async remove(id: string): Promise<void> {
    this.#memory.delete(id)
    await this.#try(async (store) => {
      const originals = (await keys<string>(store)).filter((key) => key.startsWith(`original/${id}/`))
      await delMany([id, ...originals], store)
    })
  }

  /** Turns a cluster that cannot be opened into a backup. It stays in place if the backup cannot be written. */
  async putAside(kept: Kept): Promise<void> {
    this.#memory.delete(kept.id)
    await this.#try(async (store) => {
      await set(`damaged/${kept.id}`, { damaged: kept }, store)
      await del(kept.id, store)
    })
  }

  async #entries(): Promise<readonly (readonly [string, unknown])[]> {
    return (await this.#try((store) => entries<string, unknown>(store))) ?? []
  }

  async #try<T>(action: (store: UseStore) => Promise<T>): Promise<T | undefined> {
    try {
      this.#store ??= createStore("orrery", "clusters")
      return await action(this.#store)
    } catch (error) {
      if (error instanceof DOMException && error.name === "QuotaExceededError") this.isFull = true
      else this.lasting = false
      return undefined
    }
  }
}

/** Copies an entry before another engine overwrites it for the first time. */
async function backUpOriginal({ id, saved }: Kept, store: UseStore): Promise<void> {
  const original: unknown = await get(id, store)
  const before = keptOf(original)?.saved
  if (original === undefined || (before?.engine === saved.engine && before.version === saved.version)) return
  const key = `original/${id}/${before?.engine}`
  if ((await get(key, store)) === undefined) await set(key, { original }, store)
}

/** Whether a stored session has the fields that the page reads before the engine has validated it. */
export function isListable(saved: unknown): boolean {
  const { branches, now, epochMicros } = isObject(saved) ? saved : {}
  const hasInputs = (branch: unknown): boolean => isObject(branch) && Array.isArray(branch["inputs"])
  return (
    Number.isSafeInteger(now) &&
    Number.isSafeInteger(epochMicros) &&
    Array.isArray(branches) &&
    branches.every(hasInputs)
  )
}

/** A stored or imported value as a cluster entry, if it is one. */
export function keptOf(value: unknown): Kept | undefined {
  const { id, saved, keptAt } = (value ?? {}) as Partial<Record<keyof Kept, unknown>>
  return typeof id === "string" && typeof keptAt === "number" && typeof saved === "object" && saved !== null
    ? (value as Kept)
    : undefined
}

import { createStore, entries, keys, setMany, type UseStore } from "./key-value.ts"
import { inheritsKey, scope, storage } from "./storage.ts"

/** A course's own copy of an IndexedDB database. */
export const databaseIn = (courseScope: string, name: string, store: string): UseStore =>
  createStore(courseScope === "" ? name : `${name}/${courseScope}`, store)

/** The open course's database. Its first use waits for the entries that it inherits from a release up to 0.2.0. */
export function openDatabase(name: string, store: "clusters" | "imports"): UseStore {
  const own = databaseIn(scope, name, store)
  if (storage.getItem(inheritsKey(store)) === null) return own
  async function inherit(): Promise<void> {
    const shared = await entries(databaseIn("", name, store))
    const present = new Set(await keys(own))
    await setMany(
      shared.filter(([key]) => !present.has(key)),
      own,
    )
    storage.removeItem(inheritsKey(store))
  }
  // After a failure, the next page tries again.
  const inherited = inherit().catch(() => {})
  return (mode, use) => inherited.then(() => own(mode, use))
}

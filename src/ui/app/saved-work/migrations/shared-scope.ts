// Copies the storage that all courses once shared into this course's scope. The keys `uninherited` and `inherits/…` say
// what is left to copy, to every release since 0.3.0.
import { databaseIn } from "../../../platform/database.ts"
import { entries, keys, setMany } from "../../../platform/key-value.ts"
import { builtinOnlyKey, hostStorage, scope, siteScope, storage, unscopedKeys } from "../../../platform/storage.ts"

/** The name of each object store's database. */
const databases = { clusters: "orrery", imports: "orrery-imports" }

export async function inheritSharedScope(): Promise<void> {
  if (scope === "" || scope !== siteScope) return
  const shared = unscopedKeys()
  const hasOwnWork = storage.getItem("uninherited") !== null || storage.keys("progress").length > 0
  if (!hasOwnWork && shared.length > 0 && !shared.includes(builtinOnlyKey)) markForCopying(shared)
  copyKeys(shared)
  for (const [store, name] of Object.entries(databases)) await copyDatabase(name, store)
}

function markForCopying(shared: readonly string[]): void {
  const isMarked = Object.keys(databases).every((store) => storage.setItem(`inherits/${store}`, "yes"))
  if (isMarked) storage.setItem("uninherited", JSON.stringify(shared))
}

function copyKeys(shared: readonly string[]): void {
  const marked = storage.getJson("uninherited")
  if (!Array.isArray(marked) || marked.length === 0) return
  const lacking = shared.filter((key) => marked.includes(key) && storage.getItem(key) === null)
  // If storage runs out, editor texts are left for the next visit before progress is.
  const ordered = new Set([...lacking.filter((key) => /^(progress|student)/.test(key)), ...lacking])
  const left = [...ordered].filter((key) => !storage.setItem(key, hostStorage.getItem(key) ?? ""))
  storage.setItem("uninherited", JSON.stringify(left))
}

async function copyDatabase(name: string, store: string): Promise<void> {
  if (storage.getItem(`inherits/${store}`) === null) return
  const own = databaseIn(scope, name, store)
  const shared = await entries(databaseIn("", name, store))
  const present = new Set(await keys(own))
  const lacking = shared.filter(([key]) => !present.has(key))
  await setMany(lacking, own)
  storage.removeItem(`inherits/${store}`)
}

import { createHash } from "node:crypto"
import { mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import type { Json } from "../../core/base/json.ts"
import { homeDirectory } from "./home.ts"

type Variables = Readonly<Record<string, string | undefined>>

/** Orrery's cache folder, which is a subfolder of the real kubectl's cache directory. */
const folderOf = (variables: Variables): string =>
  join(variables["KUBECACHEDIR"] ?? join(homeDirectory(variables), ".kube", "cache"), "orrery")
const pathOf = (variables: Variables, key: string): string =>
  join(folderOf(variables), `${createHash("sha256").update(key).digest("hex")}.json`)

/** The value that an earlier command cached under the key, or null. */
export function readCache(variables: Variables, key: string): Json {
  try {
    return JSON.parse(readFileSync(pathOf(variables, key), "utf8")) as Json
  } catch {
    return null
  }
}

/** Caches a value for later commands, on a best-effort basis. */
export function writeCache(variables: Variables, key: string, value: Json): null {
  try {
    mkdirSync(folderOf(variables), { recursive: true })
    const draft = `${pathOf(variables, key)}.${process.pid}`
    writeFileSync(draft, JSON.stringify(value))
    renameSync(draft, pathOf(variables, key))
  } catch {
    // Commands also work without the cache.
  }
  return null
}

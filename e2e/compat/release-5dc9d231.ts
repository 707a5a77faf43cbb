import { readFileSync } from "node:fs"
import { fileURLToPath } from "node:url"

/** The path of a file that the release 5dc9d231 wrote. Its README lists what each must show. Never regenerate one. */
export const fixturePath = (name: string): string => fileURLToPath(new URL(`5dc9d231/${name}`, import.meta.url))

/** The text of such a file. */
export const fixture = (name: string): string => readFileSync(fixturePath(name), "utf8")

interface Database {
  readonly name: string
  readonly version: number
  readonly store: string
  readonly entries: readonly (readonly [key: string, value: { readonly saved?: unknown }])[]
}

/** What that release left in a browser. */
export const browserStorage = JSON.parse(fixture("browser-storage.json")) as {
  readonly localStorage: Readonly<Record<string, string>>
  readonly sessionStorage: Readonly<Record<string, string>>
  readonly indexedDB: readonly Database[]
}

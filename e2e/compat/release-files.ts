import { readFileSync } from "node:fs"
import { fileURLToPath } from "node:url"

interface Database {
  readonly name: string
  readonly version: number
  readonly store: string
  readonly entries: readonly (readonly [key: string, value: { readonly saved?: unknown }])[]
}

export interface BrowserStorage {
  readonly localStorage: Readonly<Record<string, string>>
  readonly sessionStorage: Readonly<Record<string, string>>
  readonly indexedDB: readonly Database[]
}

interface ReleaseFiles {
  readonly fixturePath: (name: string) => string
  readonly fixture: (name: string) => string
  /** What the release left in a browser. */
  readonly browserStorage: BrowserStorage
}

/** The files that a release wrote. Their README lists what each must show. Never regenerate one. */
export function filesOfRelease(commit: string): ReleaseFiles {
  const fixturePath = (name: string): string => fileURLToPath(new URL(`${commit}/${name}`, import.meta.url))
  const fixture = (name: string): string => readFileSync(fixturePath(name), "utf8")
  return { fixturePath, fixture, browserStorage: JSON.parse(fixture("browser-storage.json")) as BrowserStorage }
}

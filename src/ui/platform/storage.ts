import { isEmbedded } from "./is-embedded.ts"
import { findScope, siteCourse } from "./course-scope.ts"

/** Whether a write failed because the browser's storage is full. */
export const isQuotaError = (error: unknown): boolean =>
  error instanceof DOMException && error.name === "QuotaExceededError"

/**
 * Web storage, with an in-memory fallback for frames and modes in which it throws. An embed always uses memory, so
 * that it starts as its author configured it and stores nothing.
 */
class WebStorage {
  readonly #memory = new Map<string, string>()
  readonly #area: () => Storage
  readonly #prefix: string

  constructor(area: () => Storage, scope = "") {
    this.#prefix = scope === "" ? "orrery." : `orrery.course/${scope}/`
    this.#area = area
  }

  getItem(key: string): string | null {
    return this.#memory.get(key) ?? this.#try((area) => area.getItem(this.#prefix + key)) ?? null
  }

  /** Returns false if the value will not outlast the page. If storage is full, the key keeps its earlier value. */
  setItem(key: string, value: string): boolean {
    try {
      if (!isEmbedded) {
        this.#area().setItem(this.#prefix + key, value)
        this.#memory.delete(key)
        return true
      }
    } catch (error) {
      if (isQuotaError(error)) return false
    }
    this.#memory.set(key, value)
    return false
  }

  /** Like `setItem`, but this page reads the new value even if storage is full. */
  setItemOrRemember(key: string, value: string): void {
    if (!this.setItem(key, value)) this.#memory.set(key, value)
  }

  /** The parsed value of a key; undefined if it is missing or not JSON. */
  getJson(key: string): unknown {
    try {
      return JSON.parse(this.getItem(key) ?? "")
    } catch {
      return undefined
    }
  }

  removeItem(key: string): void {
    this.#memory.delete(key)
    this.#try((area) => area.removeItem(this.#prefix + key))
  }

  /** The stored keys that start with this text. */
  keys(start: string): readonly string[] {
    const all = this.#try((area) => Object.keys(area)) ?? []
    const stored = all.filter((key) => key.startsWith(this.#prefix)).map((key) => key.slice(this.#prefix.length))
    return [...new Set([...stored, ...this.#memory.keys()])].filter((key) => key.startsWith(start))
  }

  /** Calls the listener when another tab changes that key. */
  onOtherTab(key: string, listener: () => void): void {
    if (isEmbedded || typeof addEventListener === "undefined") return
    addEventListener("storage", (event) => {
      if (event.key !== this.#prefix + key) return
      if (event.newValue) this.#memory.delete(key)
      listener()
    })
  }

  #try<T>(action: (area: Storage) => T): T | undefined {
    try {
      return isEmbedded ? undefined : action(this.#area())
    } catch {
      return undefined
    }
  }
}

/** The part of localStorage that all courses on this host share. The built-in course keeps its work there too. */
export const hostStorage = new WebStorage(() => localStorage)

/** Whether an earlier visit has stored anything that a migration might have to change. */
export const hasStoredData: boolean = hostStorage.keys("").length > 0

/** Says that the work outside the courses' scopes is only that of the built-in course. */
export const builtinOnlyKey = "builtin-only"

const hostKeyPattern = /^(settings$|builder\.|courses$|course\/|scorm\/|extra-time\/|imported-courses)/

/** The keys of the work outside the courses' scopes. */
export const unscopedKeys = (): readonly string[] => hostStorage.keys("").filter((key) => !hostKeyPattern.test(key))

function enterSite(): string {
  const course = siteCourse()
  if (!course) {
    if (unscopedKeys().length === 0) hostStorage.setItem(builtinOnlyKey, "yes")
    return ""
  }
  const found = findScope(course, hostStorage.getJson("courses"))
  hostStorage.setItem("courses", JSON.stringify(found.known))
  return found.scope
}

/** The scope of the site's own course; "" for the built-in one. */
export const siteScope: string = isEmbedded ? "" : enterSite()

const openScopeKey = `imported-courses.open/${siteScope}`
const hostTabStorage = new WebStorage(() => sessionStorage)

/** The scope of this page: the site's, unless the student has switched to an imported course. */
export const scope: string = hostTabStorage.getItem(openScopeKey) ?? hostStorage.getItem(openScopeKey) ?? siteScope
// A reload stays in this course, whatever other tabs have opened since.
hostTabStorage.setItem(openScopeKey, scope)

/** Chooses the scope of the next page. */
export function setNextScope(next: string): void {
  for (const each of [hostTabStorage, hostStorage]) each.setItem(openScopeKey, next)
}

/** The course's localStorage, which all tabs share. */
export const storage = new WebStorage(() => localStorage, scope)

/** The course's sessionStorage, which belongs to this tab, survives a reload and has a quota of its own. */
export const tabStorage = new WebStorage(() => sessionStorage, scope)

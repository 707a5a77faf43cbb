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
    return this.#try((area) => area.getItem(this.#prefix + key)) ?? this.#memory.get(key) ?? null
  }

  /** Returns false if the value will not outlast the page. If storage is full, the key keeps its earlier value. */
  setItem(key: string, value: string): boolean {
    try {
      if (!isEmbedded) {
        this.#area().setItem(this.#prefix + key, value)
        return true
      }
    } catch (error) {
      if (isQuotaError(error)) return false
    }
    this.#memory.set(key, value)
    return false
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
    addEventListener("storage", (event) => event.key === this.#prefix + key && listener())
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

/** Set while a database has yet to inherit its entries. */
export const inheritsKey = (database: "clusters" | "imports"): string => `inherits/${database}`

/** Lists the shared keys that a course has yet to copy. */
const uninheritedKey = "uninherited"
const builtinOnlyKey = "builtin-only"
const isOfHost = (key: string): boolean =>
  /^(settings$|builder\.|courses$|course\/|scorm\/|extra-time\/|imported-courses)/.test(key)

/** Up to 0.2.0 all courses shared one scope. Nothing says whose work is in it, so each course starts with a copy. */
function inheritSharedWork(own: WebStorage): void {
  const shared = hostStorage.keys("").filter((key) => !isOfHost(key))
  const hasOwnWork = own.getItem(uninheritedKey) !== null || own.keys("progress").length > 0
  if (!hasOwnWork && shared.length > 0 && !shared.includes(builtinOnlyKey)) {
    const isBegun = [inheritsKey("clusters"), inheritsKey("imports")].every((key) => own.setItem(key, "yes"))
    if (isBegun) own.setItem(uninheritedKey, JSON.stringify(shared))
  }
  const listed = own.getJson(uninheritedKey)
  if (!Array.isArray(listed) || listed.length === 0) return
  // If storage runs out, editor texts are left for the next visit before progress is.
  const isVital = (key: string): boolean => /^(progress|student)/.test(key)
  const keys = shared.filter((key) => listed.includes(key) && own.getItem(key) === null)
  const left: string[] = []
  for (const key of keys.toSorted((a, b) => Number(isVital(b)) - Number(isVital(a))))
    if (!own.setItem(key, hostStorage.getItem(key) ?? "")) left.push(key)
  own.setItem(uninheritedKey, JSON.stringify(left))
}

function enterSite(): string {
  const course = siteCourse()
  if (!course) {
    if (hostStorage.keys("").every(isOfHost)) hostStorage.setItem(builtinOnlyKey, "yes")
    return ""
  }
  const found = findScope(course, hostStorage.getJson("courses"))
  hostStorage.setItem("courses", JSON.stringify(found.known))
  inheritSharedWork(new WebStorage(() => localStorage, found.scope))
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

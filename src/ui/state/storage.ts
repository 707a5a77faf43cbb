import { isEmbedded } from "./is-embedded.ts"

const prefix = "orrery."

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

  constructor(area: () => Storage) {
    this.#area = area
  }

  getItem(key: string): string | null {
    return this.#try((area) => area.getItem(prefix + key)) ?? this.#memory.get(key) ?? null
  }

  /** Returns false if the value will not outlast the page. If storage is full, the key keeps its earlier value. */
  setItem(key: string, value: string): boolean {
    try {
      if (!isEmbedded) {
        this.#area().setItem(prefix + key, value)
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
    this.#try((area) => area.removeItem(prefix + key))
  }

  /** The stored keys that start with this text. */
  keys(start: string): readonly string[] {
    const all = this.#try((area) => Object.keys(area)) ?? []
    const stored = all.filter((key) => key.startsWith(prefix)).map((key) => key.slice(prefix.length))
    return [...new Set([...stored, ...this.#memory.keys()])].filter((key) => key.startsWith(start))
  }

  /** Calls the listener when another tab changes that key. */
  onOtherTab(key: string, listener: () => void): void {
    if (isEmbedded || typeof addEventListener === "undefined") return
    addEventListener("storage", (event) => event.key === prefix + key && listener())
  }

  #try<T>(action: (area: Storage) => T): T | undefined {
    try {
      return isEmbedded ? undefined : action(this.#area())
    } catch {
      return undefined
    }
  }
}

/** localStorage, which all tabs share. */
export const storage = new WebStorage(() => localStorage)

/** sessionStorage, which belongs to this tab, survives a reload and has a quota of its own. */
export const tabStorage = new WebStorage(() => sessionStorage)

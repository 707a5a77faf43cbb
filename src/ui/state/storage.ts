import { isEmbedded } from "./is-embedded.ts"

const prefix = "orrery."
const memory = new Map<string, string>()

/**
 * localStorage, with an in-memory fallback for frames and modes in which it throws. An embed always uses memory, so
 * that it starts as its author configured it and stores nothing.
 */
export const storage = {
  getItem(key: string): string | null {
    if (isEmbedded) return memory.get(key) ?? null
    try {
      return localStorage.getItem(prefix + key) ?? memory.get(key) ?? null
    } catch {
      return memory.get(key) ?? null
    }
  },
  /** Returns false if the value is held only in memory. */
  setItem(key: string, value: string): boolean {
    memory.set(key, value)
    if (isEmbedded) return false
    try {
      localStorage.setItem(prefix + key, value)
      return true
    } catch {
      return false
    }
  },
  /** Calls the listener when another tab changes that key. */
  onOtherTab(key: string, listener: () => void): void {
    if (isEmbedded || typeof addEventListener === "undefined") return
    addEventListener("storage", (event) => event.key === prefix + key && listener())
  },
}

import { storage } from "../../platform/storage.ts"
import { lineMax } from "./line-editor.ts"

const linesMax = 500
const charactersMax = 200_000

/**
 * Appends a line to the command history as a shell does. It skips a blank line, a repeat of the last line and a line
 * that starts with a space. The oldest lines are dropped to stay within the size limits.
 */
export function appendLine(lines: readonly string[], line: string): readonly string[] {
  if (line.trim() === "" || line.startsWith(" ") || line === lines.at(-1)) return lines
  let characters = 0
  const kept = [...lines, line].slice(-linesMax)
  const from = kept.findLastIndex(({ length }) => (characters += length) > charactersMax)
  return kept.slice(from + 1)
}

/** Parses a stored history, ignoring invalid entries. */
export function parseHistory(stored: string | null): readonly string[] {
  try {
    const lines: unknown = JSON.parse(stored ?? "[]")
    return Array.isArray(lines)
      ? lines.filter((line): line is string => typeof line === "string" && line.length <= lineMax).slice(-linesMax)
      : []
  } catch {
    return []
  }
}

/**
 * The command history of the shells in one place: the user's simulated laptop, or the nodes. It persists across page
 * loads.
 */
export class History {
  readonly #key: string
  #lines: readonly string[]

  constructor(place: string) {
    this.#key = `terminal-history.${place}`
    this.#lines = parseHistory(storage.getItem(this.#key))
  }

  get lines(): readonly string[] {
    return this.#lines
  }

  add(line: string): void {
    const lines = appendLine(this.#lines, line)
    if (lines === this.#lines) return
    this.#lines = lines
    // Append to what is stored, which includes the lines of other tabs.
    storage.setItem(this.#key, JSON.stringify(appendLine(parseHistory(storage.getItem(this.#key)), line)))
  }

  /** Puts the lines of a backup before the present ones, except for those that are already known. */
  addOlder(older: readonly string[]): void {
    const own = parseHistory(storage.getItem(this.#key))
    this.#lines = [...older.filter((line) => !own.includes(line)), ...own].reduce(appendLine, [])
    storage.setItem(this.#key, JSON.stringify(this.#lines))
  }
}

const histories = new Map<string, History>()

/** All shells of the laptop share one history, and those of nodes another. */
export function historyOf(place: "laptop" | "node"): History {
  const history = histories.get(place) ?? new History(place)
  histories.set(place, history)
  return history
}

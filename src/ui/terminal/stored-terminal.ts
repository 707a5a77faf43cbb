// Keeps the terminal's shells and scrollback across a reload. The engine replays the commands, but not to the screen.
import { isObject } from "../../core/base/json.ts"
import { tabStorage } from "../state/storage.ts"
import type { Scrollback } from "./session.ts"
import type { Entry } from "./transcript.ts"

/** A shell's tab and contents. */
export interface StoredShell extends Scrollback {
  readonly host?: string | undefined
  readonly number: number
  readonly isShown: boolean
}

const key = "terminal"
/** The most characters of scrollback stored per shell, so that all shells fit in sessionStorage. */
const charactersMax = 100_000
const entriesMax = 2_000

export function storeTerminal(cluster: string, shells: readonly StoredShell[]): void {
  const trimmed = shells.map((shell) => ({ ...shell, entries: newestEntries(shell.entries) }))
  if (!tabStorage.setItem(key, JSON.stringify({ cluster, shells: trimmed }))) tabStorage.removeItem(key)
}

/** The shells that this tab had in a cluster before it was reloaded. */
export function readTerminal(cluster: string): readonly StoredShell[] {
  const stored = tabStorage.getJson(key)
  const shells: unknown = isObject(stored) && stored["cluster"] === cluster ? stored["shells"] : []
  return Array.isArray(shells) ? shells.filter(isShell) : []
}

/** The entries within the limits. The last change of directory before them is kept too, for the prompt. */
function newestEntries(entries: readonly Entry[]): readonly Entry[] {
  let characters = 0
  const tooOld = entries.findLastIndex(({ text }) => (characters += text.length) > charactersMax)
  const from = Math.max(tooOld + 1, entries.length - entriesMax)
  const moved = entries.slice(0, from).findLast(({ directory }) => directory !== undefined)
  return [...(moved ? [moved] : []), ...entries.slice(from)]
}

const isShell = (value: unknown): value is StoredShell =>
  isObject(value) &&
  typeof value["line"] === "string" &&
  typeof value["number"] === "number" &&
  Array.isArray(value["entries"]) &&
  value["entries"].every((entry) => isObject(entry) && typeof entry["text"] === "string")

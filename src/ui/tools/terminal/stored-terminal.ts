// Keeps each cluster's shells and scrollback in this browser tab. The engine replays the commands, but not to the screen.
import { isObject, type JsonObject } from "../../../core/base/json.ts"
import { tabStorage } from "../../platform/storage.ts"
import type { Scrollback } from "./session.ts"
import type { Entry } from "./transcript.ts"

/** A shell's tab and contents. */
export interface StoredShell extends Scrollback {
  readonly host?: string | undefined
  readonly number: number
  readonly isShown: boolean
}

const key = "terminals"
const clustersMax = 10
/** The most characters for all clusters together. The editor needs room in sessionStorage too. */
const storedMax = 2_000_000
/** The most characters of scrollback stored per shell, so that all shells fit in sessionStorage. */
const charactersMax = 100_000
const entriesMax = 2_000

export function storeTerminal(cluster: string, shells: readonly StoredShell[]): void {
  const trimmed = shells.map((shell) => ({ ...shell, entries: newestEntries(shell.entries) }))
  const terminals = [{ cluster, shells: trimmed }, ...storedTerminals().filter((each) => each["cluster"] !== cluster)]
  for (let count = Math.min(terminals.length, clustersMax); count > 0; count--) {
    const text = JSON.stringify(terminals.slice(0, count))
    if ((count === 1 || text.length <= storedMax) && tabStorage.setItem(key, text)) return
  }
  tabStorage.removeItem(key)
}

/** The most recently used first. */
const storedTerminals = (): readonly JsonObject[] => [tabStorage.getJson(key)].flat().filter(isObject)

/** The shells that this tab last had in a cluster. */
export function readTerminal(cluster: string): readonly StoredShell[] {
  const shells: unknown = storedTerminals().find((each) => each["cluster"] === cluster)?.["shells"]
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

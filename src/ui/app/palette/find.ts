import type { Action } from "../../widgets/action.ts"

/**
 * An entry in the command palette: an action, with the name of its target (`of`) and its keyboard shortcut (`press`).
 */
export interface Entry extends Action {
  readonly of?: string
  readonly press?: string | undefined
}

/** A target of actions. Its actions are built on demand, during a search. */
export interface Target {
  readonly name: string
  /** Other names that match it, such as those of its processes. */
  readonly aliases: readonly string[]
  readonly actions: () => readonly Action[]
}

const shownMax = 60
/**
 * If there are more targets than this, the search covers only those whose name or alias contains a word of the query,
 * and at most this many.
 */
const targetsMax = 500

/**
 * The actions that match every word of a query, up to `shownMax`. Those whose name begins with the first word come
 * first. An empty query returns `entries`, the page's own actions.
 */
export function find(entries: readonly Entry[], targets: readonly Target[], query: string): readonly Entry[] {
  const words = query
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== "")
  if (words.length === 0) return entries
  // Use only the part of a word after its last slash, so that "pod/web" matches the name "web".
  const parts = words.map((word) => word.slice(word.lastIndexOf("/") + 1)).filter((part) => part !== "")
  const named =
    targets.length <= targetsMax
      ? targets
      : targets
          .filter((target) =>
            [target.name, ...target.aliases].some((each) => parts.some((part) => each.includes(part))),
          )
          .slice(0, targetsMax)
  const all = [
    ...entries,
    ...named.flatMap(({ name, actions }) => actions().map((action): Entry => ({ ...action, of: name }))),
  ]
  const rank = ({ name }: Entry): number => {
    const at = name.toLowerCase().indexOf(words[0] ?? "")
    return at === 0 ? 0 : at > 0 ? 1 : 2
  }
  return all
    .filter((entry) => hasAll(entry, words))
    .toSorted((a, b) => rank(a) - rank(b))
    .slice(0, shownMax)
}

function hasAll({ name, of = "", line = "" }: Entry, words: readonly string[]): boolean {
  const text = `${name} ${of} ${line}`.toLowerCase()
  return words.every((word) => text.includes(word))
}

import { commandError } from "../../machine/command-kit/errors.ts"

/** Parsed arguments that set (`key=value`) or remove (`key-`) entries of a map. */
export interface Pairs {
  readonly set: Readonly<Record<string, string>>
  readonly removed: readonly string[]
}

const isPair = (word: string): boolean =>
  word.indexOf("=") > 0 || (word.endsWith("-") && word.length > 1 && !word.includes("="))

/**
 * Parses the arguments `TYPE NAME… KEY=VALUE… KEY-…`. `what`, such as "label", names the entries in error messages.
 * Upstream: cmdutil.GetResourcesAndPairs.
 */
export function readPairs(args: readonly string[], what: string): Pairs & { readonly resources: readonly string[] } {
  const first = args.findIndex(isPair)
  const resources = first < 0 ? args : args.slice(0, first)
  return { resources, ...pairsOf(first < 0 ? [] : args.slice(first), what) }
}

function pairsOf(words: readonly string[], what: string): Pairs {
  const set: Record<string, string> = {}
  const removed: string[] = []
  for (const word of words) {
    if (!isPair(word)) throw commandError(`all resources must be specified before ${what} changes: ${word}`)
    const equals = word.indexOf("=")
    if (equals > 0) set[word.slice(0, equals)] = word.slice(equals + 1)
    else removed.push(word.slice(0, -1))
  }
  const both = removed.filter((key) => Object.hasOwn(set, key))
  if (both.length > 0)
    throw commandError(
      what === "label"
        ? "can not both modify and remove a label in the same command"
        : `can not both modify and remove the following ${what}(s) in the same command: ${both.join(", ")}`,
    )
  return { set, removed }
}

/**
 * Parses `KEY=VALUE…` arguments that have no resources before them. `KEY-` is accepted too if `removes` is set.
 * Upstream: cmdutil.ParsePairs.
 */
export function parsePairs(words: readonly string[], what: string, removes: boolean): Pairs {
  const wrong = words.find((word) => word.indexOf("=") <= 0 && !(removes && word.endsWith("-") && word.length > 1))
  if (wrong !== undefined) throw commandError(`invalid ${what} format: ${wrong}`)
  return pairsOf(words, what)
}

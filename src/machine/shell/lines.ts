import { parse } from "unbash"

/**
 * Whether a command is incomplete: it ends in a backslash, a quote, block or here-document is open, or a pipe has no
 * right side yet.
 */
export function isIncomplete(source: string): boolean {
  if (/(^|[^\\])(\\\\)*\\$/.test(source)) return true
  const script = parse(source)
  const end = source.trimEnd().length
  const opened = (script.errors ?? []).some(
    ({ message, pos }) =>
      message.startsWith("unterminated") ||
      (pos >= end && message.startsWith("expected") && message !== "expected redirect target"),
  )
  return opened || nodesOf(script).some((node) => node["type"] === "HereDoc" && node["closing"] === undefined)
}

/** Splits a text into the commands that a shell would read from it one by one. */
export function commandsIn(text: string, canBegin = (_line: string): boolean => true): readonly string[] {
  const commands: string[] = []
  const lines: string[] = []
  for (const line of text.split(/\r?\n/)) {
    if (lines.length === 0 && (/^\s*(#|$)/.test(line) || !canBegin(line))) continue
    lines.push(line)
    if (!isIncomplete(lines.join("\n"))) commands.push(lines.splice(0).join("\n"))
  }
  return lines.length > 0 ? [...commands, lines.join("\n")] : commands
}

type Node = Readonly<Record<string, unknown>>

/** Properties of syntax tree nodes that the parser computes lazily, so `Object.keys` does not list them. */
const lazy: readonly string[] = [
  "args",
  "redirects",
  "parts",
  "script",
  "value",
  "elements",
  "index",
  "expression",
  "initialize",
  "test",
  "update",
]

function nodesOf(value: unknown): readonly Node[] {
  if (typeof value !== "object" || value === null) return []
  const names = Array.isArray(value) ? Object.keys(value) : new Set([...Object.keys(value), ...lazy])
  const inner = Array.from(names, (name) => (value as Node)[name]).flatMap(nodesOf)
  return Array.isArray(value) ? inner : [value as Node, ...inner]
}

/** The programs that a script calls by a literal name. Its own functions are left out. */
export function programsIn(source: string): readonly string[] {
  const nodes = nodesOf(parse(source))
  const namesOf = (requested: string): readonly string[] =>
    nodes.flatMap(({ type, name }) => (type === requested && name ? [(name as { readonly text: string }).text] : []))
  const functions = new Set(namesOf("Function"))
  return namesOf("Command").filter((text) => /^[a-z][\w-]*$/.test(text) && !functions.has(text))
}

/**
 * Expands the aliases that are used as command names in a line, as a shell does. An alias is not expanded again within
 * its own expansion.
 */
export function expandAliases(source: string, aliases: Readonly<Record<string, string>>): string {
  const places = new Map(
    nodesOf(parse(source)).flatMap(({ type, name }): readonly (readonly [pos: number, text: string])[] => {
      const word = name as { readonly text?: string; readonly pos?: number } | undefined
      return type === "Command" && typeof word?.text === "string" && Object.hasOwn(aliases, word.text)
        ? [[word.pos ?? 0, word.text]]
        : []
    }),
  )
  let line = source
  for (const [pos, text] of [...places].toSorted(([a], [b]) => b - a))
    line = line.slice(0, pos) + expandAlias(text, aliases, []) + line.slice(pos + text.length)
  return line
}

/** Expands an alias, whose first word may itself be an alias. */
function expandAlias(word: string, aliases: Readonly<Record<string, string>>, seen: readonly string[]): string {
  const value = aliases[word] ?? word
  const first = /^\S+/.exec(value)?.[0] ?? ""
  return first !== word && !seen.includes(first) && Object.hasOwn(aliases, first)
    ? expandAlias(first, aliases, [...seen, word]) + value.slice(first.length)
    : value
}

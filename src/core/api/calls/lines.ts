// Brings variables, command lines and files of any format to one shape: lines in which keys precede values.
import type { Origin } from "./contract.ts"
import type { GivenText } from "./given-texts.ts"

export interface Line {
  readonly text: string
  /** The keys that enclose it, outermost first. */
  readonly parents: readonly string[]
  /** A host and a port belong together only within one block, such as a YAML mapping or all the variables. */
  readonly block: string
  readonly origin: Origin
}

export const variablesBlock = "variables"

/** Longer lines are data or minified code. */
const lineLengthMax = 4_000
const linesMax = 5_000

/** Documents, data, keys and dashboards. An address in them is not one that the program calls. */
const notConfiguration = /\.(html?|css|svg|md|txt|csv|sql|pem|crt|key|pub)$|dashboard.*\.json$/i

/** The clients with which scripts wait for a server, rewritten as settings. */
const clients: readonly (readonly [RegExp, string])[] = [
  [/\b(?:nc|ncat|netcat|telnet)(?: +-\w+(?: +\d+)?)* +([a-z][\w.-]*) +(\d+)/g, "tcp://$1:$2"],
  [/\/dev\/tcp\/([a-z][\w.-]*)\/(\d+)/g, " tcp://$1:$2"],
  [/\b(?:nslookup|dig|getent hosts|ping)(?: +[-+][\w=]+(?: +\d+)?)* +([a-z][\w.-]*)(?![\w.$-])/g, "lookup.host=$1"],
  [/\b(curl|wget)((?: +-[\w-]+)*) +([a-z][\w.-]*)(?=[/\s;]|$)/g, "$1$2 http://$3"],
  [/(?<=\s)-h (?=[a-z])/g, "host="],
  [/(?<=\s)-[pP] ?(?=\d+\b)/g, "port="],
  [/(?<=^|\s)(--?[a-z][\w.-]+) +(?=["']?\w)/gi, "$1="],
]

const withClients = (script: string): string => clients.reduce((text, [from, to]) => text.replaceAll(from, to), script)

export function linesOf(texts: readonly GivenText[]): readonly Line[] {
  return texts.flatMap(({ text, origin }, i): readonly Line[] => {
    const { type, name } = origin
    if (type === "command") return commandLines(text, texts[i - 1], origin)
    const value = text.trim()
    if (type === "file" && notConfiguration.test(`${origin.source?.name} ${name}`)) return []
    // A file without spaces or keys is one value, as Secrets usually are.
    const isOneValue = type === "variable" ? !/\n|^[{[]/.test(value) : !/\s|^[{[]|^[\w.]+=/.test(value)
    if (!isOneValue) return fileLines(text, origin)
    return value.length > lineLengthMax
      ? []
      : [{ text: `${name}=${value}`, parents: [], block: variablesBlock, origin }]
  })
}

function commandLines(word: string, previous: GivenText | undefined, origin: Origin): readonly Line[] {
  const flag = previous?.origin.type === "command" && /^--?[\w.-]+$/.test(previous.text) ? previous.text : ""
  const isValue = !word.startsWith("-") && !/\s/.test(word)
  return (isValue ? `${flag} ${word}` : word)
    .split("\n", linesMax)
    .filter((text) => text.length <= lineLengthMax && !/^\s*#/.test(text))
    .map((text) => ({
      text: withClients(` ${text.replaceAll(/\becho\b[^;|&>]*/g, "")}`),
      parents: [],
      block: "command",
      origin,
    }))
}

interface Enclosing {
  readonly indent: number
  readonly key: string
  readonly line: number
}

/** Follows the indentation, which YAML, JSON and most other formats share, and the sections of an INI file. */
function fileLines(text: string, origin: Origin): readonly Line[] {
  const isScript = origin.name.endsWith(".sh")
  const enclosing: Enclosing[] = []
  return expandedJson(text)
    .split(/\r?\n/, linesMax)
    .flatMap((whole, i): Line | [] => {
      const line = whole.length > lineLengthMax ? "" : whole.replace(/(^|\s)(#|\/\/ ).*|^\s*(;|\/\/|\/?\*|<!--).*/, "")
      const [lead = "", dash] = /^\s*(- +)?/.exec(line) ?? []
      if (line.length === lead.length) return []
      const section = /^\[+([\w. -]+)\]+\s*$/.exec(line)?.[1]
      const indent = section === undefined ? lead.length : -1
      const ownIndent = indent - (dash === undefined ? 0 : 1)
      while ((enclosing.at(-1)?.indent ?? -Infinity) >= ownIndent) enclosing.pop()
      // Each item of a list is a block of its own.
      if (dash !== undefined) enclosing.push({ indent: ownIndent, key: "", line: i })
      const parents = enclosing.flatMap(({ key }) => key || [])
      const block = `${origin.field} ${enclosing.at(-1)?.line}`
      enclosing.push({ indent, key: section ?? /^["']?([\w./-]+)/.exec(line.slice(lead.length))?.[1] ?? "", line: i })
      const isNumbered = origin.type === "file" && text.includes("\n")
      return {
        text: isScript ? withClients(line) : line,
        parents,
        block,
        origin: isNumbered ? { ...origin, line: i + 1 } : origin,
      }
    })
}

/** JSON on one line gets the indentation that it lacks. */
function expandedJson(text: string): string {
  if (!/^[{[][^\n]*$/.test(text)) return text
  try {
    return JSON.stringify(JSON.parse(text), undefined, 1)
  } catch {
    return text
  }
}

// The lines of a configuration file. They follow its indentation, which YAML, JSON and most other formats share, and
// the sections of an INI file.
import { scriptLines } from "./command-lines.ts"
import { lineLengthMax, type Line, type Origin } from "./contract.ts"

interface Enclosing {
  readonly indent: number
  readonly key: string
  readonly line: number
}

const comment = /(^|\s)(#|\/\/ ).*|^\s*(;|\/\/|\/?\*).*/

/** Line numbers stay as they are. */
const withoutXmlComments = (text: string): string =>
  text.replaceAll(/<!--[^]*?(-->|$)/g, (match) => match.replaceAll(/[^\n]/g, ""))

/** JSON on one line gets the indentation that it lacks. */
function expandedJson(text: string): string {
  if (!/^[{[][^\n]*$/.test(text.trim())) return text
  try {
    return JSON.stringify(JSON.parse(text.trim()), undefined, 1)
  } catch {
    return text
  }
}

export function fileLines(text: string, file: Origin): readonly Line[] {
  const isNumbered = file.type === "file" && text.trim().includes("\n")
  const enclosing: Enclosing[] = []
  return withoutXmlComments(expandedJson(text))
    .split(/\r?\n/)
    .flatMap((whole, i): readonly Line[] => {
      const line = whole.length > lineLengthMax ? "" : whole.replace(comment, "")
      const origin = isNumbered ? { ...file, line: i + 1 } : file
      if (file.name.endsWith(".sh")) return scriptLines(line, origin)
      const [lead = "", dash] = /^\s*(- +)?/.exec(line) ?? []
      const content = line.slice(lead.length)
      if (content === "") return []
      const section = /^\[+([\w. -]+)\]+\s*$/.exec(line)?.[1]
      const indent = section === undefined ? lead.length : -1
      const ownIndent = indent - (dash === undefined ? 0 : 1)
      while ((enclosing.at(-1)?.indent ?? -Infinity) >= ownIndent) enclosing.pop()
      const parents = enclosing.flatMap(({ key }) => key || [])
      // A list of plain values is the value of its key. Each other item is a block of its own.
      const isPlainItem = dash !== undefined && /^["']?[\w.-]+["']?\s*$/.test(content)
      if (dash !== undefined && !isPlainItem) enclosing.push({ indent: ownIndent, key: "", line: i })
      const block = `${file.field} ${enclosing.at(-1)?.line}`
      if (isPlainItem) return [{ text: `${parents.at(-1)}: ${content}`, parents: parents.slice(0, -1), block, origin }]
      enclosing.push({ indent, key: section ?? /^["']?([\w./-]+)/.exec(content)?.[1] ?? "", line: i })
      return [{ text: line, parents, block, origin }]
    })
}

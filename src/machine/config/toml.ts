// Finds what a TOML file defines twice, which is the usual result of appending to one. Other mistakes are not found.

const strings = /"""[^]*?"""|'''[^]*?'''|"(?:\\.|[^"\\\n])*"|'[^'\n]*'/.source
const token = new RegExp(`${strings}|#.*|[^]`, "g")
const keyPart = new RegExp(`${strings}|[\\w-]+`, "g")

/** The table headers, and the keys without their values. A value may span several lines. */
function definitionsIn(text: string): readonly string[] {
  const definitions: string[] = []
  let start = ""
  let isValue = false
  let depth = 0
  for (const [part] of `${text}\n`.matchAll(token)) {
    if (part === "\n" && depth <= 0) {
      if (isValue || start.trim().startsWith("[")) definitions.push(start.trim())
      ;[start, isValue, depth] = ["", false, 0]
    } else if (isValue) depth += Number(part === "[" || part === "{") - Number(part === "]" || part === "}")
    else if (part === "=") isValue = true
    else if (!part.startsWith("#")) start += part
  }
  return definitions
}

/** The error of go-toml for the first key or table that is defined again. */
export function tomlDuplicateIn(text: string): string | undefined {
  // The parts of each path are joined with newlines, because a quoted key may have dots.
  let defined: string[] = []
  let table: readonly string[] = []
  for (const definition of definitionsIn(text)) {
    const parts = (definition.match(keyPart) ?? []).map((part) => part.replaceAll(/^["']|["']$/g, ""))
    const isTable = definition.startsWith("[")
    if (isTable) table = parts
    const path = (isTable ? parts : [...table, ...parts]).join("\n")
    // Each item of an array of tables has its own keys.
    if (definition.startsWith("[[")) defined = defined.filter((each) => !each.startsWith(`${path}\n`))
    else if (!defined.includes(path)) defined.push(path)
    else return isTable ? `toml: table ${parts.at(-1)} already exists` : `toml: key ${parts.at(-1)} is already defined`
  }
  return undefined
}

/** The source of one document in a manifest file. */
export interface DocumentText {
  readonly text: string
  /** The line of the file on which the document begins, counted from 1. */
  readonly line: number
}

/**
 * Splits a manifest file into documents before any of them is parsed: at `---` lines, and between consecutive JSON
 * objects. Upstream: YAMLOrJSONDecoder in apimachinery's util/yaml.
 */
export function splitDocuments(file: string): readonly DocumentText[] {
  const documents: DocumentText[] = []
  let line = 1
  // kubectl ends every line with a newline, which matters for a last line of spaces in a `|+` block.
  const content = file.replace(/^\ufeff/, "").replace(/\n +$/, "$&\n")
  for (const section of content.split(separator)) {
    for (const text of splitJsonStream(section)) {
      documents.push({ text, line })
      line += text.split("\n").length - 1
    }
    line++
  }
  return documents
}

/** The text of the document that begins on `line`. */
export const documentAt = (file: string, line: number): string =>
  splitDocuments(file).findLast((document) => document.line === line)?.text ?? ""

const separator = /(?<=^|\n)---[^\S\n]*(?:#[^\n]*)?(?:\n|$)/

/** Cuts before each `{` that follows a complete JSON object. Any other text is returned whole. */
function splitJsonStream(text: string): readonly string[] {
  if (!/^\s*\{/.test(text)) return [text]
  const objects: string[] = []
  let start = 0
  let depth = 0
  for (const { 0: token, index } of text.matchAll(/"(?:[^"\\]|\\.)*"?|\{|\}\s*/g)) {
    if (token === "{") depth++
    if (!token.startsWith("}") || --depth > 0) continue
    const end = index + token.length
    if (text[end] !== "{" || !isJson(text.slice(start, end))) break
    objects.push(text.slice(start, end))
    start = end
  }
  return [...objects, text.slice(start)]
}

export function isJson(text: string): boolean {
  try {
    JSON.parse(text)
    return true
  } catch {
    return false
  }
}

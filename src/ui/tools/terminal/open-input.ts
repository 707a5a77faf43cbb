import { parse } from "unbash"

/**
 * Text that `isOpen` appends to detect an open here-document. The unmatched quote causes a parse error unless the
 * command ends inside a here-document.
 */
const probe = "\n'"

/** Any form of `<<EOF`. With a dash, leading tabs are ignored. */
const hereDocument = /(?<!<)<<(-?)[ \t]*(?:'([^'\n]+)'|"([^"\n]+)"|\\?([\w.-]+))/g

/**
 * Returns the first of `lines`, together with those after it that belong to the same here-document. `begun` is the text
 * already typed at the prompt. If neither `begun` nor the first line leaves a here-document open, the result is just
 * the first line.
 */
export function linesTogether(begun: string, lines: readonly string[]): readonly string[] {
  const [first = ""] = lines
  const opener = [...(begun + first).matchAll(hereDocument)].at(-1)
  if (!opener) return [first]
  const [, dash, ...names] = opener
  const name = names.find((each) => each !== undefined)
  const read = (line: string): string => (dash ? line.replace(/^\t+/, "") : line)
  if (
    begun
      .slice(opener.index)
      .split("\n")
      .some((line) => read(line) === name)
  )
    return [first]
  const end = lines.findIndex((line) => read(line) === name)
  return lines.slice(0, Math.max(1, end < 0 ? lines.length - 1 : end + 1)).map(read)
}

/**
 * Whether a shell would need more input: a quote, here-document, loop or pipe is open, or the line ends in a backslash.
 */
export function isOpen(text: string): boolean {
  if (/(^|[^\\])(\\\\)*\\$/.test(text)) return true
  const { errors: [first] = [] } = parse(text)
  if (first?.message === "expected redirect target") return false
  if (first)
    return (
      first.message.startsWith("unterminated") ||
      (first.message.startsWith("expected") && first.pos >= text.trimEnd().length - 1)
    )
  return text.includes("<<") && parse(text + probe).errors === undefined
}

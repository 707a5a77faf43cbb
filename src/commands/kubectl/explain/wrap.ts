/**
 * Wraps text between words into lines of at most `width` characters. A longer word gets its own line, and existing line
 * breaks are kept. Upstream: kubectl's explain formatter.
 */
export function wrapText(text: string, width: number): readonly string[] {
  return text.split("\n").flatMap((line) => wrapLine(line, width))
}

function wrapLine(line: string, width: number): readonly string[] {
  if (line.length <= width) return [line]
  const lines: string[] = []
  let rest = ""
  for (const word of line.split(" ")) {
    const longer = rest === "" && lines.length > 0 ? word : `${rest} ${word}`
    if (longer.length - (lines.length === 0 ? 1 : 0) > width && rest.trim() !== "") {
      lines.push(rest)
      rest = word
    } else rest = longer
  }
  return [...lines, rest].map((each, i) => (i === 0 ? each.slice(1) : each).trimEnd())
}

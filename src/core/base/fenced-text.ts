/** A part of a text: prose, or the contents of a fenced code block. */
export interface TextPart {
  readonly text: string
  /** The word after the opening fence, possibly ""; undefined for prose. */
  readonly language: string | undefined
  /** The number of lines before its first line. */
  readonly offset: number
}

/** Splits a text at its code fences. A block loses the indentation of its fence, and an unclosed one runs to the end. */
export function splitAtFences(text: string): readonly TextPart[] {
  const parts: TextPart[] = []
  let current = { lines: [] as string[], offset: 0 }
  let fence: { readonly indent: number; readonly marks: string; readonly language: string } | undefined
  const close = (offset: number): void => {
    if (fence || current.lines.length > 0)
      parts.push({ text: current.lines.join("\n"), language: fence?.language, offset: current.offset })
    current = { lines: [], offset }
  }
  for (const [i, line] of text.split("\n").entries()) {
    const [, indent = "", marks, info = ""] = /^( *)(`{3,}|~{3,})([^`]*)$/.exec(line) ?? []
    if (marks !== undefined && (!fence || (marks.startsWith(fence.marks) && info.trim() === ""))) {
      close(i + 1)
      fence = fence ? undefined : { indent: indent.length, marks, language: info.trim().split(/\s/)[0] ?? "" }
    } else current.lines.push(line.slice(Math.min(fence?.indent ?? 0, Math.max(0, line.search(/\S/)))))
  }
  close(0)
  return parts
}

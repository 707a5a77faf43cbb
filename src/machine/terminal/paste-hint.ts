/** Characters that web pages, slides and word processors put into commands, and how to correct each. */
const lookalikes: readonly { readonly pattern: RegExp; readonly name: string; readonly fix: string }[] = [
  { pattern: /[\u00a0\u202f]/, name: "a no-break space", fix: "Replace it with a normal space." },
  { pattern: /[\u2000-\u200a\u3000]/, name: "a typographic space", fix: "Replace it with a normal space." },
  { pattern: /\ufeff/, name: "an invisible byte order mark", fix: "Delete it or retype the command." },
  {
    pattern: /[\u00ad\u200b\u200e\u200f\u2060]/,
    name: "an invisible character",
    fix: "Delete it or retype the command.",
  },
  { pattern: /[“”„]/, name: "a curly quote", fix: 'Use straight quotes (") instead.' },
  { pattern: /[‘’‚]/, name: "a curly quote", fix: "Use straight quotes (') instead." },
  { pattern: /\u2013/, name: "an en dash", fix: "Type - or -- instead." },
  { pattern: /\u2014/, name: "an em dash", fix: "Type - or -- instead." },
  { pattern: /[\u2010-\u2012\u2212]/, name: "a typographic hyphen", fix: "Type - instead." },
]

/** Quoted strings, comments and here-documents, where such characters are usually intended. */
const literalText = /'[^']*'|"(?:[^"\\]|\\[^])*"|(?<!\S)#.*|<<[^]*/g

/**
 * Names the copy-and-paste artifacts in a command line, one hint per line; empty if there are none. The shell still
 * runs the line as bash would, and the hints are shown only if it fails.
 */
export function pasteHints(line: string): string {
  const code = line.replaceAll(literalText, (text) => text.replaceAll(/./g, "_"))
  const prompt = /^\s*\$\s/.test(code) ? 'hint: the leading "$" is a shell prompt. Enter the command without it.\n' : ""
  const characters = lookalikes.map(({ pattern, name, fix }) => {
    const at = code.search(pattern)
    if (at < 0) return ""
    const codePoint = code.charCodeAt(at).toString(16).toUpperCase().padStart(4, "0")
    const row = code.trimEnd().includes("\n") ? `line ${code.slice(0, at).split("\n").length}, ` : ""
    const column = at - code.lastIndexOf("\n", at)
    return `hint: the command contains ${name} (U+${codePoint}) at ${row}column ${column}. ${fix}\n`
  })
  return prompt + characters.join("")
}

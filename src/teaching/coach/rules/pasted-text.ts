import { advice, insert, type CommandRule } from "../situation.ts"

const prompt = /^\s*(?:\$|\w+@[\w-]+:\S*[$#])\s+/

const lookalikes: readonly (readonly [pattern: RegExp, replacement: string, sentence: string])[] = [
  [/[“”„]/g, '"', "The command has curly quotes, which the shell treats as ordinary letters."],
  [/[‘’‚]/g, "'", "The command has curly quotes, which the shell treats as ordinary letters."],
  [/(?<=\s)[\u2013\u2014]-?(?=[a-z]{3}|\s)/g, "--", "The command has a typographic dash where it needs hyphens."],
  [/[\u2010-\u2014\u2212]/g, "-", "The command has a typographic dash where it needs hyphens."],
  [/[\u00a0\u2000-\u200a\u202f\u3000]/g, " ", "The command has a no-break or typographic space, not a normal one."],
  [/[\u00ad\u200b\u2060\ufeff]/g, "", "The command has an invisible character."],
]

/** Quoted strings, comments and here-documents, where such characters are usually intended. */
const literalText = /('[^']*'|"[^"]*"|(?<!\S)#.*|<<[^]*)/

/** A prompt or typographic characters that came with a command from a web page. */
export const pastedText: CommandRule = (situation) => {
  let line = situation.line.replace(prompt, "")
  let sentence =
    line === situation.line ? undefined : "The start of the line is a shell prompt, not part of the command."
  for (const [pattern, replacement, cause] of lookalikes) {
    const parts = line.split(literalText)
    const cleaned = parts.map((part, i) => (i % 2 === 0 ? part.replaceAll(pattern, replacement) : part)).join("")
    if (cleaned !== line) sentence ??= cause
    line = cleaned
  }
  const isHarmless = !situation.hasFailed && situation.calls.length === 0
  return sentence === undefined || isHarmless ? undefined : advice(sentence, insert(situation, line))
}

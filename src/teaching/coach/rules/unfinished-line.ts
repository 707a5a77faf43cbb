import { isIncomplete } from "../../../machine/shell/index.ts"
import { advice, insert, type CommandRule } from "../situation.ts"

/** A quote or a here-document is still open, or a redirection has no file. */
export const unfinishedLine: CommandRule = (situation) => {
  const { line, output, typed } = situation
  if (output.includes("syntax error") && /\s>>?\s*$/.test(line)) return advice("`>` needs the name of a file after it.")
  if (!output.endsWith("> ") || !isIncomplete(line)) return undefined
  const end = /<<-?\s*["']?(\w+)/.exec(line)?.[1]
  if (end !== undefined)
    return typed?.trim().toUpperCase() === end.toUpperCase()
      ? advice(`The text ends only at a line that is exactly \`${end}\`, without spaces.`, { type: "interrupt" })
      : undefined
  const quote = ["'", '"'].find((each) => !isIncomplete(line + each))
  if (quote === undefined || line.endsWith("\\")) return undefined
  return advice(
    `The quote \`${quote}\` is not closed, so the shell shows \`>\` and waits for the rest of the command.`,
    // Only the learner knows where a quote in the middle of the line was meant to end.
    !/\s-|\n/.test(line.slice(line.lastIndexOf(quote))) && insert(situation, line + quote),
    { type: "interrupt" },
  )
}

import type { Micros } from "../../../../core/base/time.ts"
import type { Entry } from "../../../tools/terminal/transcript.ts"

export interface Sighting {
  readonly line: string
  readonly at: Micros
}

/** The first command in that period whose output has the text. Each transcript is one terminal tab's. */
export function firstCommandShowing(
  transcripts: readonly (readonly Entry[])[],
  text: string,
  [from, until]: readonly [Micros, Micros],
): Sighting | undefined {
  return transcripts
    .flatMap(commandsIn)
    .filter(({ at, output }) => at >= from && at <= until && spaced(output).includes(spaced(text)))
    .map(({ line, at }) => ({ line, at }))
    .toSorted((a, b) => a.at - b.at)[0]
}

/** Tables pad their columns differently from one command to the next, and grep colours its matches. */
const spaced = (text: string): string =>
  text
    .replaceAll(/\p{Cc}\[[\d;]*[mK]/gu, "")
    .replaceAll(/[ \t]+/g, " ")
    .replaceAll("\r", "")

function commandsIn(entries: readonly Entry[]): readonly (Sighting & { readonly output: string })[] {
  const commands: { line: string; at: Micros; output: string }[] = []
  for (const { text, after } of entries) {
    const last = commands.at(-1)
    // An entered line is stored behind its prompt.
    if (after >= 0) commands.push({ line: text.replace(/^.*?[$#] /, "").trim(), at: after, output: "" })
    else if (last) last.output += text
  }
  return commands
}

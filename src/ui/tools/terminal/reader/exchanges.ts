// A session's transcript as plain text, divided at each line that the user entered.
import type { Entry } from "../transcript.ts"

/** A line that the user entered, and what was printed after it. */
export interface Exchange {
  readonly id: number
  /** Empty for output that follows no line. */
  readonly command: string
  readonly output: string
}

export interface Dialogue {
  readonly exchanges: readonly Exchange[]
  /** What a running command has printed after its last newline, such as the prompt of ssh. */
  readonly prompt: string
}

/* oxlint-disable no-control-regex -- these are a terminal's escape sequences */
const clearsScreen = /^[^]*\x1b\[[23]?J/
const escapeSequence = /\x1b(?:\[[\d;?!]*[a-zA-Z]|\][^\x07]*\x07|.)/g
/* oxlint-enable no-control-regex */
const shellPrompt = /^\w+@[\w.-]+:[^\n]*?[$#] /

/** What is left on a screen: the text after the last clearing, with each line as it was last overwritten. */
const plainText = (printed: string): string =>
  printed
    .replace(clearsScreen, "")
    .replaceAll(escapeSequence, "")
    .replaceAll(/(?<!\r)\r+\n/g, "\n")
    .split("\n")
    .map((line) => line.slice(line.lastIndexOf("\r") + 1))
    .join("\n")

function splitPrompt(text: string): readonly [output: string, prompt: string] {
  const start = text.lastIndexOf("\n") + 1
  const last = text.slice(start)
  // Output need not end with a newline, so a prompt may follow it on the same line.
  const prompt = /root@[\w.-]+:\S*[$#] $/.exec(last)?.[0] ?? (/[$#>:?\]] $/.test(last) ? last : "")
  return [text.slice(0, text.length - prompt.length), prompt]
}

export function dialogueOf(entries: readonly Entry[], isRunning: boolean): Dialogue {
  const raw: { readonly id: number; readonly line: string; printed: string }[] = []
  for (const { id, text, after } of entries) {
    const latest = raw.at(-1)
    if (after >= 0) raw.push({ id, line: text, printed: "" })
    else if (latest) latest.printed += text
    else raw.push({ id, line: "", printed: text })
  }
  let prompt = ""
  const exchanges = raw.map(({ id, line, printed }, i): Exchange => {
    const next = raw[i + 1]
    // Only a line for a running command has no prompt of its own.
    const awaitsInput = next ? !shellPrompt.test(next.line) : isRunning
    const [output, ownPrompt] = awaitsInput ? splitPrompt(plainText(printed)) : [plainText(printed), ""]
    prompt = ownPrompt.trim()
    return { id, command: plainText(line).replace(shellPrompt, "").trim(), output }
  })
  return { exchanges: exchanges.filter(({ command, output }) => command !== "" || output.trim() !== ""), prompt }
}

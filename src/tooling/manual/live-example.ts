import { parse } from "unbash"

/** A command of a live example, with the comments and the white space that follow it. */
export interface ExampleCommand {
  readonly text: string
  /** Whether it is marked `# fails`, because the example is about its error. */
  readonly fails: boolean
}

/** Whether a code block's info string is `sh live`. A Git host ignores the second word. */
export const isLiveExample = (info: string): boolean => /^sh\s+live$/.test(info)

/** Splits a script as a learner would enter it. A here-document or a loop is one command, and so is `a; b`. */
export function commandsOf(script: string): readonly ExampleCommand[] {
  const lineStarts = parse(script).commands.flatMap(({ pos }) => (script[pos - 1] === "\n" ? [pos] : []))
  return [0, ...lineStarts].map((start, i) => {
    const text = script.slice(start, lineStarts[i])
    return { text, fails: /\s# fails\b/.test(text) }
  })
}

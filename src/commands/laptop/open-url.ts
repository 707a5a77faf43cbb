// How a command opens a page in the laptop's browser.
import { printError, type Run } from "../../machine/command-kit/effects.ts"
import type { Effect } from "../../machine/terminal/effects.ts"
import type { ProgramArgs } from "../../machine/terminal/machine.ts"

export const openOperation = "open in browser"

/** Returns an error message if the page cannot be opened. */
export function* openInBrowser(url: string): Run<string | null> {
  return (yield { type: "operation", operation: openOperation, args: [url] } as unknown as Effect) as string | null
}

export function* xdgOpen({ argv }: ProgramArgs): Run<number> {
  const problem = argv.length === 1 ? yield* openInBrowser(argv[0] ?? "") : "expected one address"
  if (problem !== null) yield* printError(`xdg-open: ${problem}\n`)
  return problem === null ? 0 : 1
}

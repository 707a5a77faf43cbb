import type { ExecDown } from "../net/exec.ts"
import { printError, nextOf, print, week, type Run } from "./effects.ts"

/**
 * Prints the output of an exec from its open stream. If `captured` is given, standard output is appended to it instead.
 * Returns the exec's result, or "over" if the stream ends first.
 */
export function* streamExecOutput(captured?: string[]): Run<Exclude<ExecDown, { readonly type: "out" }> | "over"> {
  for (;;) {
    const items = (yield* nextOf(week)) as readonly ExecDown[] | "over"
    if (items === "over") return items
    for (const item of items) {
      if (item.type !== "out") return item
      if (captured && !item.stderr) captured.push(item.text)
      else yield* (item.stderr ? printError : print)(item.text)
    }
  }
}

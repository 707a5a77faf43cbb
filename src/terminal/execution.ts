import type { ExecDown } from "../net/exec.ts"
import { complain, nextOf, print, week, type Run } from "./asks.ts"

/** Prints the output of an exec from its open stream. Returns the exec's result, or "over" if the stream ends first. */
export function* hearExecution(captured?: string[]): Run<Exclude<ExecDown, { readonly type: "out" }> | "over"> {
  for (;;) {
    const told = (yield* nextOf(week)) as unknown as readonly ExecDown[] | "over"
    if (told === "over") return told
    for (const item of told) {
      if (item.type !== "out") return item
      if (captured && !item.stderr) captured.push(item.text)
      else yield* (item.stderr ? complain : print)(item.text)
    }
  }
}

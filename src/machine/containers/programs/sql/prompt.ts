import { print, readLine, type Running } from "../tools/tool.ts"
import { allStatements, splitStatements } from "./engine.ts"
import { usedDatabase } from "./storage.ts"

/**
 * Reads statements from standard input and runs each, until one returns an exit code. `prompt` gives the text to show
 * before a line, which may continue a statement.
 */
export function* readStatements(
  prompt: (continued: boolean) => string,
  run: (statement: string) => Running<number | undefined>,
): Running<number> {
  let pending = ""
  for (;;) {
    yield* print(prompt(pending !== ""))
    const line = yield* readLine()
    if (pending === "" && /^(exit|quit|\\q);?$/i.test(line?.trim() ?? "quit")) return 0
    // A client's own commands need no semicolon, and neither does the last statement.
    const isComplete = line === null || (pending === "" && (line.startsWith("\\") || usedDatabase(line) !== undefined))
    const text = `${pending}\n${line ?? ""}`
    const { statements, rest } = isComplete ? { statements: allStatements(text), rest: "" } : splitStatements(text)
    pending = rest
    for (const statement of statements) {
      const code = yield* run(statement)
      if (code !== undefined) return code
    }
    if (line === null) return 0
  }
}

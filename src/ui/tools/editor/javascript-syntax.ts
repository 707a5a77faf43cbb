// Loaded with the first JavaScript file. Monaco's TypeScript service would add several megabytes to every site.
import { parse, type Position } from "acorn"
import type { Mark } from "./marks.ts"

interface ParseError extends SyntaxError {
  readonly pos: number
  readonly loc: Position
}

function errorAs(sourceType: "commonjs" | "module", text: string): ParseError | undefined {
  try {
    parse(text, { ecmaVersion: "latest", sourceType })
    return undefined
  } catch (error) {
    // Deep nesting overflows the parser's stack, which says nothing about the syntax.
    return error instanceof SyntaxError && "loc" in error ? (error as ParseError) : undefined
  }
}

/** The first syntax error. A file may be CommonJS or a module, so the reading that gets further counts. */
export function syntaxMarks(text: string): readonly Mark[] {
  const asScript = errorAs("commonjs", text)
  const asModule = asScript && errorAs("module", text)
  if (!asScript || !asModule) return []
  const { loc, message } = asModule.pos > asScript.pos ? asModule : asScript
  const column = loc.column + 1
  return [
    { line: loc.line, column, endColumn: column + 1, severity: "error", message: message.replace(/ \(\d+:\d+\)$/, "") },
  ]
}

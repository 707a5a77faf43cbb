import type { RE2JS } from "re2js"
import { done, failed } from "../contract.ts"
import { filter, withoutNewline, type Filter, type FilterCommand } from "../filter.ts"
import { parseOptions } from "../options.ts"
import { Interpreter, type Variables } from "./interpreter.ts"
import { AwkError, Parser, unescaped, type Rule } from "./parse.ts"

interface State {
  readonly variables: Variables
  readonly started: boolean
  readonly lastLine: string
  /** Once set, by `exit` or an error, the remaining lines are skipped. */
  readonly code: number | undefined
  readonly errors: string
}

export const awk: FilterCommand = (args) => {
  const options = parseOptions("awk", args, { valued: "Fv", leading: true })
  if ("type" in options) return options
  const [program, ...files] = options.rest
  if (program === undefined) return done(2, "", "usage: awk [-F fs] [-v var=value] 'prog' [file ...]\n")
  const assignments = ["NR=0", ...options.values("F").map((separator) => `FS=${separator}`), ...options.values("v")]
  const variables = assignments.map((each) => unescaped(each).split(/=(.*)/s, 2) as [string, string])
  try {
    const rules = new Parser(program).rules()
    const readsInput = rules.some(({ when }) => when !== "BEGIN")
    return { filter: filterOf(rules, variables), files: readsInput ? files : ["/dev/null"] }
  } catch (error) {
    if (!(error instanceof AwkError)) throw error
    return failed("awk", error.message, 2)
  }
}

function filterOf(rules: readonly Rule[], variables: Variables): Filter<unknown> {
  const expressions = new Map<string, RE2JS>()
  /** Without a line, the input has ended. */
  const step = (state: State, line: string | undefined): { readonly state: State; readonly output: string } => {
    if (state.errors !== "" || (line !== undefined && state.code !== undefined)) return { state, output: "" }
    const interpreter = new Interpreter(state.variables, expressions)
    let errors = ""
    try {
      if (!state.started) interpreter.run(rules, "BEGIN")
      interpreter.read(line ?? state.lastLine, line !== undefined)
      if (line === undefined || interpreter.code === undefined)
        interpreter.run(rules, line === undefined ? "END" : "line")
    } catch (error) {
      if (!(error instanceof AwkError)) throw error
      errors = `awk: ${error.message}\n`
    }
    const code = errors === "" ? (interpreter.code ?? state.code) : 2
    return {
      state: { variables: interpreter.variables, started: true, lastLine: line ?? "", code, errors },
      output: interpreter.output,
    }
  }
  const hasEnd = rules.some(({ when }) => when === "END")
  return filter<State>(
    { variables, started: false, lastLine: "", code: undefined, errors: "" },
    (state, line) => {
      const next = step(state, withoutNewline(line))
      const { code, errors } = next.state
      return code !== undefined && errors === "" && !hasEnd ? { ...next, over: code } : next
    },
    (before) => {
      const { state, output } = step(before, undefined)
      return { output, code: state.code ?? 0, errors: state.errors }
    },
  )
}

import { compile, type Expression } from "../../../core/cel/compile.ts"
import { ExpressionError } from "../../../core/cel/syntax.ts"
import { template, type Template } from "../../../core/cel/template.ts"
import { fits, type Type } from "../../../core/cel/types.ts"
import { fieldAt, type Problem } from "../../../core/base/shape/shape.ts"
import type { EvalContext } from "../conditions/eval-context.ts"
import { vocabularyOf } from "../conditions/vocabulary.ts"
import type { Manifest } from "./fields.ts"

/** An expression, with the path of its field in the script. */
export type Condition = Expression<EvalContext> & { readonly path: string }
export type TextTemplate = Template<EvalContext>

type NamedValues = Readonly<Record<string, string>>

/** Validates the parts of a script that its schema cannot, and collects the problems. */
export class ScriptReader {
  readonly problems: Problem[] = []
  /** The number of conditions read so far. */
  conditions = 0
  vocabulary = vocabularyOf({}, [])
  readonly isExperiment: boolean

  constructor({ isExperiment = false }: { readonly isExperiment?: boolean } = {}) {
    this.isExperiment = isExperiment
  }

  /** Declares the names that later expressions may use. */
  declare(params: Readonly<Record<string, Type>>, marks: readonly string[]): void {
    this.vocabulary = vocabularyOf(params, marks)
  }

  /** Declares a variable, which hides an earlier one of its name. With a `definition`, it stands for that expression. */
  addVariable(name: string, type: Type, definition?: Condition): void {
    const named = new Map(this.vocabulary.named)
    if (definition) named.set(name, definition)
    else named.delete(name)
    this.vocabulary = { ...this.vocabulary, named, variables: { ...this.vocabulary.variables, [name]: type } }
  }

  /** Declares the values of the `let` at `path`. Each may use those before it. */
  addNamedValues(values: NamedValues | undefined, path: string): void {
    for (const [name, text] of Object.entries(values ?? {})) {
      const definition = this.expression(text, fieldAt(path, name), "dyn")
      this.addVariable(name, definition.type, definition)
    }
  }

  /** Reads the part of the script at `path`, whose `let` is visible only inside it. */
  withNamedValues<T>(values: NamedValues | undefined, path: string, read: () => T): T {
    const outer = this.vocabulary
    this.addNamedValues(values, `${path}.let`)
    const part = read()
    this.vocabulary = outer
    return part
  }

  problem(path: string, message: string): void {
    this.problems.push({ path, message })
  }

  /** Compiles a boolean expression. */
  condition(text: string, path: string): Condition {
    this.conditions++
    return this.expression(text, path, "bool")
  }

  expression(text: string, path: string, expected: Type): Condition {
    const read = compile(text, this.vocabulary)
    if (!(read instanceof ExpressionError) && fits(read.type, expected, true)) return { ...read, path }
    this.problem(
      path,
      read instanceof ExpressionError
        ? read.message
        : `must evaluate to ${expected === "bool" ? "true or false" : "a list"}`,
    )
    return { ...this.expression("false", path, "bool"), type: expected }
  }

  template(text: string, path: string): TextTemplate {
    const read = template(text, this.vocabulary)
    if (!(read instanceof ExpressionError)) return read
    this.problem(path, read.message)
    return { text: () => "", uses: new Set() }
  }

  /**
   * Returns a manifest with its text. Files are inlined before a script is read, so a manifest without text is reported
   * as a missing file.
   */
  manifest({ name, text }: Manifest, path: string): Required<Manifest> {
    if (text === undefined) this.problem(path, `there is no file ${name}`)
    return { name, text: text ?? "" }
  }
}

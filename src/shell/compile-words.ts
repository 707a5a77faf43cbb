import type {
  ArithmeticExpression,
  ParameterExpansionPart,
  ParameterOperation,
  ParsedScript,
  Word,
  WordPart,
} from "unbash"
import { unreachable } from "../base/assert.ts"
import { NotSimulated, type Operation, type Part, type Arithmetic, type Text } from "./script.ts"
import { descriptorPath } from "./variables.ts"

/**
 * Registers a command substitution, and returns the number of the slot in the shell's state that will hold its output.
 */
export type Capture = (script: ParsedScript) => number

/** Compiles a word into parts that can be expanded repeatedly. */
export function compileWord(word: Word, capture: Capture): Text {
  return word.parts
    ? word.parts.flatMap((part) => compilePart(part, capture, false))
    : [{ type: "text", text: word.value, quoted: /['"\\]/.test(word.text) }]
}

/** Tilde expansion: a leading "~", alone or before a slash, becomes $HOME. */
export function expandTilde(text: Text): Text {
  const [first, ...rest] = text
  if (first?.type !== "text" || first.quoted || !(first.text === "~" ? rest.length === 0 : first.text.startsWith("~/")))
    return text
  return [{ type: "variable", name: "HOME", quoted: true }, { ...first, text: first.text.slice(1) }, ...rest]
}

function compilePart(part: WordPart, capture: Capture, quoted: boolean): readonly Part[] {
  switch (part.type) {
    case "Literal":
      return [{ type: "text", text: part.value, quoted: quoted || part.text !== part.value }]
    case "SingleQuoted":
    case "AnsiCQuoted":
      return [{ type: "text", text: part.value, quoted: true }]
    case "DoubleQuoted":
    case "LocaleString":
      return [
        { type: "text", text: "", quoted: true },
        ...part.parts.flatMap((each) => compilePart(each, capture, true)),
      ]
    case "SimpleExpansion":
      return [{ type: "variable", name: part.text.slice(1), quoted }]
    case "ParameterExpansion":
      return [parameter(part, capture, quoted)]
    case "CommandExpansion":
      if (!part.script) throw new NotSimulated(part.text)
      return [{ type: "captured", slot: capture(part.script), quoted }]
    case "ArithmeticExpansion":
      if (!part.expression) throw new NotSimulated(part.text)
      return [{ type: "sum", sum: compileArithmetic(part.expression, capture), quoted }]
    case "ProcessSubstitution":
      // For `<(command)`, the command runs to its end first, and its output is then read like a file. `>(command)` is
      // not simulated.
      if (!part.script || part.operator === ">") throw new NotSimulated(part.text)
      return [{ type: "text", text: descriptorPath(capture(part.script)), quoted: true }]
    case "Glob":
      if (part.kind === "bracket" && part.parts.length > 0)
        return [literal("["), ...part.parts.flatMap((each) => compilePart(each, capture, quoted)), literal("]")]
      return [literal(part.text)]
    case "BraceExpansion":
      return [{ type: "text", text: part.text, quoted }]
    default:
      throw new NotSimulated(part.text)
  }
}

const literal = (text: string): Part => ({ type: "text", text, quoted: false })

function parameter(
  { parameter: name, prefix, operation, index, text }: ParameterExpansionPart,
  capture: Capture,
  quoted: boolean,
): Part {
  if (prefix === "!" && operation) throw new NotSimulated(text)
  const own: Operation | undefined = prefix
    ? { type: prefix === "#" ? "length" : "indirect" }
    : operation && compileOperation(operation, capture, text)
  return {
    type: "variable",
    name,
    quoted,
    ...(own ? { operation: own } : {}),
    ...(index ? { index: compileWord(index, capture) } : {}),
  }
}

function compileOperation(operation: ParameterOperation, capture: Capture, text: string): Operation {
  if (operation.type === "Default")
    return { type: "default", operator: operation.operator, operand: compileWord(operation.operand, capture) }
  if (operation.type === "Remove")
    return { type: "remove", operator: operation.operator, operand: compileWord(operation.operand, capture) }
  if (operation.type === "Replace") {
    const [pattern, replacement] = [
      compileWord(operation.pattern, capture),
      compileWord(operation.replacement, capture),
    ]
    return { type: "replace", operator: operation.operator, pattern, replacement }
  }
  if (operation.type === "Slice") {
    const { offset, length } = operation
    return { type: "slice", offset: compileWord(offset, capture), length: length && compileWord(length, capture) }
  }
  if (operation.type === "CaseModification" && !operation.operand?.text)
    return { type: "case", operator: operation.operator }
  throw new NotSimulated(text)
}

export function compileArithmetic(sum: ArithmeticExpression, capture: Capture): Arithmetic {
  switch (sum.type) {
    case "ArithmeticWord":
      return {
        type: "value",
        text: sum.parts
          ? sum.parts.flatMap((part) => compilePart(part, capture, true))
          : [{ type: "text", text: sum.value, quoted: true }],
      }
    case "ArithmeticGroup":
      return compileArithmetic(sum.expression, capture)
    case "ArithmeticUnary":
      return {
        type: "unary",
        operator: sum.operator,
        prefix: sum.prefix,
        operand: compileArithmetic(sum.operand, capture),
        name: nameOf(sum.operand),
      }
    case "ArithmeticBinary":
      return {
        type: "binary",
        operator: sum.operator,
        left: compileArithmetic(sum.left, capture),
        right: compileArithmetic(sum.right, capture),
        name: nameOf(sum.left),
      }
    case "ArithmeticTernary":
      return {
        type: "choice",
        test: compileArithmetic(sum.test, capture),
        yes: compileArithmetic(sum.consequent, capture),
        no: compileArithmetic(sum.alternate, capture),
      }
    case "ArithmeticCommandExpansion":
      if (!sum.script) throw new NotSimulated(sum.text)
      return { type: "value", text: [{ type: "captured", slot: capture(sum.script), quoted: true }] }
    default:
      return unreachable(sum)
  }
}

const nameOf = (sum: ArithmeticExpression): string => (sum.type === "ArithmeticWord" ? sum.value : "")

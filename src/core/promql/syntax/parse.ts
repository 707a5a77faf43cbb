import type { SyntaxNode } from "@lezer/common"
import { parser } from "@prometheus-io/lezer-promql"
import { goQuote } from "../../api/go-text.ts"
import { assert } from "../../base/assert.ts"
import { nameLabel } from "../labels.ts"
import { anchoredRegex, type Matcher } from "../matchers.ts"
import { durationMaxMs, formatValue } from "../numbers.ts"
import { aggregation, call, rangeSelector, selector, shifted, subquery } from "./checks.ts"
import { parseNumber, parseString } from "./literals.ts"
import { groupTerms, type Term } from "./precedence.ts"
import { functions, isKeyOf } from "./signatures.ts"
import { functionNotSimulated, syntaxError } from "./syntax-errors.ts"
import { tokenize, type Token } from "./tokens.ts"
import { QueryError, type Expression, type Operator, type Span, type TimeShift } from "./tree.ts"

export const queryLengthMax = 20_000
const tokensMax = 2_000
const depthMax = 128
const start: Span = { from: 0, to: 0 }

const strictParser = parser.configure({ strict: true })

/** Throws a `QueryError` if the query is invalid. */
export function parse(text: string): Expression {
  if (text.length > queryLengthMax) throw overLimit(`${queryLengthMax} characters`, start)
  const tokens = tokenize(text).filter(({ kind }) => kind !== "comment")
  if (tokens.length === 0) throw new QueryError("no expression found in input", start)
  if (tokens.length > tokensMax) throw overLimit(`${tokensMax} tokens`, start)
  // The same text at the same offsets, with spaces in place of comments.
  const source = tokens.reduce((before, token) => before.padEnd(token.from) + token.text, "")
  return new Converter(source).expression(child(syntaxTree(tokens), "Expr"), 0)
}

const overLimit = (limit: string, span: Span): QueryError =>
  new QueryError(`the query exceeds Orrery's limit of ${limit}`, span)

function syntaxTree(tokens: readonly Token[]): SyntaxNode {
  const input = tokens.reduce((before, token) => before.padEnd(token.from) + textForLezer(token), "")
  try {
    return strictParser.parse(input).topNode
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error
    throw syntaxError(tokens, Number(/\d+/.exec(error.message)?.[0] ?? 0))
  }
}

/** Lezer accepts unterminated strings, and rejects some valid numbers, such as `2.`, so it is given zeros instead. */
function textForLezer(token: Token): string {
  const { kind, text } = token
  if (kind === "unterminated") throw new QueryError(`unterminated ${text[0] === "`" ? "raw" : "quoted"} string`, token)
  if (kind !== "number") return text
  if (parseNumber(text) === undefined) throw new QueryError(`bad number or duration syntax: ${goQuote(text)}`, token)
  return "0".repeat(text.length)
}

function child(node: SyntaxNode, name: string): SyntaxNode {
  const found = node.getChild(name)
  assert(found !== null, `the grammar gives ${node.name} a ${name}`)
  return found
}

function childrenOf(node: SyntaxNode | null | undefined): SyntaxNode[] {
  const children: SyntaxNode[] = []
  for (let next = node?.firstChild; next; next = next.nextSibling) children.push(next)
  return children
}

/** Converts Lezer's tree into ours. */
class Converter {
  readonly #source: string

  constructor(source: string) {
    this.#source = source
  }

  expression(node: SyntaxNode, depth: number): Expression {
    return groupTerms(this.#terms(node, depth))
  }

  #text({ from, to }: Span): string {
    return this.#source.slice(from, to)
  }

  #terms(node: SyntaxNode, depth: number): Term[] {
    if (depth > depthMax) throw overLimit(`${depthMax} levels of nesting`, node)
    const { from, to } = node
    const sign: Term = { kind: "sign", isNegative: this.#source[from] === "-", from }
    const termsOf = (index: number): Term[] => this.#terms(node.getChildren("Expr")[index] as SyntaxNode, depth + 1)
    switch (node.name) {
      case "BinaryExpr":
        return [...termsOf(0), { kind: "operator", operator: this.#operator(node) }, ...termsOf(1)]
      case "UnaryExpr":
        return [sign, ...termsOf(0)]
      case "NumberDurationLiteral": {
        const value = Math.abs(this.#number(node))
        return [sign, { kind: "operand", operand: { kind: "number", type: "scalar", value, from, to } }]
      }
      case "AnchoredExpr":
      case "SmoothedExpr":
        throw this.#modifierNotSimulated(node.lastChild ?? node)
      case "MatrixSelector":
      case "SubqueryExpr":
      case "OffsetExpr":
      case "StepInvariantExpr": {
        const terms = termsOf(0)
        const last = terms.pop()
        assert(last?.kind === "operand", "an expression ends with an operand")
        return [...terms, { kind: "operand", operand: this.#withSuffix(last.operand, node) }]
      }
      default:
        return [{ kind: "operand", operand: this.#operand(node, depth) }]
    }
  }

  #operand(node: SyntaxNode, depth: number): Expression {
    const span = { from: node.from, to: node.to }
    const args = (): Expression[] =>
      childrenOf(node.getChild("FunctionCallBody")).map((arg) => this.expression(arg, depth + 1))
    switch (node.name) {
      case "StringLiteral":
        return { kind: "string", type: "string", value: this.#string(node), ...span }
      case "ParenExpr": {
        const operand = this.expression(child(node, "Expr"), depth + 1)
        return { kind: "parentheses", type: operand.type, operand, ...span }
      }
      case "FunctionCall": {
        const name = this.#text(child(node, "FunctionIdentifier"))
        if (!isKeyOf(functions, name)) throw functionNotSimulated(name, span)
        return call(name, args(), span)
      }
      case "AggregateExpr": {
        const [keyword, names] = childrenOf(node.getChild("AggregateModifier"))
        const grouping = { keepsNamed: keyword?.name !== "Without", names: this.#labelNames(names) }
        return aggregation(this.#text(child(node, "AggregateOp")).toLowerCase(), grouping, args(), span)
      }
      default: {
        const name = node.getChild("Identifier")
        const matchers = childrenOf(node.getChild("LabelMatchers")).map((matcher) => this.#matcher(matcher))
        return selector(name ? this.#text(name) : undefined, matchers, span)
      }
    }
  }

  #withSuffix(operand: Expression, node: SyntaxNode): Expression {
    const { name, to } = node
    if (name === "StepInvariantExpr") return shifted(operand, this.#atModifier(node.lastChild ?? node), to)
    if (name === "OffsetExpr") return shifted(operand, { offsetMs: this.#durationMs(node.lastChild ?? node) }, to)
    const [rangeMs = 0, stepMs] = node.getChildren("DurationExpr").map((duration) => {
      const durationMs = this.#durationMs(duration)
      if (durationMs <= 0) throw new QueryError("duration must be greater than 0", duration)
      return durationMs
    })
    if (name === "SubqueryExpr") return subquery(operand, rangeMs, stepMs, to)
    return rangeSelector(operand, rangeMs, { from: this.#source.indexOf("[", operand.to), to })
  }

  #atModifier(node: SyntaxNode): TimeShift {
    if (node.name === "AtModifierPreprocessors") return { atMs: node.getChild("AtStart") ? "start" : "end" }
    const seconds = this.#number(node)
    const atMs = Math.round(seconds * 1_000)
    if (Number.isSafeInteger(atMs)) return { atMs }
    throw new QueryError(`timestamp out of bounds for @ modifier: ${formatValue(seconds)}`, node)
  }

  #durationMs(node: SyntaxNode): number {
    const durationMs = Math.round(this.#number(node) * 1_000)
    if (Math.abs(durationMs) <= durationMaxMs) return durationMs
    throw new QueryError("duration out of range", node)
  }

  #number(node: SyntaxNode): number {
    const text = this.#text(node)
    const size = parseNumber(text.replace(/^[+-]\s*/, ""))
    if (size === undefined) throw new QueryError(`the duration expression ${goQuote(text)} is not simulated`, node)
    return text.startsWith("-") ? -size : size
  }

  #string(node: SyntaxNode): string {
    const parsed = parseString(this.#text(node))
    if (!parsed.ok) throw new QueryError(parsed.error, node)
    return parsed.value
  }

  #labelName(node: SyntaxNode): string {
    return node.name === "LabelName" ? this.#text(node) : this.#string(node)
  }

  #labelNames(list: SyntaxNode | undefined): string[] {
    return childrenOf(list).map((node) => {
      const name = this.#labelName(node)
      if (name === "") throw new QueryError('invalid label name for grouping: ""', node)
      return name
    })
  }

  #matcher(node: SyntaxNode): Matcher {
    const value = this.#string(child(node, "StringLiteral"))
    if (node.name === "QuotedLabelName") return { name: nameLabel, op: "=", value }
    const op = this.#text(child(node, "MatchOp")) as Matcher["op"]
    const regex = op.endsWith("~") ? anchoredRegex(value) : undefined
    if (regex && !regex.ok) throw new QueryError(regex.error, node)
    return { name: this.#labelName(node.firstChild ?? node), op, value }
  }

  #operator(node: SyntaxNode): Operator {
    const symbol = childrenOf(node)[1] as SyntaxNode
    const op = this.#text(symbol).toLowerCase()
    if (symbol.name.startsWith("Trim")) {
      throw new QueryError(`operator "${op}" needs native histograms, which are not simulated`, symbol)
    }
    if (symbol.name.startsWith("Bit")) throw new QueryError(`the bitwise operator "${op}" is not simulated`, symbol)
    const fill = node.getChild("FillModifier")?.firstChild?.firstChild
    if (fill) throw this.#modifierNotSimulated(fill)
    const [keyword, names, group, copied] = childrenOf(node.getChild("MatchingModifierClause"))
    return {
      op: op as Operator["op"],
      returnsBool: node.getChild("BoolModifier") !== null,
      matching: { keepsNamed: keyword?.name === "On", names: this.#labelNames(names) },
      manySide: group && (group.name === "GroupLeft" ? "left" : "right"),
      copied: this.#labelNames(copied),
      from: symbol.from,
      to: symbol.to,
    }
  }

  #modifierNotSimulated(keyword: SyntaxNode): QueryError {
    return new QueryError(`the experimental modifier "${this.#text(keyword)}" is not simulated`, keyword)
  }
}

import {
  parse,
  type AndOr,
  type ArithmeticExpression,
  type ArithmeticFor,
  type Assignment as ParsedAssignment,
  type Case,
  type Command,
  type CommandNode,
  type CompoundList,
  type For,
  type If,
  type ParsedScript,
  type Pipeline,
  type PipelineNode,
  type Redirection,
  type Statement,
  type TestExpression,
  type While,
  type Word,
} from "unbash"
import { deepFreeze } from "../base/freeze.ts"
import { expandBraces } from "./braces.ts"
import { expandTilde, compileArithmetic, compileWord } from "./compile-words.ts"
import type { Dialect } from "./state.ts"
import { NotSimulated, type Assignment, type Redirect, type Script, type Step, type Text } from "./script.ts"

/**
 * The shell dialect, and whether a pipeline's commands run concurrently ("together") or one after another ("in turn").
 */
export interface CompileOptions {
  readonly dialect: Dialect
  readonly pipes: "together" | "in turn"
  /** Whether the code that will run the script supports background jobs (`&`). */
  readonly jobs?: boolean
}

/** Compiles a shell script. Returns a shell-style error for invalid syntax or a feature that is not simulated. */
export function compile(
  source: string,
  options: CompileOptions = { dialect: "sh", pipes: "in turn" },
): Script | { readonly error: string } {
  const script = parse(source)
  const [problem] = script.errors ?? []
  if (problem) return { error: `${options.dialect}: syntax error: ${problem.message}` }
  try {
    return deepFreeze(unitOf({ ...options, source }, (unit) => statements(unit, script.commands)))
  } catch (error) {
    if (error instanceof NotSimulated)
      return {
        error: `${options.dialect}: ${options.dialect === "sh" ? "syntax error: " : ""}"${error.message}" is not simulated`,
      }
    throw error
  }
}

function unitOf(options: Unit["options"], fill: (unit: Unit) => void): Script {
  const unit: Unit = { options, steps: [], slots: 0, loops: 0, enclosingLoops: [], tested: 0 }
  fill(unit)
  return unit.steps
}

interface Unit {
  readonly options: CompileOptions & { readonly source: string }
  readonly steps: Step[]
  slots: number
  loops: number
  /** The enclosing loops, innermost last, with the `continue` and `break` jumps that still need their targets. */
  readonly enclosingLoops: { readonly continues: number[]; readonly breaks: number[]; readonly depth: number }[]
  /**
   * The nesting depth of conditions, such as an `if` clause or the left side of `&&`. While it is above 0, a failure
   * does not trigger `set -e`.
   */
  tested: number
}

function statements(unit: Unit, commands: readonly Statement[]): void {
  for (const { command, background } of commands) {
    if (!background) andOr(unit, command)
    else if (unit.options.jobs)
      unit.steps.push({
        type: "job",
        body: unitOf(unit.options, (own) => andOr(own, command)),
        text: unit.options.source.slice(command.pos, command.end),
      })
    else throw new NotSimulated("&")
  }
}

const list = (unit: Unit, { commands }: CompoundList): void => statements(unit, commands)

function andOr(unit: Unit, node: PipelineNode | AndOr): void {
  if (node.type !== "AndOr") return pipeline(unit, node)
  node.commands.forEach((command, i) => {
    const skip = i === 0 ? undefined : placeholder(unit)
    const last = i === node.commands.length - 1
    if (!last) unit.tested++
    pipeline(unit, command)
    if (!last) unit.tested--
    if (skip !== undefined)
      unit.steps[skip] = { type: "unless", ok: node.operators[i - 1] === "&&", target: unit.steps.length }
  })
}

/** Adds a placeholder step, to be filled in once its jump target is known. */
function placeholder(unit: Unit): number {
  return unit.steps.push({ type: "jump", target: 0 }) - 1
}

function pipeline(unit: Unit, node: PipelineNode): void {
  if (node.type !== "Pipeline") return command(unit, node)
  const negated = node.prefixes.filter(({ type }) => type !== "Time").length % 2 === 1
  const timer = node.prefixes.some(({ type }) => type === "Time") ? unit.slots++ : undefined
  if (timer !== undefined) unit.steps.push({ type: "keep time", slot: timer })
  if (negated) unit.tested++
  if (unit.options.pipes === "together" && node.commands.length > 1) concurrentPipeline(unit, node)
  else sequentialPipeline(unit, node)
  if (timer !== undefined) unit.steps.push({ type: "print time", slot: timer })
  if (negated) {
    unit.tested--
    unit.steps.push({ type: "code", code: "negated" })
  }
}

/** Compiles a sequential pipeline, in which each command reads the previous one's captured output. */
function sequentialPipeline(unit: Unit, { commands }: Pipeline): void {
  commands.forEach((each, i) => {
    const slot = unit.slots
    const feeds = i < commands.length - 1
    if (feeds) unit.steps.push({ type: "capture", slot: unit.slots++ })
    command(unit, each)
    if (i > 0) unit.steps.push({ type: "close" })
    if (feeds) unit.steps.push({ type: "close" }, { type: "feed", slot })
  })
}

function concurrentPipeline(unit: Unit, { commands, operators }: Pipeline): void {
  const stages = commands.map((each, i) =>
    unitOf(unit.options, (stage) => {
      if (operators[i] !== "|&") return command(stage, each)
      stage.steps.push({ type: "redirect", redirects: [{ fd: 2, type: "same", as: 1 }] })
      command(stage, each)
      stage.steps.push({ type: "close" })
    }),
  )
  unit.steps.push({ type: "pipeline", stages, tested: unit.tested > 0 })
}

function command(unit: Unit, node: CommandNode): void {
  switch (node.type) {
    case "Command":
      return simple(unit, node)
    case "Redirected":
      unit.steps.push({ type: "redirect", redirects: node.redirects.flatMap((each) => redirect(unit, each)) })
      command(unit, node.command)
      return void unit.steps.push({ type: "close" })
    case "BraceGroup":
      return list(unit, node.body)
    case "Subshell":
      subshell(unit, () => list(unit, node.body))
      return check(unit)
    case "ArithmeticCommand":
      calculation(unit, node.expression, 1)
      return check(unit)
    case "ArithmeticFor":
      return countingLoop(unit, node)
    case "If":
      return condition(unit, node)
    case "While":
      return loop(unit, node)
    case "For":
      return each(unit, node)
    case "Case":
      return cases(unit, node)
    case "Function": {
      const { name, body } = node
      return void unit.steps.push({
        type: "define",
        name: name.value,
        body: unitOf(unit.options, (own) => (body.type === "CompoundList" ? list(own, body) : command(own, body))),
      })
    }
    case "TestCommand":
      unit.tested++
      testExpression(unit, node.expression)
      unit.tested--
      return check(unit)
    default:
      throw new NotSimulated(node.type)
  }
}

function check(unit: Unit): void {
  if (unit.tested === 0) unit.steps.push({ type: "check" })
}

/** Compiles an arithmetic command, `((…))`. `codeIfEmpty` is the exit code if there is no expression. */
function calculation(unit: Unit, expression: ArithmeticExpression | undefined, codeIfEmpty = 0): void {
  const sum = expression && compileArithmetic(expression, substitution(unit))
  unit.steps.push(sum ? { type: "calculate", sum } : { type: "code", code: codeIfEmpty })
}

/** Compiles a `[[ … ]]` expression. Words are not split in it, and the right side of `==` is a pattern. */
function testExpression(unit: Unit, node: TestExpression): void {
  switch (node.type) {
    case "TestGroup":
      return testExpression(unit, node.expression)
    case "TestNot":
      testExpression(unit, node.operand)
      if (node.negations.length % 2 === 1) unit.steps.push({ type: "code", code: "negated" })
      return
    case "TestLogical":
      return node.operands.forEach((each, i) => {
        const skip = i === 0 ? undefined : placeholder(unit)
        testExpression(unit, each)
        if (skip !== undefined)
          unit.steps[skip] = { type: "unless", ok: node.operator === "&&", target: unit.steps.length }
      })
    case "TestUnary":
      return testCommand(unit, [literal(node.operator), node.operand])
    default:
      if (node.operator === "=~") return matchesExpression(unit, node.left, node.right)
      if (!/^[=!]?=$/.test(node.operator)) return testCommand(unit, [node.left, literal(node.operator), node.right])
      return patternMatch(unit, node.left, node.right, node.operator === "!=")
  }
}

function matchesExpression(unit: Unit, left: Word, right: Word): void {
  // If the right side of `=~` has no quotes or expansions, its source text is the regular expression, backslashes
  // included.
  const isPlain = !/["'`]|\$[\w{(]/.test(right.text)
  const expression: Text = isPlain ? [{ type: "text", text: right.text, quoted: false }] : text(unit, right)
  unit.steps.push({ type: "regex", word: text(unit, left), expression })
}

const literal = (value: string): Word => ({ type: "Word", text: value, value, pos: 0, end: 0 })

const testCommand = (unit: Unit, words: readonly Word[]): void =>
  void unit.steps.push({
    type: "run",
    words: [literal("test"), ...words].map((word) => text(unit, word).map((part) => ({ ...part, quoted: true }))),
    assignments: [],
    redirects: [],
    tested: unit.tested > 0,
  })

function patternMatch(unit: Unit, left: Word, right: Word, negated: boolean): void {
  const [word, pattern] = [text(unit, left), text(unit, right)]
  const end = unit.steps.length + 4
  unit.steps.push(
    { type: "match", word, patterns: [pattern], target: end - 1 },
    { type: "code", code: negated ? 1 : 0 },
    { type: "jump", target: end },
    { type: "code", code: negated ? 0 : 1 },
  )
}

/** Compiles a subshell, whose variable changes are discarded when it ends. */
function subshell(unit: Unit, fill: () => void): void {
  const enters = placeholder(unit)
  fill()
  unit.steps[enters] = { type: "enter", end: unit.steps.push({ type: "leave" }) - 1 }
}

const text = (unit: Unit, word: Word): Text => expandTilde(compileWord(word, substitution(unit)))

/**
 * Returns a function that compiles a command substitution into steps that run before the word that contains it. That
 * function returns the slot that will hold the output.
 */
function substitution(unit: Unit): (script: ParsedScript) => number {
  return (script) => {
    const slot = unit.slots++
    unit.steps.push({ type: "capture", slot })
    subshell(unit, () => statements(unit, script.commands))
    unit.steps.push({ type: "close" })
    return slot
  }
}

function simple(unit: Unit, node: Command): void {
  const jumps = node.name?.value === "break" || node.name?.value === "continue" ? node.name.value : undefined
  if (jumps) return leaveLoop(unit, jumps, Number((node.args[0] as Word | undefined)?.value ?? 1))
  const assignments = node.prefix.flatMap((part) => (part.type === "Assignment" ? [assignment(unit, part)] : []))
  const words = [...(node.name ? [node.name] : []), ...node.args].flatMap((word) => argument(unit, word))
  const redirects = node.redirects.flatMap((part) => redirect(unit, part))
  unit.steps.push({ type: "run", words, assignments, redirects, tested: unit.tested > 0 })
}

function assignment(unit: Unit, { name, value, append = false, index }: ParsedAssignment): Assignment {
  if (value.type === "Word")
    return {
      type: "text",
      name,
      append,
      value: text(unit, value),
      index: index && { type: "value", text: text(unit, index) },
    }
  if (unit.options.dialect === "sh") throw new NotSimulated("(")
  return { type: "array", name, append, elements: value.elements.flatMap((word) => texts(unit, word)) }
}

/** Compiles a word in a list. Bash's brace expansion can turn it into several. */
const texts = (unit: Unit, word: Word): readonly Text[] =>
  (unit.options.dialect === "bash" ? expandBraces(word) : [word]).map((each) => text(unit, each))

/**
 * Compiles a command argument. If the parser reads it as an assignment, as in `export name=value`, the value is
 * expanded without field splitting.
 */
function argument(unit: Unit, word: Command["args"][number]): readonly Text[] {
  if (word.type === "Word") return texts(unit, word)
  if (word.value.type !== "Word" || word.index || word.append) throw new NotSimulated(word.text)
  const unsplit = text(unit, word.value).map((part) => ({ ...part, quoted: true }))
  return [[{ type: "text", text: `${word.name}=`, quoted: true }, ...unsplit]]
}

function redirect(unit: Unit, part: Redirection): readonly Redirect[] {
  if (part.type === "HereDoc")
    return [
      {
        fd: 0,
        type: "text",
        text: (part.operator === "<<-" ? withoutTabs : identity)(
          compileWord(
            {
              type: "Word",
              text: part.body.text,
              value: part.body.text,
              pos: 0,
              end: 0,
              ...(part.delimiter?.quoted
                ? { parts: [{ type: "SingleQuoted", text: "", value: part.body.text, pos: 0, end: 0 }] }
                : { parts: part.body.parts }),
            },
            substitution(unit),
          ),
        ),
      },
    ]
  if (!part.target || part.descriptor?.type === "FileDescriptorVariable") throw new NotSimulated(part.operator)
  const { operator, target, descriptor } = part
  if (part.type === "HereString")
    return [{ fd: 0, type: "text", text: [...text(unit, target), { type: "text", text: "\n", quoted: true }] }]
  const fd = descriptor?.value ?? (operator === "<" ? 0 : 1)
  if (fd > 2) throw new NotSimulated(`${fd}${operator}`)
  switch (operator) {
    case "<":
      return [{ fd, type: "from", file: text(unit, target) }]
    case ">":
    case ">>":
    case ">|":
      return [{ fd, type: "file", file: text(unit, target), append: operator === ">>" }]
    case "&>":
    case "&>>":
      return [
        { fd: 1, type: "file", file: text(unit, target), append: operator === "&>>" },
        { fd: 2, type: "same", as: 1 },
      ]
    case ">&":
      if (!/^[12]$/.test(target.value)) throw new NotSimulated(`>&${target.value}`)
      return [{ fd, type: "same", as: Number(target.value) }]
    default:
      throw new NotSimulated(operator)
  }
}

const identity = (body: Text): Text => body

/** `<<-` removes the tabs that indent a here-document. */
const withoutTabs = (body: Text): Text =>
  body.map((part, i) =>
    part.type === "text" ? { ...part, text: part.text.replace(i === 0 ? /(^|\n)\t+/g : /(\n)\t+/g, "$1") } : part,
  )

function condition(unit: Unit, node: If): void {
  const ends: number[] = []
  for (const { clause, then } of [node, ...node.elif]) {
    tested(unit, clause)
    const otherwise = placeholder(unit)
    list(unit, then)
    ends.push(placeholder(unit))
    unit.steps[otherwise] = { type: "unless", ok: true, target: unit.steps.length }
  }
  if (node.else) list(unit, node.else)
  else unit.steps.push({ type: "code", code: 0 })
  for (const end of ends) unit.steps[end] = { type: "jump", target: unit.steps.length }
}

function tested(unit: Unit, clause: CompoundList): void {
  unit.tested++
  list(unit, clause)
  unit.tested--
}

function loop(unit: Unit, { kind, clause, body }: While): void {
  repeat(unit, body, {
    test: () => tested(unit, clause),
    exit: (target) => ({ type: "unless", ok: kind === "while", target }),
  })
}

function countingLoop(unit: Unit, { initialize, test, update, body }: ArithmeticFor): void {
  calculation(unit, initialize)
  repeat(unit, body, {
    test: () => calculation(unit, test),
    exit: (target) => ({ type: "unless", ok: true, target }),
    update: () => calculation(unit, update),
  })
}

interface LoopParts {
  readonly test?: () => void
  /** Builds the step that jumps to `target`, the end of the loop, when the loop is done. */
  readonly exit: (target: number) => Step
  readonly update?: () => void
}

/** Compiles a loop. Its exit code is that of the last command of its body, or 0 if the body never ran. */
function repeat(unit: Unit, body: CompoundList, { test, exit, update }: LoopParts): void {
  const { steps } = unit
  const slot = unit.slots++
  const start = steps.push({ type: "keep success", slot })
  test?.()
  const leaves = placeholder(unit)
  const own = { continues: [], breaks: [], depth: depthOf(unit) }
  unit.enclosingLoops.push(own)
  list(unit, body)
  unit.enclosingLoops.pop()
  for (const jump of own.continues) steps[jump] = { type: "jump", target: steps.length }
  steps.push({ type: "keep code", slot })
  update?.()
  steps[leaves] = exit(steps.push({ type: "jump", target: start }))
  steps.push({ type: "restore code", slot })
  for (const jump of own.breaks) steps[jump] = { type: "jump", target: steps.length }
}

/** The number of captures, redirections and subshells open at the current step. */
const depthOf = ({ steps }: Unit): number =>
  steps.reduce(
    (depth, { type }) =>
      depth +
      (type === "capture" || type === "redirect" || type === "feed" || type === "enter"
        ? 1
        : type === "close" || type === "leave"
          ? -1
          : 0),
    0,
  )

function leaveLoop(unit: Unit, word: "break" | "continue", levels: number): void {
  const target = unit.enclosingLoops.at(-Math.max(1, levels)) ?? unit.enclosingLoops[0]
  if (!target) return void unit.steps.push({ type: "code", code: 0 })
  if (target.depth !== depthOf(unit)) throw new NotSimulated(word)
  unit.steps.push({ type: "code", code: 0 })
  const jumps = word === "break" ? target.breaks : target.continues
  jumps.push(placeholder(unit))
}

function each(unit: Unit, node: For): void {
  const loopNumber = unit.loops++
  const parameters: Text = [{ type: "variable", name: "@", quoted: true }]
  const words = node.wordlist?.flatMap((word) => texts(unit, word)) ?? [parameters]
  unit.steps.push({ type: "each", loop: loopNumber, words })
  repeat(unit, node.body, { exit: (target) => ({ type: "next", loop: loopNumber, name: node.name.value, target }) })
}

function cases(unit: Unit, node: Case): void {
  const word = text(unit, node.word)
  const ends: number[] = []
  for (const { pattern, body, terminator } of node.items) {
    if (terminator && terminator !== ";;") throw new NotSimulated(terminator)
    const patterns = pattern.map((each) => text(unit, each))
    const otherwise = placeholder(unit)
    if (body.commands.length === 0) unit.steps.push({ type: "code", code: 0 })
    list(unit, body)
    ends.push(placeholder(unit))
    unit.steps[otherwise] = { type: "match", word, patterns, target: unit.steps.length }
  }
  unit.steps.push({ type: "code", code: 0 })
  for (const end of ends) unit.steps[end] = { type: "jump", target: unit.steps.length }
}

import {
  approval,
  diagramViews,
  type Attack,
  type Block,
  type Case,
  type CodeBlock,
  type Prediction,
  type Step,
  type Template,
} from "../contract.ts"
import { isBrowserDirective, readPage } from "./browser.ts"
import { isDirection, withDirective } from "./direction.ts"
import { templateOf, type Markdown, type Node, type NodeOf } from "./markdown.ts"
import { blocksOf, lineOf, inlinesOf, type ReportProblem } from "./blocks.ts"
import { isPanelsDirective, readPanelIds } from "./panels.ts"
import { readEdited } from "./edit.ts"
import { experimentSourceIn, readExperimentFile } from "./experiment.ts"
import { isAssertDirective, readAssertions } from "./assertion.ts"
import { commandsIn } from "../../../machine/shell/lines.ts"
import { filledIn } from "../expressions.ts"

/** A step with its starting line in the file. */
export type LocatedStep = Step & { readonly line: number }

/** A hint that is not yet attached to its check. */
export interface Hint {
  readonly type: "hint"
  readonly line: number
  /** The goal that the hint is for. If empty, it is the goal of the preceding check. */
  readonly for: string
  readonly blocks: readonly Block[]
}

export type LocatedCase = Case & { readonly type: "case"; readonly line: number }

/** What a directive or a paragraph of a lesson becomes. */
export type LessonItem = LocatedStep | Hint | LocatedCase

type Directive = NodeOf<"containerDirective" | "leafDirective">

/** The context for reading one directive. */
interface DirectiveContext {
  readonly children: readonly Node[]
  readonly blocks: readonly Block[]
  /** An attribute's value, or "" if it is absent. A missing required attribute has already been reported. */
  readonly text: (name: string) => string
  readonly template: (name: string) => Template
  readonly report: ReportProblem
  readonly line: number
  readonly source: Markdown
}

interface DirectiveSpec {
  /** The required attributes (`needs`) and the optional ones (`takes`). */
  readonly needs: readonly string[]
  readonly takes: readonly string[]
  /** Whether its lists are data, such as choices, and so not part of its text. */
  readonly hasList?: true
  readonly read: (reading: DirectiveContext) => Step | Omit<Hint, "line"> | Omit<LocatedCase, "line">
}

/** All directives, by name. */
const directives: Readonly<Record<string, DirectiveSpec>> = {
  mark: { needs: ["id"], takes: [], read: ({ text, blocks }) => ({ type: "mark", id: text("id"), blocks }) },
  predict: {
    needs: ["id"],
    takes: ["answer", "measure", "unit", "order", "last"],
    hasList: true,
    read: readPrediction,
  },
  run: { needs: ["until"], takes: ["speed", "id", "expect"], read: readRun },
  explain: { needs: ["for"], takes: [], read: ({ text, blocks }) => ({ type: "explain", for: text("for"), blocks }) },
  spotlight: { needs: ["on"], takes: ["asks", "line"], read: readSpotlight },
  check: { needs: ["goal"], takes: ["edit", "at", "namespace"], read: readTask },
  requirement: { needs: ["goal", "title"], takes: ["edit", "at", "namespace"], read: readTask },
  attack: { needs: ["id"], takes: ["speed", "compare"], hasList: true, read: readAttack },
  experiment: { needs: ["id", "file"], takes: [], read: readExperimentStep },
  case: {
    needs: ["id", "file", "answer"],
    takes: ["prints", "order", "last", "change", "shows"],
    hasList: true,
    read: readCase,
  },
  hint: { needs: [], takes: ["for"], read: ({ text, blocks }) => ({ type: "hint", for: text("for"), blocks }) },
  debrief: { needs: [], takes: [], read: ({ blocks }) => ({ type: "debrief", blocks }) },
}

/** The steps, hints and cases of a document, in order. Markdown between directives becomes text steps. */
export function stepsIn(source: Markdown, report: ReportProblem): readonly LessonItem[] {
  const steps: LessonItem[] = []
  let pending:
    | { readonly fields: Pick<Step, "diagram" | "browser" | "panels" | "assertions">; readonly line: number }
    | undefined
  for (const node of source.root.children) {
    const line = lineOf(node)
    const fields = pending?.fields
    if (isBrowserDirective(node)) pending = { fields: { ...fields, browser: readPage(node, source, report) }, line }
    else if (isPanelsDirective(node)) pending = { fields: { ...fields, panels: readPanelIds(node, report) }, line }
    else if (isAssertDirective(node)) {
      const assertions = [...(fields?.assertions ?? []), ...readAssertions(node, report)]
      pending = { fields: { ...fields, assertions }, line }
    } else if (isDirection(node))
      pending = { fields: { ...fields, diagram: withDirective(fields?.diagram, node, source, report) }, line }
    else
      for (const step of readNode(node, source, report)) {
        const isStep = step.type !== "hint" && step.type !== "case"
        steps.push(isStep ? { ...step, ...pending?.fields } : step)
        if (isStep) pending = undefined
      }
  }
  if (pending)
    report(
      pending.line,
      "::assert, ::panels, ::browser, ::diagram and ::callout must come before the step that they belong to",
    )
  return steps
}

function readNode(node: Node, source: Markdown, report: ReportProblem): readonly LessonItem[] {
  if (node.type === "containerDirective" || node.type === "leafDirective") return readDirective(node, source, report)
  if (isBroken(node)) {
    report(lineOf(node), "invalid directive; check that its quotes and braces are closed")
    return []
  }
  const blocks = blocksOf([node], source, report)
  return blocks.length === 0 ? [] : [{ type: "words", blocks, line: lineOf(node) }]
}

const isBroken = (node: Node): boolean =>
  node.type === "paragraph" && node.children[0]?.type === "text" && /^::+\w*/.test(node.children[0].value)

function readDirective(node: Directive, source: Markdown, report: ReportProblem): readonly LessonItem[] {
  const line = lineOf(node)
  const spec = Object.hasOwn(directives, node.name) ? directives[node.name] : undefined
  if (!spec) {
    report(line, `there is no directive ${node.name}; there are ${Object.keys(directives).join(", ")}`)
    return []
  }
  const { needs, read } = spec
  const takes = ["hint", "case"].includes(node.name) ? spec.takes : [...spec.takes, "view"]
  const attributes = new Map(Object.entries(node.attributes ?? {}).map(([name, value]) => [name, value ?? ""]))
  for (const name of attributes.keys())
    if (!needs.includes(name) && !takes.includes(name))
      report(line, `is unknown; ${node.name} takes ${[...needs, ...takes].join(", ") || "nothing"}`, name)
  for (const name of needs) if (!attributes.get(name)) report(line, "is missing", name)
  const text = (name: string): string =>
    templateOf(attributes.get(name) ?? "", source)
      .map((part) => (typeof part === "string" ? part : part.value))
      .join("")
  const template = (name: string): Template => templateOf(attributes.get(name) ?? "", source)
  const children: readonly Node[] = node.children
  const blocks = blocksOf(spec.hasList ? children.filter(({ type }) => type !== "list") : children, source, report)
  const view = diagramViews.find((id) => id === text("view"))
  if (attributes.has("view") && !view) report(line, `must be one of ${diagramViews.join(", ")}`, "view")
  return [{ ...read({ children, blocks, text, template, report, line, source }), ...(view && { view }), line }]
}

/**
 * Reads a spotlight, which highlights an element of the diagram. It may have a button, whose label is in `asks` and
 * whose command is in `line`: `asks="Delete me" line="kubectl delete pod web-1"`, or just `asks="Why am I here?"`.
 */
function readSpotlight({ text, template, blocks, report, line }: DirectiveContext): Step {
  const words = text("asks")
  if (words === "" && text("line") !== "") report(line, "needs a button label in asks", "line")
  return {
    type: "spotlight",
    on: template("on"),
    wish: words === "" ? undefined : { words, line: text("line") === "" ? undefined : template("line") },
    blocks,
  }
}

function readTask({ text, blocks, report, line }: DirectiveContext): Step {
  const title = text("title")
  const edited = readEdited(text, (message, field) => report(line, message, field))
  return { type: "check", goal: text("goal"), ...(title && { title }), ...edited, blocks, hints: [] }
}

/** Checks the id and the file of an experiment or a case. */
function readSource({ text, report, line, source: { files } }: DirectiveContext): Case["source"] {
  const [id, file] = [text("id"), text("file")]
  if (!/^([a-z][a-z\d-]{0,59})?$/.test(id))
    report(line, "must start with a letter, and have at most 60 lowercase letters, digits and hyphens", "id")
  if (file !== "" && (file.includes("/") || !Object.hasOwn(files, file)))
    report(line, `there is no file ${file} beside lesson.md`, "file")
  return experimentSourceIn(files, file)
}

const isConsole = (block: Block): block is CodeBlock => block.type === "code" && block.language === "console"

const commandsAmong = (blocks: readonly Block[]): readonly string[] =>
  blocks.filter(isConsole).flatMap((block) => commandsIn(filledIn(block.text, new Map())))

function readCase(context: DirectiveContext): Omit<LocatedCase, "line"> {
  const { children, text, blocks, report, line, source } = context
  const question = readPrediction({ ...context, blocks: blocks.filter((block) => !isConsole(block)) })
  const commands = commandsAmong(blocks)
  const read = { type: "case", question, source: readSource(context), commands, prints: text("prints") } as const
  const [step, shows] = [text("change"), text("shows")]
  if (step === "") {
    if (shows !== "") report(line, "is only for a review, which names its step in change", "shows")
    return read
  }
  // The commands above the choices run before the change, and those below them at the end.
  const above = children.slice(
    0,
    children.findIndex(({ type }) => type === "list"),
  )
  const commandsBefore = commandsAmong(blocksOf(above, source, () => undefined))
  return {
    ...read,
    question: { ...question, last: [...(question.last ?? []), approval] },
    commands: commands.slice(commandsBefore.length),
    review: { step, shows, commandsBefore },
  }
}

function readExperimentStep(context: DirectiveContext): Step {
  const { text, blocks } = context
  const source = readSource(context)
  const { settings, solution } = readExperimentFile(source)
  return { type: "experiment", id: text("id"), source, settings, solution, blocks, hints: [] }
}

const speeds = { usual: 10, max: 1_000 } as const

function speedOf({ text, report, line }: DirectiveContext): number {
  const speed = text("speed") === "" ? speeds.usual : Number(text("speed"))
  if (!(speed > 0 && speed <= speeds.max))
    report(line, `must be a number up to ${speeds.max} (times real time)`, "speed")
  return speed
}

function readRun(context: DirectiveContext): Step {
  const { text, blocks } = context
  const [id, expect] = [text("id"), text("expect")]
  return {
    type: "run",
    ...(id && { id }),
    ...(expect && { expect }),
    until: text("until"),
    speed: speedOf(context),
    blocks,
  }
}

const itemsIn = (children: readonly Node[]): readonly NodeOf<"listItem">[] =>
  children.flatMap((node) => (node.type === "list" ? node.children : []))

/** Reads an attack and the rows of its report, each in the form `- GOAL: What is tested`. */
function readAttack(context: DirectiveContext): Attack {
  const { children, text, blocks, report, line, source } = context
  const goals = itemsIn(children).map((item) => {
    const row = readItem(item, source, report)
    if (row.id === "") report(lineOf(item), "a row must start with its goal and a colon: - drained: A node is drained")
    return row
  })
  if (goals.length === 0) report(line, "an attack needs a list of its goals: - drained: A node is drained")
  const compares = text("compare").match(/[^\s,]+/g)
  if (compares && compares.length !== 2) report(line, "must name two workloads", "compare")
  return {
    type: "attack",
    id: text("id"),
    speed: speedOf(context),
    ...(compares && { compares }),
    goals,
    blocks,
    hints: [],
  }
}

/** Reads the question and its list of choices, each in the form `- a: Its Pods are deleted`. */
function readPrediction({ children, text, blocks, report, line, source }: DirectiveContext): Prediction {
  const choices = itemsIn(children).map((item) => readChoice(item, source, report))
  const [answer, measure, unit] = [text("answer"), text("measure"), text("unit")]
  if ((answer === "") === (measure === "")) report(line, "a prediction needs either an answer or a measure")
  if (choices.length === 0 && (measure === "" || unit === ""))
    report(line, "a prediction without choices needs a measure and a unit")
  if (choices.length > 0 && answer !== "" && !choices.some(({ id }) => id === answer))
    report(line, `${answer} is not one of the choices`, "answer")
  if (!["", "fixed"].includes(text("order"))) report(line, "must be fixed, or left out to shuffle the choices", "order")
  const last = text("last").match(/[^\s,]+/g) ?? []
  for (const each of last)
    if (!choices.some(({ id }) => id === each)) report(line, `${each} is not one of the choices`, "last")
  const truth = measure === "" ? answer : { value: measure }
  return {
    type: "predict",
    id: text("id"),
    blocks,
    choices,
    unit,
    truth,
    ...(last.length > 0 && { last }),
    ...(text("order") === "fixed" && { isOrderFixed: true }),
  }
}

/** Reads a list item in the form `ID: Text`. The id is "" if it is missing. */
function readItem(item: NodeOf<"listItem">, source: Markdown, report: ReportProblem): Attack["goals"][number] {
  const [paragraph] = item.children
  const [first, ...rest] = paragraph?.type === "paragraph" ? inlinesOf(paragraph.children, source, report) : []
  const [, id = "", begin = ""] = /^([\w-]+):\s*(.*)$/s.exec(typeof first === "string" ? first : "") ?? []
  return { id, words: begin === "" ? rest : [begin, ...rest] }
}

function readChoice(item: NodeOf<"listItem">, source: Markdown, report: ReportProblem): Prediction["choices"][number] {
  const { id, words } = readItem(item, source, report)
  if (id === "") report(lineOf(item), "a choice must start with its id and a colon: - a: Its Pods are deleted")
  const feedback = item.children.flatMap((node) =>
    node.type === "blockquote" ? blocksOf(node.children, source, report) : [],
  )
  return { id, words, ...(feedback.length > 0 && { feedback }) }
}

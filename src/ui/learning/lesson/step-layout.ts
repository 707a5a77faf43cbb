// Decides from a step's content what the stage shows.
import { codeIn } from "../../../teaching/lessons/code-blocks.ts"
import type { Block, CodeBlock, Lesson, Step } from "../../../teaching/lessons/contract.ts"
import { filledIn, inlinesIn, isManifest } from "../../../teaching/lessons/expressions.ts"
import { isRequirement } from "../../../teaching/lessons/lesson-state.ts"
import type { Tab } from "../../view-state/panes.ts"
import type { Part } from "../../../teaching/lessons/parts.ts"

export interface StepLayout {
  /** "task-editor" has the step's own manifest, file or object, and "editor" the learner's files. */
  readonly editor: "task-editor" | "editor" | undefined
  readonly hasTerminal: boolean
  readonly hasTimeline: boolean
  /** A project is one piece of work, which keeps these tools in all its parts. */
  readonly projectTools: readonly Tab[]
  /** What a phone shows below the task. */
  readonly surface: Tab | "diagram"
  /** The steps whose editors move from the text to the stage, by index. */
  readonly edited: readonly number[]
}

export interface StepPlace {
  readonly part: Part
  readonly previous: Part | undefined
  /** Whether the learner is reading the part's outcome. */
  readonly isFinished: boolean
  /** Whether an attack that compares two workloads has started. */
  readonly isComparing: boolean
  /** Whether editors stay in the text, where they are in reading order. */
  readonly editsInText: boolean
}

const isCommand = ({ language }: CodeBlock): boolean => language === "console"

const isEditable = (code: CodeBlock): boolean =>
  !isCommand(code) && (code.file !== undefined || isManifest(code.language, filledIn(code.text, new Map())))

const hasEditor = (step: Step): boolean =>
  "edit" in step || "editedFile" in step || codeIn(step.blocks).some(isEditable)

const blocksOf = (steps: readonly Step[]): readonly Block[] => steps.flatMap(({ blocks }) => blocks)

export const givesCommand = (steps: readonly Step[]): boolean => codeIn(blocksOf(steps)).some(isCommand)

const linksIn = (steps: readonly Step[]): readonly string[] =>
  inlinesIn(blocksOf(steps)).flatMap((inline) => (typeof inline === "object" && "to" in inline ? [inline.to] : []))

const mentionsKubectl = (blocks: readonly Block[]): boolean =>
  inlinesIn(blocks).some(
    (inline) =>
      typeof inline === "object" && "text" in inline && filledIn(inline.text, new Map()).startsWith("kubectl "),
  )

/** A site that refreshes by itself is shown below a phone's diagram. */
const opensPage = ({ browser }: Step): boolean => Boolean(browser?.url.length && !browser.autoRefresh)

type Content = Pick<Lesson, "steps" | "cluster">

const diagramOnly: StepLayout = {
  editor: undefined,
  hasTerminal: false,
  hasTimeline: false,
  projectTools: [],
  surface: "diagram",
  edited: [],
}

function projectToolsOf({ steps, cluster }: Content): readonly Tab[] {
  if (!steps.some(isRequirement)) return []
  // A project that begins without a cluster is done in the machines' shells, and has nothing to apply.
  return cluster["setup"] === "manual" ? ["terminal"] : ["editor", "terminal"]
}

export function stepLayout(lesson: Content, place: StepPlace): StepLayout {
  if (place.part.tasks.length === 0 || place.isComparing) return diagramOnly
  const layout = layoutOfWork(lesson, place)
  if (!place.isFinished) return layout
  // An outcome is about the cluster, so the diagram gets the editor's room.
  const results = stepsAt(lesson, place.part.results)
  const watchesSite = stepsAt(lesson, [...place.part.text, ...place.part.tasks, ...place.part.results]).some(
    ({ browser }) => browser?.autoRefresh,
  )
  const showsDiagram =
    layout.editor !== undefined || watchesSite || results.some(({ diagram }) => diagram?.callouts !== undefined)
  return {
    ...layout,
    editor: undefined,
    hasTerminal: layout.hasTerminal || givesCommand(results) || linksIn(results).includes("view:terminal"),
    hasTimeline: layout.hasTimeline || linksIn(results).some((to) => to.startsWith("#")),
    surface: showsDiagram ? "diagram" : layout.surface,
  }
}

const stepsAt = ({ steps }: Pick<Lesson, "steps">, indexes: readonly number[]): readonly Step[] =>
  indexes.map((index) => steps[index] as Step)

function layoutOfWork(lesson: Content, { part, previous, editsInText }: StepPlace): StepLayout {
  const steps = stepsAt(lesson, [...part.text, ...part.tasks])
  const hints = steps.flatMap((step) => ("hints" in step ? step.hints.flat() : []))
  const links = linksIn(steps)
  const isOneClick =
    steps.some((step) => step.type === "spotlight" && step.wish !== undefined) && codeIn(hints).length === 0
  const isTask = steps.some(({ type }) => type === "check" || type === "read") && !isOneClick

  // Beside a task that has an editor of its own, a manifest in the text is an example to read.
  const [inTasks = [], inText = []] = [part.tasks, part.text].map((indexes) =>
    indexes.filter((index) => hasEditor(lesson.steps[index] as Step)),
  )
  const edited = inTasks.length > 0 || !isTask ? inTasks : inText
  const asksToWrite = edited.length > 0 || links.includes("view:editor")
  const isSolvedByFile = isTask && !givesCommand(stepsAt(lesson, part.tasks)) && codeIn(hints).some(isEditable)
  const taskEditor = editsInText ? undefined : "task-editor"
  const editor = edited.length > 0 ? taskEditor : asksToWrite || isSolvedByFile ? "editor" : undefined

  const isTyped = isTask && !asksToWrite
  // If commands are all the help that there is, they are only another way to make the edit.
  const relevantHints = codeIn(hints).every(isCommand) ? hints.filter(({ type }) => type !== "code") : hints
  const alsoTypes =
    isTask && (mentionsKubectl([...blocksOf(steps), ...relevantHints]) || codeIn(relevantHints).some(isCommand))
  // A question, a run or a repair without an example is often about the output of the command before it.
  const before = stepsAt(lesson, previous ? [...previous.text, ...previous.tasks, ...previous.results] : [])
  const isRepair = steps.some((step) => "edit" in step) && codeIn(blocksOf(steps)).length === 0
  const readsOutput =
    (isRepair || steps.some(({ type }) => type === "predict" || type === "run")) && givesCommand(before)
  return {
    editor,
    hasTerminal: isTyped || alsoTypes || readsOutput || givesCommand(steps) || links.includes("view:terminal"),
    hasTimeline: editor === undefined && links.some((to) => to.startsWith("#")),
    projectTools: projectToolsOf(lesson),
    surface: editor ?? (isTyped ? "terminal" : steps.some(opensPage) ? "browser" : "diagram"),
    edited: editsInText ? [] : edited,
  }
}

import { deployOperatorCommand, isOperatorFile } from "../../../core/base/operator-file.ts"
import type { Block, CodeBlock, Lesson, Step } from "../contract.ts"
import { filledIn, isManifest } from "../expressions.ts"

/** A command that a lesson shows, or the command that applies a manifest that it shows. */
export interface ShownCommand {
  readonly line: string
  readonly stdin?: string
  readonly host?: string | undefined
  /** The text expects the command to fail. */
  readonly fails: boolean
}

/** The commands of a step and of its hints, in reading order. */
export function shownCommands(
  lesson: Pick<Lesson, "steps">,
  step: Step,
  values: ReadonlyMap<string, string>,
): readonly ShownCommand[] {
  return codeOf(step).flatMap(({ language, text: template, host, file, expects }): readonly ShownCommand[] => {
    const text = filledIn(template, values)
    const fails = expects === "fails"
    if (language === "console") return commandsIn(text).map((line) => ({ line, host, fails }))
    const dryRun = expects === "example" ? " --dry-run=server" : ""
    if (file !== undefined && isOperatorFile(file, text))
      return [{ line: `cat > ${file} && ${deployOperatorCommand(file)}${dryRun}`, stdin: `${text}\n`, fails }]
    const apply = { line: `kubectl apply -f -${dryRun}`, stdin: text, fails }
    if (file === undefined) return isManifest(language, text) ? [apply] : []
    const save = { line: `cat > ${file}`, stdin: `${text}\n`, fails: false }
    return isManifest(language, text) && (expects !== undefined || !isNamedInCommand(lesson, file))
      ? [save, apply]
      : [save]
  })
}

/** The command of a spotlight's button, if that button is how the task after it is done. */
export function buttonCommand(
  step: Step,
  next: Step | undefined,
  values: ReadonlyMap<string, string>,
): readonly ShownCommand[] {
  const line = step.type === "spotlight" ? step.wish?.line : undefined
  return line && next?.type === "check" && codeOf(next).length === 0
    ? [{ line: filledIn(line, values), fails: false }]
    : []
}

const codeOf = (step: Step): readonly CodeBlock[] =>
  codeIn([...step.blocks, ...("hints" in step ? step.hints.flat() : [])])

/** Whether the lesson has a command of its own that uses the file. */
const isNamedInCommand = ({ steps }: Pick<Lesson, "steps">, file: string): boolean =>
  steps.flatMap(codeOf).some(({ language, text }) => language === "console" && filledIn(text, new Map()).includes(file))

/** The code blocks among these blocks, in reading order. */
export const codeIn = (blocks: readonly Block[]): readonly CodeBlock[] =>
  blocks.flatMap((block) => {
    if (block.type === "list") return codeIn(block.items.flat())
    if (block.type === "quote") return codeIn(block.blocks)
    return block.type === "code" ? [block] : []
  })

/** One command a line, except for continued lines. A block with a heredoc runs as a whole. */
const commandsIn = (text: string): readonly string[] =>
  text.includes("<<") ? [text] : text.split(/(?<!\\)\n/).filter((line) => line.trim() !== "")

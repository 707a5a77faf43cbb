import { deployOperatorCommand, isOperatorFile } from "../../../core/base/operator-file.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { seconds } from "../../../core/base/time.ts"
import { commandsIn } from "../../../machine/shell/lines.ts"
import { singleQuoted } from "../../../machine/shell/quote.ts"
import { codeOf, targetOf } from "../code-blocks.ts"
import type { EditedObject, Lesson, Step } from "../contract.ts"
import type { LessonState } from "../lesson-state.ts"
import { readChange } from "../read/edit.ts"
import { filledIn, isManifest } from "../expressions.ts"

/** A command that a lesson shows, or the command that applies a manifest that it shows. */
export interface ShownCommand {
  readonly line: string
  readonly stdin?: string
  readonly host?: string | undefined
  /** The text expects the command to fail. */
  readonly fails: boolean
  /** The text that the command saves or applies. A learner has it in the editor, and does not type the command. */
  readonly shows?: ShownText
}

export interface ShownText {
  readonly text: string
  readonly file?: string | undefined
  /** Set if the text is a change to this object. */
  readonly edit?: EditedObject
  /** The path of the field that matters. */
  readonly at?: readonly string[] | undefined
}

/** The pause after each command that is copied from the text. */
export const readingTime = seconds(5)

const validationFlag = " --dry-run=server"

/** Whether the command only validates a manifest that the learner is to change, and so is no part of a solution. */
export const validatesExample = ({ line, stdin }: ShownCommand): boolean =>
  line.endsWith(validationFlag) && (stdin !== undefined || line.startsWith("kubectl patch "))

/** The commands of a step and of its hints, in reading order. */
export function shownCommands(
  lesson: Pick<Lesson, "steps">,
  step: Step,
  values: ReadonlyMap<string, string>,
): readonly ShownCommand[] {
  return codeOf(step).flatMap((block): readonly ShownCommand[] => {
    const { language, text: template, host, file, expects, isChange, at } = block
    const text = filledIn(template, values)
    const fails = expects === "fails"
    if (language === "console") return commandsIn(text).map((line) => ({ line, host, fails }))
    const dryRun = expects === "example" ? validationFlag : ""
    if (isChange && step.type === "check" && step.edit) {
      const patch = singleQuoted(JSON.stringify(changePatch(step.edit.at, text)))
      const [field = ""] = Object.keys(readChange(text))
      const shows = { text, edit: step.edit, at: [...step.edit.at, field] }
      return [{ line: `kubectl patch ${targetOf(step.edit)} --type=json -p ${patch}${dryRun}`, fails, shows }]
    }
    const shows = { text: file === undefined ? text : `${text}\n`, file, at }
    if (file !== undefined && isOperatorFile(file, text))
      return [{ line: `cat > ${file} && ${deployOperatorCommand(file)}${dryRun}`, stdin: `${text}\n`, fails, shows }]
    const apply = { line: `kubectl apply -f -${dryRun}`, stdin: text, fails, shows }
    if (file === undefined) return isManifest(language, text) ? [apply] : []
    const save = { line: `cat > ${file}`, stdin: `${text}\n`, fails: false, shows }
    return isManifest(language, text) && (expects !== undefined || !isNamedInCommand(lesson, file))
      ? [save, apply]
      : [save]
  })
}

/** The commands of an open step and its hints, or of the button that does its task. */
export function taskCommands(
  lesson: Pick<Lesson, "steps">,
  position: number,
  values: LessonState["values"],
): readonly ShownCommand[] {
  const valuesOf = (index: number): ReadonlyMap<string, string> => new Map(Object.entries(values[index] ?? {}))
  const [before, step] = [lesson.steps[position - 1], lesson.steps[position]]
  const button = before ? buttonCommand(before, step, valuesOf(position - 1)) : []
  return step ? [...button, ...shownCommands(lesson, step, valuesOf(position))] : []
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

/** The JSON patch that makes the change of a `change` block to the mapping at a path. */
export function changePatch(at: readonly string[], text: string): readonly JsonObject[] {
  const fields = readChange(text)
  return Object.entries(typeof fields === "string" ? {} : fields).flatMap(([name, value]): readonly JsonObject[] => {
    const path = ["", ...at, name.replaceAll("~", "~0").replaceAll("/", "~1")].join("/")
    const add = { op: "add", path, value }
    // Removing an absent field is an error, so it is added first.
    return value === null ? [add, { op: "remove", path }] : [add]
  })
}

/** Whether the lesson has a command of its own that uses the file. */
const isNamedInCommand = ({ steps }: Pick<Lesson, "steps">, file: string): boolean =>
  steps.flatMap(codeOf).some(({ language, text }) => language === "console" && filledIn(text, new Map()).includes(file))

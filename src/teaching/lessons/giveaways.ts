// A value of the solution that a message gives away counts as a hint.
import { codeOf } from "./code-blocks.ts"
import { filledIn } from "./expressions.ts"
import { givenCode, proseOf, stepsOfTask, type LessonTask } from "./task-text.ts"

const wordsOf = (text: string): readonly string[] => text.match(/\w(?:[\w.-]*\w)?/g) ?? []

/** The lines that name the kind, keys, and comments. */
const yamlSyntax = /^(apiVersion|kind):.*|[\w./-]+:(?=\s|$)|#.*/gm
/** A program with its subcommand and the type of object, and flags. */
const commandSyntax = /^\S+( [a-z]+){0,2}|\s--?[\w-]+/gm

/** The values in the task's hints that neither its text gives nor the learner has `entered`. */
export function valuesToFind(task: LessonTask, entered: string): readonly string[] {
  const known = new Set(wordsOf([proseOf(task), ...givenCode(task), entered].join(" ")))
  const hinted = stepsOfTask(task)
    .slice(-1)
    .flatMap(({ step, values }) =>
      codeOf(step).flatMap(({ language, text }) =>
        wordsOf(filledIn(text, values).replaceAll(language === "console" ? commandSyntax : yamlSyntax, "")),
      ),
    )
  // A single digit is in many messages by chance.
  return [...new Set(hinted)].filter((value) => value.length > 1 && !known.has(value))
}

/** Code, a label, or a word with a digit or a dot. Any other word may be there by chance. */
const valueInProse = /`[^`]*`|\S*(?:[\d=]|\w\.\w)\S*/g

export const givesAway = (message: string, values: readonly string[]): boolean =>
  (message.match(valueInProse) ?? []).flatMap(wordsOf).some((word) => values.includes(word))

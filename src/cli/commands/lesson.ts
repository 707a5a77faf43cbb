import { existsSync } from "node:fs"
import { join } from "node:path"
import type { Command } from "../command.ts"
import { checkLesson } from "../check-lesson.ts"
import { builtinLessons, labFoldersIn, lessonFoldersIn } from "../lesson-folders.ts"
import { CliError, reportingErrors } from "../errors.ts"
import { integerFlag, parseFlags } from "../flags.ts"
import { preview } from "../site/preview.ts"
import { createLesson } from "../templates.ts"
import { startTranslation } from "../translate-lesson.ts"
import { labIndexFile } from "../../teaching/lessons/labs/folder.ts"
import { invocation } from "../invocation.ts"

/**
 * The default port of `orrery lesson preview`. It differs from that of `orrery start`, so that drafts get browser
 * storage of their own.
 */
const previewPort = "4180"
const seedsMax = 1_000
const pauseSecondsMax = 3_600
const usage = `Usage: orrery lesson new DIR
       orrery lesson preview DIR [--port PORT]
       orrery lesson translate DIR LANGUAGE
       orrery lesson check [DIR] [--seeds N] [--only FILE] [--pause N] [--verbose]`

/** `orrery lesson`: creates, previews or checks lessons. */
export const lessonCommand: Command = {
  name: "lesson",
  summary: "Create, preview or check lessons",
  help: `${usage}

  new DIR      Create a small working lesson in a new directory
  preview DIR  Serve a lesson or a course directory, and reload the page when a file changes
  --port PORT  Port of the preview (default: ${previewPort}, or the next free port)
  translate    Create lesson.LANGUAGE.md with the lesson's text, for a translator
  check [DIR]  Check a lesson or a directory of lessons (default: the built-in lessons). The solution
               must pass, doing nothing must not, and each wrong answer must get its feedback.
               A literal learner then does only what the tasks say, and warns where it gets stuck
  --seeds N    Number of seeds to check (default: 5)
  --only FILE  Run only this attempt, such as solve.txt; can be repeated. "--only literal" runs the
               literal learner, and fails if it warns. "--only cases" checks the cases
  --pause N    Let N simulated seconds pass before each question and task, as a slow reader would
  --verbose    Print each command, its output, the values in the text and the panels

A folder with the index.json of a Killercoda or Katacoda lab counts as a lesson. It is checked once,
with the commands in its text or in solutions/STEP.sh, so --seeds, --only and --pause do not apply.

Exits with 1 if a check fails, and with 2 if a file is invalid.`,
  run: (args) => reportingErrors("lesson", () => runLesson(args)),
}

function runLesson(args: readonly string[]): number | Promise<number> {
  const { values, positionals } = parseFlags({
    args: [...args],
    allowPositionals: true,
    options: {
      seeds: { type: "string", default: "5" },
      only: { type: "string", multiple: true },
      pause: { type: "string", default: "0" },
      port: { type: "string" },
      verbose: { type: "boolean" },
    },
  })
  const seeds = integerFlag("seeds", values.seeds, 1, seedsMax)
  const pauseSeconds = integerFlag("pause", values.pause, 0, pauseSecondsMax)
  const [verb, name, extra] = positionals
  if (verb === "new" && name !== undefined && extra === undefined) {
    console.log(`Created ${createLesson(name)}. Edit it, then run: ${invocation()} lesson check ${name}`)
    return 0
  }
  if (verb === "translate" && name !== undefined && extra !== undefined && positionals.length === 3)
    return startTranslation(name, extra)
  if (verb === "preview" && name !== undefined && extra === undefined) {
    const port = integerFlag("port", values.port ?? previewPort, 0, 65_535)
    return preview(name, { host: "localhost", port, strictPort: values.port !== undefined })
  }
  if (verb !== "check" || extra !== undefined)
    throw new CliError(`expected "new DIR", "preview DIR", "translate DIR LANGUAGE" or "check [DIR]"\n${usage}`)
  const directory = name ?? builtinLessons
  const folders = existsSync(join(directory, "lesson.md"))
    ? [directory]
    : [...lessonFoldersIn(directory), ...labFoldersIn(directory)]
  const index = join(directory, labIndexFile)
  if (folders.length === 0 && existsSync(index))
    throw new CliError(`${index} is not a lab's: it must be valid JSON, with the field "details" or "backend"`)
  if (folders.length === 0)
    throw new CliError(`no lesson.md found in ${directory} or its subdirectories, and no index.json of a lab`)
  return Math.max(...folders.map((folder) => checkLesson(folder, { ...values, seeds, pauseSeconds })))
}

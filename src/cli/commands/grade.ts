import { availableParallelism } from "node:os"
import { classCsv, classJson, hasNoWork, isFlagged } from "../../worker/grading/sheets/class-report.ts"
import { gradeClass } from "../../worker/grading/sheets/class-sheet.ts"
import { forSpreadsheet } from "../../worker/grading/sheets/csv.ts"
import { cachedGrader } from "../../worker/grading/sheets/cached-grader.ts"
import type { Verification, VerifyRequest } from "../../worker/protocol/class-sheet.ts"
import type { Command } from "../command.ts"
import { CliError, reportingErrors } from "../errors.ts"
import { parseFlags } from "../flags.ts"
import { classTable } from "../grade/class-table.ts"
import { DiskCache, gradeCacheFolder } from "../grade/disk-cache.ts"
import { pairingsFile } from "../grade/gradebook-pairings.ts"
import { gradebookOptions, planGradebook, writeGradebook } from "../grade/gradebook.ts"
import { outputOptions, readOutput, reportProgress, writeSpreadsheet } from "../grade/output.ts"
import { filesAt } from "../grade/sources.ts"
import { startThread } from "../grade/thread.ts"
import { builtinLessons } from "../lesson-folders.ts"
import { courseProblems, readCourse } from "../site/course.ts"
import { gradedCourse } from "../grade/graded-course.ts"

const usage =
  "Usage: orrery grade FILE... [--course DIR] [--accept ID] [--out FILE.csv] [--gradebook FILE.csv] [--csv | --json]"

/** `orrery grade`: makes the class sheet from the files that students handed in. */
export const gradeCommand: Command = {
  name: "grade",
  summary: "Make a class sheet from the files that students hand in",
  help: `${usage}

Replays each student's lessons, drills, incidents and exams, and prints students
by assignments, the steps where most got stuck and the commonest wrong
predictions. Each FILE is a hand-in or result file, a folder, or a zip such as
Moodle and Canvas export.

  --course DIR     Your course (default: the built-in course)
  --accept ID      Count work on an earlier version as the students saw it. The
                   sheet lists the ids. Can be repeated
  --out FILE.csv   Also write the sheet for a spreadsheet
  --gradebook FILE.csv
                   Fill in a gradebook that Canvas or Moodle exported, and write
                   it to FILE-filled.csv. By default, a column is filled in if
                   it alone has the id or the title of an assignment
  --column ID=NAME Fill in the column NAME with an assignment, or with TOTAL.
                   Can be repeated
  --out-of [ID=]N  The maximum grade, if the gradebook lacks it. Can be repeated
  --name-column NAME, --id-column NAME
                   If the headings are not in English: a column with a part of
                   the student's name, or with their email address or id. Can
                   be repeated
  --pair STUDENT=ROW
                   Give a student's points to the row with that name, email
                   address or id. Later runs remember it. Can be repeated
  --unpair STUDENT Forget a student's pairing. Can be repeated
  --no-cache       Replay all work, also what has not changed since the last time
  --csv            Print the sheet as CSV
  --json           Print the sheet as JSON

Exits with 1 if a student is flagged or not found in the gradebook, or if a file
is unreadable, and with 2 if the course is invalid or the gradebook needs
another flag.`,
  run: (args) => reportingErrors("grade", () => grade(args)),
}

async function grade(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseFlags({
    args: [...args],
    allowPositionals: true,
    options: {
      ...outputOptions,
      course: { type: "string" },
      accept: { type: "string", multiple: true },
      gradebook: { type: "string" },
      ...gradebookOptions,
      "no-cache": { type: "boolean" },
    },
  })
  if (positionals.length === 0) throw new CliError(`expected at least one file, folder or zip\n${usage}`)
  const { format, out } = readOutput(values)
  const library = readCourse(values.course ?? builtinLessons)
  const problems = values.course === undefined ? [] : courseProblems(library, values.course)
  if (problems.length > 0) throw new CliError(`the course is invalid:\n${problems.join("\n")}`)
  const ofGradebook = Object.keys(gradebookOptions).find((flag) => flag in values)
  if (values.gradebook === undefined && ofGradebook !== undefined)
    throw new CliError(`--${ofGradebook} needs --gradebook FILE.csv`)
  const course = gradedCourse(library, values.accept)
  const plan =
    values.gradebook === undefined
      ? undefined
      : planGradebook(values.gradebook, values, course.assignments, pairingsFile(library.identity?.id, values.course))
  const cache = values["no-cache"] ? undefined : new DiskCache<VerifyRequest, Verification>(gradeCacheFolder())
  const sheet = await gradeClass(course, positionals.flatMap(filesAt), {
    size: availableParallelism(),
    start: () => (cache ? cachedGrader<VerifyRequest, Verification>(startThread, cache) : startThread()),
    onProgress: reportProgress,
  })
  cache?.removeUnused()
  if (cache?.hits) console.error(`Results reused for work that has not changed: ${cache.hits}`)
  for (const id of values.accept ?? [])
    if (!sheet.versions.some((each) => each.id === id || each.assignment === id))
      console.error(`warning: --accept ${id}: no work was done on such an earlier version`)
  if (format === "csv") console.log(forSpreadsheet(classCsv(sheet)).trimEnd())
  else console.log(format === "json" ? classJson(sheet) : classTable(sheet))
  if (hasNoWork(sheet))
    console.error(
      `warning: none of this work belongs to ${values.course ?? "the built-in course"}. Name its course with --course DIR`,
    )
  else if (values.course === undefined)
    console.error("This sheet is for the built-in course. For your own, add --course DIR")
  if (out !== undefined) writeSpreadsheet(out, classCsv(sheet))
  const filled = plan && writeGradebook(plan, sheet)
  if (filled) console[format === "table" ? "log" : "error"](`\n${filled.report}`)
  return filled?.isComplete === false || sheet.unreadable.length > 0 || sheet.students.some(isFlagged) ? 1 : 0
}

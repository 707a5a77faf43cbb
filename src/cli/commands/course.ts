import { readAuthorFile } from "../author-files.ts"
import type { Command } from "../command.ts"
import { checkCourse } from "../course/check-course.ts"
import { builtinList, drawTable } from "../course/listings.ts"
import { createCourse } from "../course/new-course.ts"
import { CliError, reportingErrors } from "../errors.ts"
import { integerFlag, parseFlags } from "../flags.ts"
import { courseProblems, indexWarnings, readCourse } from "../site/course.ts"
import { readLanguage, writeMessagesTemplate } from "../course/site-messages.ts"

const usage = `Usage: orrery course new DIR
       orrery course list [WORD...]
       orrery course check DIR [--seeds N | --students FILE] [--only ID]
       orrery course draw DIR (NAME... | --students FILE)
       orrery course translate DIR LANGUAGE`

/** `orrery course`: helps to assemble a course. */
export const courseCommand: Command = {
  name: "course",
  summary: "Create or check a course, or list the built-in material",
  help: `${usage}

  new DIR          Create a small working course, with a workflow for GitHub Pages
  list [WORD...]   List what index.yaml can name: lessons, drills, exams, the topics of
                   incidents and the tasks of the bank. Words narrow the list
  check DIR        Validate the course, check its own lessons, and run the solutions of its
                   drills, incidents and exams
  draw DIR NAME    Print which drills, incidents and exams each student gets
  translate DIR LANGUAGE
                   Create or update messages.LANGUAGE.yaml, for the interface's strings
  --seeds N        Number of sample students to check (default: 2)
  --students FILE  Use the names in this file, one on each line
  --only ID        Check only this assignment; can be repeated

Exits with 1 if a check fails, and with 2 if a file is invalid.`,
  run: (args) => reportingErrors("course", () => runCourse(args)),
}

const studentsMax = 1_000

function runCourse(args: readonly string[]): number {
  const { values, positionals } = parseFlags({
    args: [...args],
    allowPositionals: true,
    options: { seeds: { type: "string" }, students: { type: "string" }, only: { type: "string", multiple: true } },
  })
  const [verb, directory, ...names] = positionals
  if (verb === "new" && directory !== undefined && names.length === 0) return print(createCourse(directory))
  if (verb === "list") return print(builtinList(positionals.slice(1)))
  if (verb === "translate" && directory !== undefined && names.length === 1)
    return print([writeMessagesTemplate(readCourse(directory), directory, readLanguage(names[0] ?? ""))])
  if (values.students !== undefined && values.seeds !== undefined)
    throw new CliError("use either --seeds or --students")
  const students = values.students === undefined ? names : readStudents(values.students)
  const isValid = verb === "check" ? names.length === 0 : verb === "draw" && students.length > 0
  if (directory === undefined || !isValid)
    throw new CliError(`expected "new DIR", "list", "check DIR", "draw DIR NAME" or "translate DIR LANGUAGE"\n${usage}`)
  const seeds = integerFlag("seeds", values.seeds ?? "2", 1, studentsMax)
  const course = readCourse(directory)
  const problems = courseProblems(course, directory)
  for (const problem of problems) console.error(problem)
  if (problems.length > 0) return 2
  if (verb === "draw") {
    for (const warning of indexWarnings(course, directory)) console.error(warning)
    return print(drawTable(course, students))
  }
  const samples = Array.from({ length: seeds }, (_, i) => `Student ${i + 1}`)
  return checkCourse(course, directory, {
    students: students.length > 0 ? students : samples,
    seeds,
    only: values.only,
  })
}

function readStudents(file: string): readonly string[] {
  const names = readAuthorFile(file)
    .split(/[\r\n]+/)
    .map((line) => line.trim())
    .filter((line) => line !== "")
  if (names.length === 0 || names.length > studentsMax)
    throw new CliError(`--students: ${file} must have from 1 to ${studentsMax} names, one on each line`)
  return names
}

function print(lines: readonly string[]): number {
  console.log(lines.join("\n"))
  return 0
}

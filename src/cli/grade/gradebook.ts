// `orrery grade --gradebook`: fills in a copy of the file that Canvas or Moodle exported.
import { readFileSync, writeFileSync } from "node:fs"
import { gradebook as texts } from "../../messages/gradebook.ts"
import { filledNameOf, fillGradebook, reportParts, type Target } from "../../worker/grading/sheets/gradebook/fill.ts"
import { readGradebook, type Gradebook } from "../../worker/grading/sheets/gradebook/formats.ts"
import type { ClassSheet, Column } from "../../worker/protocol/class-sheet.ts"
import { CliError, reasonOf } from "../errors.ts"
import { checkOutputFile } from "../record-target.ts"
import { chooseTargets, withNamedStudents, type ColumnFlags } from "./gradebook-columns.ts"
import {
  loadPairings,
  paired,
  pairingLines,
  readPairFlag,
  savePairings,
  unpaired,
  type PairFlags,
} from "./gradebook-pairings.ts"
import { printableLines } from "./output.ts"

const repeatable = { type: "string", multiple: true } as const

/** The flags that need `--gradebook`. */
export const gradebookOptions = {
  column: repeatable,
  "out-of": repeatable,
  "name-column": repeatable,
  "id-column": repeatable,
  pair: repeatable,
  unpair: repeatable,
} as const

export interface GradebookPlan {
  readonly gradebook: Gradebook
  readonly targets: readonly Target[]
  readonly out: string
  readonly pairingsFile: string
  readonly pair: readonly ReturnType<typeof readPairFlag>[]
  readonly unpair: readonly string[]
}

/** Checks the file and the flags before the grading, which can take minutes. */
export function planGradebook(
  file: string,
  flags: ColumnFlags & PairFlags,
  assignments: readonly Column[],
  pairingsFile: string,
): GradebookPlan {
  const gradebook = withNamedStudents(file, readFile(file), flags, assignments)
  const targets = chooseTargets(file, gradebook, flags, assignments)
  const { pair = [], unpair = [] } = flags
  unpaired(loadPairings(pairingsFile), unpair)
  const out = filledNameOf(file)
  checkOutputFile("--gradebook", out, "a gradebook", (text) => isEarlierOutput(text, gradebook))
  return { gradebook, targets, out, pairingsFile, pair: pair.map((flag) => readPairFlag(flag, gradebook)), unpair }
}

/** Any table can be read as a gradebook with unknown headings, so such a file must also begin like this one. */
function isEarlierOutput(text: string, { headings }: Gradebook): boolean {
  const read = readGradebook(Buffer.from(text))
  return read.ok && (read.value.platform !== undefined || read.value.headings[0]?.heading === headings[0]?.heading)
}

/** Writes the file. `isComplete` is false if the points of a student who handed in work are not in it. */
export function writeGradebook(
  { gradebook, targets, out, pairingsFile, pair, unpair }: GradebookPlan,
  sheet: ClassSheet,
): { readonly report: string; readonly isComplete: boolean } {
  const pairings = pair.reduce(
    (earlier, flag) => paired(earlier, flag, gradebook, sheet.students),
    unpaired(loadPairings(pairingsFile), unpair),
  )
  if (pair.length + unpair.length > 0) savePairings(pairingsFile, pairings)
  const { text, grades, students, matches, report } = fillGradebook(gradebook, sheet, targets, pairings)
  writeFileSync(out, text)
  const unplaced = sheet.assignments.map(({ id }) => id).filter((id) => !targets.some(({ source }) => source === id))
  const lines = [
    `Wrote ${out} for ${gradebook.platform ?? texts.otherPlatform}. Grades filled in: ${grades}. Students who got one: ${students} of ${gradebook.students.length}.`,
    ...targets.map(({ source, column, pointsMax }) => `  ${column.heading}: ${source}, out of ${pointsMax}`),
    ...(unplaced.length > 0 ? [`  Without a column of their own: ${unplaced.join(", ")}`] : []),
    ...reportParts.flatMap((part) =>
      report[part].length === 0 ? [] : ["", `${texts.report[part]}:`, ...report[part].map((line) => `  ${line}`)],
    ),
    ...pairingLines(matches, gradebook, pairings, pairingsFile),
  ]
  return { report: printableLines(lines), isComplete: matches.every(({ listed }) => listed) }
}

function readFile(file: string): Gradebook {
  let bytes: Uint8Array
  try {
    bytes = readFileSync(file)
  } catch (error) {
    throw new CliError(`--gradebook: ${file}: ${reasonOf(error)}`)
  }
  const read = readGradebook(bytes)
  if (!read.ok) throw new CliError(printableLines([`--gradebook: ${file}: ${read.error}`]))
  return read.value
}

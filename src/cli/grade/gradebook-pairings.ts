// `orrery grade --pair` and `--unpair`, and the file that remembers a course's pairings.
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs"
import { homedir } from "node:os"
import { dirname, join, resolve } from "node:path"
import { fingerprint } from "../../core/base/hash.ts"
import { gradebook as texts } from "../../messages/gradebook.ts"
import type { Gradebook, ListedStudent } from "../../worker/grading/sheets/gradebook/formats.ts"
import {
  isSameKey,
  matchStudents,
  nameIndex,
  rowsWithKey,
  type Match,
  type Pairing,
} from "../../worker/grading/sheets/gradebook/match.ts"
import {
  describeRow,
  freeRows,
  likelyRows,
  readPairings,
  uniqueKeyOf,
  withoutPairing,
  withPairing,
} from "../../worker/grading/sheets/gradebook/pairings.ts"
import type { StudentRow } from "../../worker/protocol/class-sheet.ts"
import { CliError, reasonOf } from "../errors.ts"
import { flagText, printableLines } from "./output.ts"

export interface PairFlags {
  readonly pair?: readonly string[] | undefined
  readonly unpair?: readonly string[] | undefined
}

/**
 * The file is in the instructor's data folder. Each export can have another name and folder, and a course's directory
 * is pushed and shared, so students' names do not belong there. A course without an id is known by its directory.
 */
export function pairingsFile(id: string | undefined, directory: string | undefined): string {
  const { XDG_DATA_HOME: shared, APPDATA: ofWindows } = process.env
  const course = id ?? (directory === undefined ? "_built-in" : `_${fingerprint(resolve(directory), 2)}`)
  return join(shared || ofWindows || join(homedir(), ".local/share"), "orrery", "pairings", `${course}.json`)
}

export function loadPairings(file: string): readonly Pairing[] {
  if (!existsSync(file)) return []
  const text = readFileSync(file, "utf8")
  try {
    const pairings = readPairings(JSON.parse(text))
    if (pairings) return pairings
  } catch {
    // Invalid JSON gets the same advice.
  }
  throw new CliError(`${file} is not a list of pairings. Repair it, or delete it and pair the students again`)
}

export function savePairings(file: string, pairings: readonly Pairing[]): void {
  try {
    mkdirSync(dirname(file), { recursive: true })
    // The rename keeps the earlier file whole if the write fails.
    writeFileSync(`${file}.${process.pid}`, `${JSON.stringify(pairings, null, 2)}\n`, { mode: 0o600 })
    renameSync(`${file}.${process.pid}`, file)
  } catch (error) {
    throw new CliError(`cannot store the pairings in ${file}: ${reasonOf(error)}. Set XDG_DATA_HOME to another folder`)
  }
}

const refusal = (problem: string, flags: readonly string[]): CliError =>
  new CliError(printableLines([problem, ...flags.map((flag) => `  ${flag}`)]))

/**
 * The flag that pairs a student with a row. It never has the row's number, because the same command may be run again
 * on an export in another order.
 */
function pairFlag(student: string, listed: ListedStudent, gradebook: Gradebook): string {
  const isNameEnough = !listed.name.includes("=") && rowsNamed(listed.name, gradebook).length === 1
  return flagText("pair", `${student}=${isNameEnough ? listed.name : (uniqueKeyOf(listed, gradebook) ?? listed.name)}`)
}

function rowsNamed(text: string, gradebook: Gradebook): readonly ListedStudent[] {
  const byAccount = gradebook.students.filter(({ accountId }) => accountId === text.trim())
  return [...new Set([...rowsWithKey(text, gradebook), ...nameIndex(gradebook)(text), ...byAccount])]
}

/** Reads `--pair STUDENT=ROW`. Only the class sheet can tell whether the student exists. */
export function readPairFlag(flag: string, gradebook: Gradebook): { student: string; listed: ListedStudent } {
  const [, student, requested] = /^(.*)=([^=]+)$/s.exec(flag) ?? []
  if (student === undefined || requested === undefined)
    throw new CliError(`--pair: expected STUDENT=ROW, such as "Sam Lee=Lee, Samuel", not "${flag}"`)
  const rows = rowsNamed(requested, gradebook)
  const [listed, other] = rows
  if (!listed)
    throw refusal(
      `--pair: no row of the gradebook has "${requested}". After the =, give a name, email address or id in it`,
      [],
    )
  if (!other) return { student, listed }
  throw refusal(
    `--pair: several rows have "${requested}". Use one of these:`,
    rows.map((each) => pairFlag(student, each, gradebook)),
  )
}

/** The pairings after `--unpair`. */
export function unpaired(pairings: readonly Pairing[], students: readonly string[]): readonly Pairing[] {
  const unknown = students.find((student) => withoutPairing(pairings, student).length === pairings.length)
  if (unknown === undefined) return students.reduce(withoutPairing, pairings)
  throw refusal(
    `--unpair: "${unknown}" is not paired by hand. ${pairings.length > 0 ? "Use one of these:" : "Remove the flag"}`,
    pairings.map(({ student }) => flagText("unpair", student)),
  )
}

/** The pairings after one `--pair`. */
export function paired(
  pairings: readonly Pairing[],
  { student, listed }: ReturnType<typeof readPairFlag>,
  gradebook: Gradebook,
  sheet: readonly StudentRow[],
): readonly Pairing[] {
  const matches = matchStudents(sheet, gradebook, pairings)
  const match = matches.find(({ key }) => isSameKey(key, student))
  if (!match) {
    const open = matches.filter((each) => !each.listed)
    throw refusal(
      `--pair: no student who handed in work is called "${student}". ${open.length > 0 ? "Use one of these:" : "All of them have a row, so remove the flag"}`,
      open.map(({ key }) => pairFlag(key, listed, gradebook)),
    )
  }
  const next = withPairing(pairings, match.key, listed, gradebook, sheet)
  if (!next.ok) throw refusal(`--pair: ${next.error}`, [])
  return next.value
}

const suggestionsMax = 3

/** The end of the report: how to pair each student without a row, and the pairings so far. */
export function pairingLines(
  matches: readonly Match[],
  gradebook: Gradebook,
  pairings: readonly Pairing[],
  file: string,
): readonly string[] {
  const free = freeRows(matches, gradebook)
  const flagsFor = (match: Match): readonly string[] => {
    const likely = likelyRows(match, free)
    const isHelpful = likely.length > 0 && (likely.length <= suggestionsMax || match.candidates.length > 0)
    return isHelpful ? likely.map((row) => pairFlag(match.key, row, gradebook)) : [flagText("pair", `${match.key}=ROW`)]
  }
  const flags = matches.filter(({ listed }) => !listed).flatMap(flagsFor)
  const section = (title: string, lines: readonly string[]): readonly string[] =>
    lines.length === 0 ? [] : ["", title, ...lines.map((line) => `  ${line}`)]
  return [
    ...section(
      "To pair a student once, add --pair with the name, email address or id in their row. Check that a suggestion is the same person:",
      flags,
    ),
    ...section(
      `${texts.pairing.paired}, and stored in ${file}. To undo one, add --unpair "STUDENT":`,
      pairings.map((pairing) => `${pairing.student}: ${describeRow(pairing)}`),
    ),
  ]
}

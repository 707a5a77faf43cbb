// Decides which files belong to the same student, and merges them.
import { groupBy } from "../../../core/base/group.ts"
import { numberAt } from "../../../core/base/json-path.ts"
import { type Result, refusal } from "../../../core/base/result.ts"
import { normalizeStudent, withoutAccents } from "../../../core/base/student-name.ts"
import {
  mergeProgress,
  noProgress,
  type LessonRecord,
  type ScenarioResult,
} from "../../../teaching/lessons/progress.ts"
import type { Account, ClassSheet, HandedInCluster, RunRecord } from "../../protocol/class-sheet.ts"
import { accountOf } from "./accounts.ts"
import { isHandIn, readStudentFile, type StudentFile } from "./hand-in.ts"
import type { Found } from "./unpack.ts"
import { mergeRunRecords } from "./run-records.ts"
import { hasRecording } from "./scenario-zip.ts"
import { continues } from "./runs.ts"

/** Everything that one student has handed in. Of several files, the furthest progress and the furthest save of a run count. */
export interface Student {
  readonly name: string
  readonly account: Account | undefined
  readonly files: readonly string[]
  readonly lessons: ReadonlyMap<string, LessonRecord>
  /** The results that their course home showed, by name. */
  readonly results: ReadonlyMap<string, ScenarioResult>
  readonly runs: readonly RunRecord[]
  /** Each with the name on its file. */
  readonly clusters: readonly { readonly cluster: HandedInCluster; readonly name: string }[]
  /** Whether they have no readable hand-in file, and a file that may have their work could not be read. */
  readonly hasUnreadWork: boolean
  readonly flags: readonly string[]
  readonly notes: readonly string[]
}

interface Entry {
  readonly file: string
  readonly account: ReturnType<typeof accountOf>
  /** Undefined for a file of another type. */
  readonly read: Result<StudentFile> | undefined
  /** Whether it could not be read, and may have work for this course. A student's other files, such as code, do not. */
  readonly isLost: boolean
}

/** "" for a file that could not be read. */
const nameIn = ({ read }: Entry): string => (read?.ok ? normalizeStudent(read.value.student) : "")

function readText(text: string, course: string | undefined): Pick<Entry, "read" | "isLost"> {
  const read = readStudentFile(text)
  if (!read.ok) return { read, isLost: isHandIn(text) || text.includes('"ExamResult"') || hasRecording(text) }
  if (course === undefined || [course, ""].includes(read.value.course)) return { read, isLost: false }
  return { read: refusal(`it was handed in for the course ${read.value.course}, not for ${course}`), isLost: false }
}

function readEntry(found: Found, course: string | undefined): Entry {
  const entry = { file: found.file, account: accountOf(found.file) }
  if ("text" in found) return { ...entry, ...readText(found.text, course) }
  if ("error" in found) return { ...entry, read: refusal(found.error), isLost: true }
  return { ...entry, read: undefined, isLost: false }
}

/** Groups files by the account that submitted them, and files without one by the name in them. */
export function groupByStudent(
  found: readonly Found[],
  course?: string,
): { readonly students: readonly Student[] } & Pick<ClassSheet, "unreadable"> {
  const entries = found.map((each) => readEntry(each, course))
  const keys = accountKeys(entries)
  const accountKey = (entry: Entry): string => keys.get(entry) ?? ""
  const accountsByName = groupBy(
    entries.filter(({ account }) => account),
    nameIn,
  )
  const keyOf = (entry: Entry): string => {
    if (entry.account || !entry.read?.ok) return accountKey(entry)
    const name = nameIn(entry)
    const [only, other] = new Set(accountsByName.get(name)?.map(accountKey))
    return other === undefined && only !== undefined ? only : `name/${name}`
  }
  const groups = groupBy(entries, keyOf)
  return {
    students: [...groups].flatMap(([key, own]) => (key === "" ? [] : [merge(own)])),
    unreadable: (groups.get("") ?? []).flatMap(({ file, read }) =>
      read?.ok === false ? [{ file, error: read.error }] : [],
    ),
  }
}

/**
 * A key for each file with an account, which is the same for one student in all exports. Only a named Canvas account
 * keeps its id. Another is known by its name or, if that is hidden or shared, by the name in the files that it submitted.
 */
function accountKeys(entries: readonly Entry[]): ReadonlyMap<Entry, string> {
  const ambiguous = ambiguousNames(entries)
  const keys = new Map<Entry, string>()
  const taken = new Set<string>()
  for (const [submission, files] of groupBy(entries, ({ account }) => JSON.stringify(account ?? null))) {
    const account = files[0]?.account
    if (!account) continue
    const student = files.map(nameIn).findLast((name) => name !== "")
    const keepsId = account.platform === "Canvas" && !account.isAnonymous
    const needsStudent = account.isAnonymous ?? ambiguous.has(account.name)
    const detail = keepsId ? account.id : needsStudent ? (student ?? account.id) : ""
    const key = `${account.platform}/${account.name}/${detail}`
    // Two accounts of one export are two people, whatever their files say.
    const inExport = `${account.export}/${key}`
    for (const file of files) keys.set(file, taken.has(inExport) ? submission : key)
    taken.add(inExport)
  }
  return keys
}

/** The names that several accounts of one export have. */
function ambiguousNames(entries: readonly Entry[]): ReadonlySet<string> {
  const accounts = entries.flatMap(({ account }) => account ?? [])
  const namesakes = groupBy(accounts, (account) => JSON.stringify([account.export, account.name])).values()
  return new Set([...namesakes].flatMap((all) => all.find(({ id }) => id !== all[0]?.id)?.name ?? []))
}

/** A student may hand in a zip of a whole project. */
const listedFilesMax = 5

const firstFew = (lines: readonly string[]): readonly string[] =>
  lines.length <= listedFilesMax + 1
    ? lines
    : [...lines.slice(0, listedFilesMax), `and ${lines.length - listedFilesMax} more files`]

function merge(entries: readonly Entry[]): Student {
  const files = entries
    .flatMap(({ read }) => (read?.ok ? [read.value] : []))
    .toSorted((a, b) => a.createdAt - b.createdAt)
  const progress = files.reduce((all, file) => mergeProgress(file.progress, all), noProgress)
  const errorOf = ({ file, read }: Entry): readonly string[] =>
    read?.ok === false ? [`${baseName(file)}: ${read.error}`] : []
  const isUnreadWork = ({ isLost }: Entry): boolean => isLost || files.length === 0
  // A result file has one exam, but a hand-in file has all of a student's work.
  const hasHandIn = files.some(({ clusters }) => clusters.every(({ result }) => !result))
  const errors = entries.filter(isUnreadWork).flatMap(errorOf)
  const harmlessErrors = entries.filter((entry) => !isUnreadWork(entry)).flatMap(errorOf)
  const otherTypes = entries.filter(({ read }) => !read).map(({ file }) => baseName(file))
  const names = [...new Map(files.map(({ student }) => [normalizeStudent(student), `"${student}"`])).values()]
  const isOnePerson = new Set(names.map(withoutAccents)).size === 1
  const severalNames = names.length > 1 ? [`handed in files under several names: ${names.join(", ")}`] : []
  const account = entries.findLast((entry) => entry.account)?.account
  return {
    name: files.at(-1)?.student ?? "",
    account: account && {
      platform: account.platform,
      name: account.name,
      id: account.id,
      ...(account.isAnonymous && { isAnonymous: true }),
    },
    files: entries.filter(({ read }) => read).map(({ file }) => file),
    lessons: new Map(Object.entries(progress.journeys)),
    results: new Map(Object.entries(progress.scenarios)),
    runs: mergeRunRecords(...files.map(({ runs }) => runs)),
    clusters: furthestSaves(files),
    hasUnreadWork: !hasHandIn && entries.some(isUnreadWork),
    flags: [
      ...firstFew(errors),
      ...(files.length + errors.length === 0 ? [`no hand-in file, only ${firstFew(otherTypes).join(", ")}`] : []),
      ...(isOnePerson ? [] : severalNames),
      ...(files.at(-1)?.problems ?? []).map((problem) => `part of the file is invalid: ${problem}`),
    ],
    notes: [...firstFew(harmlessErrors), ...(isOnePerson ? severalNames : [])],
  }
}

/** Leaves out each save that another continues. A run that went on differently in two browsers is kept twice. */
function furthestSaves(files: readonly StudentFile[]): Student["clusters"] {
  const all = files.flatMap(({ clusters, student }) => clusters.map((cluster) => ({ cluster, name: student })))
  return [...groupBy(all, ({ cluster }) => runKey(cluster)).values()].flatMap((saves) =>
    saves.reduce<Student["clusters"]>((kept, save) => {
      const others = kept.filter(({ cluster }) => !continues(save.cluster.saved, cluster.saved))
      return others.some(({ cluster }) => continues(cluster.saved, save.cluster.saved)) ? others : [...others, save]
    }, []),
  )
}

/** The same for every save of one run, whether it comes in a hand-in file or a result file. */
const runKey = ({ id, saved }: HandedInCluster): string =>
  String(numberAt(saved, "sitting", "startedAt") || id || JSON.stringify(saved))

const baseName = (path: string): string => path.split(/[/\\]/).at(-1) ?? path

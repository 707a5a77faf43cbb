// Decides which files belong to the same student, and merges them.
import { groupBy } from "../../../core/base/group.ts"
import { numberAt } from "../../../core/base/json-path.ts"
import type { Result } from "../../../core/base/result.ts"
import { normalizeStudent } from "../../../core/base/student-name.ts"
import { mergeProgress, noProgress, type LessonRecord } from "../../../teaching/lessons/progress.ts"
import type { Account, ClassSheet, HandedInCluster } from "../../protocol/class-sheet.ts"
import { accountOf } from "./accounts.ts"
import { readStudentFile, type StudentFile } from "./hand-in.ts"
import type { Found } from "./unpack.ts"

/** Everything that one student has handed in. Of several files, the furthest progress and the latest save of a run count. */
export interface Student {
  readonly name: string
  readonly account: Account | undefined
  readonly files: readonly string[]
  readonly lessons: ReadonlyMap<string, LessonRecord>
  /** Each with the name on its file. */
  readonly clusters: readonly { readonly cluster: HandedInCluster; readonly name: string }[]
  readonly flags: readonly string[]
  readonly notes: readonly string[]
}

interface Entry {
  readonly file: string
  readonly account: ReturnType<typeof accountOf>
  /** Undefined for a file of another type. */
  readonly read: Result<StudentFile> | undefined
}

/** "" for a file that could not be read. */
const nameIn = ({ read }: Entry): string => (read?.ok ? normalizeStudent(read.value.student) : "")

function readEntry(found: Found): Entry {
  const entry = { file: found.file, account: accountOf(found.file) }
  if ("text" in found) return { ...entry, read: readStudentFile(found.text) }
  return { ...entry, read: "error" in found ? { ok: false, error: found.error } : undefined }
}

/** Groups files by the account that submitted them, and files without one by the name in them. */
export function groupByStudent(
  found: readonly Found[],
): { readonly students: readonly Student[] } & Pick<ClassSheet, "unreadable"> {
  const entries = found.map(readEntry)
  const ambiguous = ambiguousNames(entries)
  const accountKey = ({ account }: Entry): string =>
    account ? `${account.platform}/${account.name}/${isKnownById(account, ambiguous) ? account.id : ""}` : ""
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

/** Moodle's id differs for each assignment, so it is used only to tell namesakes in one export apart. */
const isKnownById = ({ platform, name }: Account, ambiguous: ReadonlySet<string>): boolean =>
  platform === "Canvas" || ambiguous.has(name)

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
  const clusters = files.flatMap((file) =>
    file.clusters.map((cluster) => [runKey(cluster), { cluster, name: file.student }] as const),
  )
  const progress = files.reduce(
    (all, { lessons }) => mergeProgress({ ...noProgress, journeys: lessons }, all),
    noProgress,
  )
  const errors = entries.flatMap(({ file, read }) => (read?.ok === false ? [`${baseName(file)}: ${read.error}`] : []))
  const otherTypes = entries.filter(({ read }) => !read).map(({ file }) => baseName(file))
  const names = [...new Map(files.map(({ student }) => [normalizeStudent(student), `"${student}"`])).values()]
  const account = entries.findLast((entry) => entry.account)?.account
  return {
    name: files.at(-1)?.student ?? "",
    account: account && { platform: account.platform, name: account.name, id: account.id },
    files: entries.filter(({ read }) => read).map(({ file }) => file),
    lessons: new Map(Object.entries(progress.journeys)),
    clusters: [...new Map(clusters).values()],
    flags: [
      ...(files.length === 0 ? firstFew(errors) : []),
      ...(files.length + errors.length === 0 ? [`no hand-in file, only ${firstFew(otherTypes).join(", ")}`] : []),
      ...(names.length > 1 ? [`handed in files under several names: ${names.join(", ")}`] : []),
      ...(files.at(-1)?.problems ?? []).map((problem) => `part of the file is invalid: ${problem}`),
    ],
    notes: files.length > 0 ? firstFew(errors) : [],
  }
}

/** The same for every save of one run, whether it comes in a hand-in file or a result file. */
const runKey = ({ id, saved }: HandedInCluster): string =>
  String(numberAt(saved, "sitting", "startedAt") || id || JSON.stringify(saved))

const baseName = (path: string): string => path.split(/[/\\]/).at(-1) ?? path

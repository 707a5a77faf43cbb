// The backup file: everything that Orrery stores in a browser.
import { isObject, type Json, type JsonObject } from "../../../../core/base/json.ts"
import { refusal, success, type Result } from "../../../../core/base/result.ts"
import { optional, record } from "../../../../core/base/shape/record.ts"
import { integerShape, text } from "../../../../core/base/shape/scalars.ts"
import { dictionary, list, scalar, type Shape } from "../../../../core/base/shape/shape.ts"
import { noProgress, readProgress } from "../../../../teaching/lessons/progress.ts"
import { isDraft, type StoredDraft } from "../../../instructor/builder/draft-store.ts"
import type { Imported } from "../../../learning/course/library.ts"
import { isTab } from "../../../tools/editor/files/tab.ts"
import type { EditorText } from "../../../tools/editor/stored-text.ts"
import { asSavedCluster } from "../../../cluster/saving/cluster-store.ts"
import type { Work } from "../../../learning/course/work.ts"
import { listAt, textAt } from "../../../../core/base/json-path.ts"
import { studentMax } from "../../../../worker/protocol/grading.ts"
import { readRunRecords } from "../../../../worker/grading/sheets/run-records.ts"

export const backupHeader = { kind: "OrreryBackup", version: 1 } as const

interface ActivityText extends EditorText {
  readonly activity: string
}

interface KeptText {
  readonly name: string
  readonly text: string
}

export interface BackupContents extends Work {
  /** The counts of exam attempts, the latest quiz and the chosen path. */
  readonly attempts: JsonObject
  readonly quiz: Json
  readonly path?: string
  readonly imports: readonly Imported[]
  /** The editor's texts in the sandbox. */
  readonly editor: EditorText
  /** The editor's texts in the other activities, and the texts typed in lessons' steps. */
  readonly editors: readonly ActivityText[]
  readonly keptTexts: readonly KeptText[]
  /** The drafts of the scenario builder. */
  readonly drafts: readonly StoredDraft[]
  /** The saved queries of the Metrics view. */
  readonly queries: readonly string[]
  readonly settings: JsonObject
  /** The flags of exam tasks, as they are stored. */
  readonly taskMarks: readonly Json[]
  /** The command histories of the laptop and of the nodes. */
  readonly history: { readonly laptop: readonly string[]; readonly node: readonly string[] }
}

/** The readable part of a backup. */
export interface BackupRead {
  readonly contents: BackupContents
  /** The entries that were left out, such as "clusters[2]". */
  readonly skipped: readonly string[]
}

const anyText = text({ max: Number.MAX_SAFE_INTEGER })
const anyNumber = scalar({ type: "number" }, (value) => (typeof value === "number" ? value : undefined), "a number")
const texts = list(anyText, { max: 1_000 })
const assignmentShape = record({
  kind: anyText,
  id: anyText,
  title: anyText,
  minutes: anyNumber,
  weight: optional(anyNumber),
  due: optional(anyText),
})
const weekShape = record({
  title: anyText,
  summary: optional(anyText),
  assignments: list(assignmentShape, { max: 100 }),
})
const importShape: Shape<unknown> = record(
  {
    key: anyText,
    position: integerShape(0, Number.MAX_SAFE_INTEGER),
    lesson: optional(
      record({
        id: anyText,
        title: anyText,
        folder: anyText,
        minutes: anyNumber,
        needs: texts,
        summary: optional(anyText),
        exam: optional(texts),
        start: optional(texts),
      }),
    ),
    syllabus: optional(record({ title: optional(anyText), weeks: list(weekShape, { max: 50 }) })),
    drill: optional(
      record({
        path: anyText,
        file: anyText,
        name: anyText,
        title: anyText,
        description: anyText,
        minutes: anyNumber,
        tasks: optional(anyNumber),
      }),
    ),
    files: dictionary(anyText, { name: /./, max: 100_000 }),
    url: optional(anyText),
  },
  { one: ["lesson", "drill", "syllabus"] },
)

const isImport = (value: Json): boolean =>
  importShape.problems(value, "").every(({ message }) => message.startsWith("unknown field"))
function isCluster(value: Json): boolean {
  const cluster = asSavedCluster(value)
  return cluster !== undefined && !Number.isNaN(new Date(cluster.keptAt).getTime())
}
const isText = (value: Json | undefined): boolean => typeof value === "string"
const isKeptText = (value: Json): boolean => isObject(value) && isText(value["name"]) && isText(value["text"])
function isActivityText(value: Json): boolean {
  const { activity, scratch, tabs } = isObject(value) ? value : {}
  return isText(activity) && isText(scratch) && Array.isArray(tabs) && tabs.every(isTab)
}

/** Reads a backup. A damaged entry is skipped and named, and the rest is kept. The engine validates clusters later. */
export function readBackup(content: string): Result<BackupRead> {
  const parsed = parseFile(content)
  if (!parsed.ok) return parsed
  // Earlier backups lack these parts.
  const file: JsonObject = { attempts: {}, editors: [], keptTexts: [], drafts: [], queries: [], ...parsed.value }
  const skipped: string[] = []
  function part(name: string): JsonObject {
    const value = file[name]
    if (!isObject(value)) skipped.push(name)
    return isObject(value) ? value : {}
  }
  function entries<T>(name: string, value: Json | undefined, isValid: (entry: Json) => boolean): readonly T[] {
    if (!Array.isArray(value)) skipped.push(name)
    const all: readonly Json[] = Array.isArray(value) ? value : []
    skipped.push(...all.flatMap((entry, i) => (isValid(entry) ? [] : [`${name}[${i}]`])))
    return all.filter(isValid) as T[]
  }
  const progress = readProgress(JSON.stringify(file["progress"] ?? null))
  skipped.push(...("error" in progress ? ["progress"] : progress.problems.map((problem) => `progress.${problem}`)))
  const { scratch, tabs } = part("editor")
  if (typeof scratch !== "string") skipped.push("editor.scratch")
  const { laptop, node } = part("history")
  const contents: BackupContents = {
    ...(isText(file["course"]) && { course: textAt(file, "course") }),
    ...(isText(file["student"]) && { student: textAt(file, "student").slice(0, studentMax) }),
    ...(isText(file["path"]) && { path: textAt(file, "path") }),
    attempts: part("attempts"),
    ...("runs" in file && { runs: readRunRecords(file["runs"]) }),
    quiz: file["quiz"] ?? null,
    clusters: entries("clusters", file["clusters"], isCluster),
    progress: "error" in progress ? noProgress : progress.progress,
    imports: entries("imports", file["imports"], isImport),
    editor: { scratch: typeof scratch === "string" ? scratch : "", tabs: entries("editor.tabs", tabs, isTab) },
    editors: entries("editors", file["editors"], isActivityText),
    keptTexts: entries("keptTexts", file["keptTexts"], isKeptText),
    drafts: entries("drafts", file["drafts"], isDraft),
    queries: entries("queries", file["queries"], isText),
    settings: part("settings"),
    taskMarks: entries("taskMarks", file["taskMarks"], isObject),
    history: { laptop: entries("history.laptop", laptop, isText), node: entries("history.node", node, isText) },
  }
  return success({ contents, skipped })
}

function parseFile(content: string): Result<JsonObject> {
  if (content.trim() === "") return refusal("the file is empty")
  let file: Json
  try {
    file = JSON.parse(content.trim()) as Json
  } catch {
    return refusal(
      content.includes(backupHeader.kind) ? "the file is incomplete or damaged (not valid JSON)" : "it is not JSON",
    )
  }
  if (isObject(file)) file = asBackup(file)
  if (!isObject(file) || file["kind"] !== backupHeader.kind) return refusal(whatElse(isObject(file) ? file : {}))
  const { version } = file
  if (typeof version === "number" && version > backupHeader.version)
    return refusal(`it has version ${version} and needs a newer release of Orrery`)
  return version === backupHeader.version ? success(file) : refusal("it has no valid version")
}

const emptyBackup: JsonObject = {
  ...backupHeader,
  imports: [],
  editor: { scratch: "", tabs: [] },
  settings: {},
  taskMarks: [],
  history: { laptop: [], node: [] },
}

/** A hand-in file, and the export of progress of releases up to 0.2.0, each hold a part of a backup. */
function asBackup(file: JsonObject): JsonObject {
  if ("journeys" in file) {
    const { clusters = [], ...progress } = file
    return { ...emptyBackup, progress, clusters }
  }
  if (file["kind"] !== "OrreryHandIn") return file
  const { version = null, course = null, student = null, lessons = null, results = {}, runs, createdAt = 0 } = file
  const clusters = listAt(file, "clusters").map((cluster) => ({ ...cluster, keptAt: createdAt }))
  return {
    ...emptyBackup,
    version,
    course,
    student,
    progress: { version: 2, journeys: lessons, scenarios: results },
    ...(runs !== undefined && { runs }),
    clusters,
  }
}

function whatElse(file: JsonObject): string {
  if ("recording" in file || "topology" in file)
    return "it is a single cluster, which you can open from Menu > Clusters"
  return "it is not an Orrery backup"
}

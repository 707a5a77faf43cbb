import { listAt, numberAt, textAt } from "../../../core/base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { refusal, success, type Result } from "../../../core/base/result.ts"
import { readProgress, noProgress, type Progress } from "../../../teaching/lessons/progress.ts"
import type { HandedInCluster, RunRecord } from "../../protocol/class-sheet.ts"
import { studentMax } from "../../protocol/grading.ts"
import { readRunRecords } from "./run-records.ts"

export const clustersMax = 1_000

/** The contents of a student's file. Its recordings are validated when they are replayed. */
export interface StudentFile {
  readonly student: string
  /** The id of the course; "" if the file names none. */
  readonly course: string
  readonly createdAt: number
  readonly progress: Progress
  readonly runs: readonly RunRecord[]
  readonly clusters: readonly HandedInCluster[]
  /** The entries of its progress that were left out, and why. */
  readonly problems: readonly string[]
}

/** Quotes inside a recorded string are escaped, so only a hand-in file matches. */
export const isHandIn = (text: string): boolean => /"kind"\s*:\s*"OrreryHandIn"/.test(text)

const howToHandIn = "ask the student to choose Hand in on the course home"

/** Reads a hand-in file, or the result file of an exam as one with a single run. */
export function readStudentFile(text: string): Result<StudentFile> {
  const file = parseObject(text)
  if (!file) return refusal(isHandIn(text) ? "the file is damaged or incomplete" : `not a hand-in file; ${howToHandIn}`)
  return readParsedFile(file)
}

/** {@link readStudentFile}, after the text was parsed. */
export function readParsedFile(file: JsonObject): Result<StudentFile> {
  const { kind, version, lessons, recording } = file
  if (kind !== "OrreryHandIn" && kind !== "ExamResult")
    return refusal(`${"journeys" in file ? "an export of progress, " : ""}not a hand-in file; ${howToHandIn}`)
  if (typeof version !== "number") return refusal("the file is damaged: its version is not a number")
  if (version !== 1) return refusal("this release reads only version 1 of the file; grade with a later one")
  const student = textAt(file, "student").trim().slice(0, studentMax)
  if (student === "") return refusal("the file has no student's name")
  if (kind === "ExamResult") {
    if (!isObject(recording)) return refusal("the result has no recording")
    const { recording: _recording, ...result } = file
    const createdAt = numberAt(recording, "sitting", "startedAt") + numberAt(recording, "sitting", "elapsedMillis")
    return success({
      student,
      course: "",
      createdAt,
      progress: noProgress,
      runs: [],
      clusters: [{ id: "", saved: recording, result }],
      problems: [],
    })
  }
  const read = readProgress(JSON.stringify({ version: 2, journeys: lessons, scenarios: file["results"] }))
  if ("error" in read || !Array.isArray(file["clusters"])) return refusal("the file lacks its lessons or its clusters")
  const entries = listAt(file, "clusters")
  if (entries.length > clustersMax) return refusal(`the file has more than ${clustersMax} clusters`)
  return success({
    student,
    createdAt: numberAt(file, "createdAt"),
    course: textAt(file, "course").slice(0, 100),
    progress: read.progress,
    runs: readRunRecords(file["runs"]),
    clusters: entries.map((entry) => ({
      id: textAt(entry, "id"),
      activity: textAt(entry, "activity") || undefined,
      saved: isObject(entry["saved"]) ? entry["saved"] : {},
    })),
    problems: read.problems.map((problem) => problem.replace(/^journeys/, "lessons").replace(/^scenarios/, "results")),
  })
}

/** Undefined for anything but a JSON object. */
export function parseObject(text: string): JsonObject | undefined {
  try {
    const value = JSON.parse(text.trim()) as Json
    return isObject(value) ? value : undefined
  } catch {
    return undefined
  }
}

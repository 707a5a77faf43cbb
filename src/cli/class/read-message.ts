// Validates what pages send. Each function returns undefined for anything else.
import { isObject, type Json, type JsonObject } from "../../core/base/json.ts"
import { listAt } from "../../core/base/json-path.ts"
import { success, type Result } from "../../core/base/result.ts"
import { optional, record } from "../../core/base/shape/record.ts"
import { booleanShape, integerShape, oneOf, text } from "../../core/base/shape/scalars.ts"
import { dictionary, scalar, type Shape } from "../../core/base/shape/shape.ts"
import { parseObject, readParsedFile, type StudentFile } from "../../worker/grading/sheets/hand-in.ts"
import { studentMax } from "../../worker/protocol/grading.ts"
import {
  failureTextMax,
  isStorable,
  type BoardMessage,
  type JoinRequest,
  type Report,
} from "../../worker/protocol/live-class.ts"

/** The board gets every report, so one student must not fill it. */
const reportCharactersMax = 100_000

const id = text({ max: 100 })
const count = integerShape(0, Number.MAX_SAFE_INTEGER)
const points = scalar(
  { type: "number" },
  (value) => (typeof value === "number" && Number.isFinite(value) ? value : undefined),
  "a number",
)
const byId = <T>(shape: Shape<T>): Shape<Readonly<Record<string, T>>> =>
  dictionary(shape, { name: /^(?!__proto__$).{1,100}$/, max: 1_000 })

export const reportShape: Shape<Report> = record({
  place: optional(
    record({
      assignment: id,
      cluster: id,
      step: text({ max: 500 }),
      isDone: booleanShape,
      since: count,
      openedAt: count,
      failure: optional(text({ max: failureTextMax })),
    }),
  ),
  handRaisedAt: optional(count),
  scores: byId(record({ points, pointsMax: points, passed: booleanShape })),
  answers: byId(byId(id)),
})

export const parseAs = <T>(shape: Shape<T>, value: Json | undefined): T | undefined =>
  value !== undefined && shape.problems(value, "").length === 0 ? shape.parse(value) : undefined

/** A name on one line, without the characters that control a terminal or reorder text. */
const cleanName = (name: string): string =>
  name
    .replaceAll(/[\p{Cc}\u202a-\u202e\u2066-\u2069]/gu, " ")
    .replaceAll(/\s+/g, " ")
    .trim()

const newStudent = record({ classCode: id, name: text({ max: studentMax }) })
const returningStudent = record({ code: id })

export function readJoinRequest(content: string): JoinRequest | undefined {
  const value = parseObject(content)
  const request = parseAs(newStudent, value)
  if (!request) return parseAs(returningStudent, value)
  const name = cleanName(request.name)
  return name === "" ? undefined : { ...request, name }
}

const reportMessage = record({ type: oneOf("report"), now: count, report: reportShape })

export interface WorkMessage {
  readonly type: "work"
  /** Undefined if the file cannot be stored as it is. */
  readonly work: StudentFile | undefined
  readonly hasOversized: boolean
  readonly isLast: boolean
}

export type ReadStudentMessage =
  | { readonly type: "report"; readonly now: number; readonly report: Report }
  | WorkMessage

export function readStudentMessage(content: string): ReadStudentMessage | undefined {
  const value = parseObject(content)
  if (value?.["type"] !== "work")
    return content.length > reportCharactersMax ? undefined : parseAs(reportMessage, value)
  const { file, hasOversized, isLast } = value
  const read = isObject(file) && file["kind"] === "OrreryHandIn" && isPlausible(file) ? readWork(file) : undefined
  return {
    type: "work",
    work: read?.ok ? read.value : undefined,
    hasOversized: hasOversized === true,
    isLast: isLast === true,
  }
}

/** Reads a hand-in file. Its clusters keep the fields that only a newer release knows. */
export function readWork(file: JsonObject): Result<StudentFile> {
  const read = readParsedFile(file)
  if (!read.ok) return read
  const entries = listAt(file, "clusters")
  return success({ ...read.value, clusters: read.value.clusters.map((cluster, i) => ({ ...entries[i], ...cluster })) })
}

/** A page sends each cluster once, and only if it can be stored. */
function isPlausible(file: JsonObject): boolean {
  const { clusters } = file
  const ids = new Set(listAt(file, "clusters").map((cluster) => cluster["id"]))
  return Array.isArray(clusters) && clusters.every(isStorable) && ids.size === clusters.length
}

const boardMessage = record({ type: oneOf("lowerHand", "remove"), student: id })

export const readBoardMessage = (content: string): BoardMessage | undefined =>
  parseAs(boardMessage, parseObject(content))

// Validates what pages send. Each function returns undefined for anything else.
import { isObject, type Json } from "../../core/base/json.ts"
import { listAt } from "../../core/base/json-path.ts"
import { branchesMax } from "../../world/cluster/recording/limits.ts"
import { optional, record } from "../../core/base/shape/record.ts"
import { booleanShape, integerShape, oneOf, text } from "../../core/base/shape/scalars.ts"
import { dictionary, scalar, type Shape } from "../../core/base/shape/shape.ts"
import { parseObject, readParsedFile, type StudentFile } from "../../worker/grading/sheets/hand-in.ts"
import { studentMax } from "../../worker/protocol/grading.ts"
import { failureTextMax, type BoardMessage, type JoinRequest, type Report } from "../../worker/protocol/live-class.ts"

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

export type ReadStudentMessage =
  | { readonly type: "report"; readonly now: number; readonly report: Report }
  | { readonly type: "work"; readonly work: StudentFile }

export function readStudentMessage(content: string): ReadStudentMessage | undefined {
  const value = parseObject(content)
  if (value?.["type"] !== "work")
    return content.length > reportCharactersMax ? undefined : parseAs(reportMessage, value)
  const { file } = value
  const read = isObject(file) && file["kind"] === "OrreryHandIn" ? readParsedFile(file) : undefined
  return read?.ok && isPlausible(read.value) ? { type: "work", work: read.value } : undefined
}

/** What no page sends could take the server very long to merge. */
const isPlausible = ({ clusters }: StudentFile): boolean =>
  new Set(clusters.map((each) => each.id)).size === clusters.length &&
  clusters.every(({ saved }) => listAt(saved, "branches").length <= branchesMax)

const boardMessage = record({ type: oneOf("lowerHand", "remove"), student: id })

export const readBoardMessage = (content: string): BoardMessage | undefined =>
  parseAs(boardMessage, parseObject(content))

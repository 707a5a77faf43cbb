import { isObject, type JsonObject } from "../../../core/base/json.ts"
import type { Checked, CheckedProblem } from "../../../worker/protocol/protocol.ts"
import type { FieldLocator, TextRange } from "./field-locator.ts"
import type { QuickFix } from "../../../worker/protocol/coach.ts"

/** A message attached to a range of the text. */
export interface Mark extends TextRange {
  readonly severity: CheckedProblem["severity"]
  readonly message: string
  /** Set for an "info" mark, which says that a field is not simulated: the message without the field's path. */
  readonly note?: string
  /** The coach's advice, in which `backticks` mark code. */
  readonly hint?: string | undefined
  readonly fix?: QuickFix | undefined
  /** Set if the text cannot be parsed. */
  readonly isSyntax?: boolean
  /** Set if only the API server found the error. Such a mark lasts until the text changes. */
  readonly isFromServer?: boolean
}

/** The result of applying each document: the server's error Status, or null. */
export type Outcomes = ReadonlyMap<number, JsonObject | null>

/** The order of marks on the same line. */
const order = ["error", "warning", "info"] as const

/**
 * Merges the engine's validation problems and the server's Apply errors into marks, without duplicates. `find` locates
 * fields in the same text.
 */
export function marksOf(checked: Checked, outcomes: Outcomes, find: FieldLocator): readonly Mark[] {
  const { syntax, documents } = checked
  const validated = documents.flatMap(({ line, problems }) =>
    problems.map(({ path, at, message, severity, hint }) => ({
      ...(at ? { ...at, endColumn: at.column + 1 } : find(line, path, message.startsWith("unknown field"))),
      severity,
      ...(hint && { hint }),
      message: withPath(path, message),
      ...(severity === "info" && { note: message }),
    })),
  )
  const refused = documents.flatMap(({ index, line, problems }) =>
    refusals(outcomes.get(index) ?? null, problems).map(({ path, message }) => ({
      ...find(line, path),
      severity: "error" as const,
      message,
      isFromServer: true,
    })),
  )
  const unreadable = syntax
    ? [
        {
          line: syntax.line,
          column: syntax.column,
          endColumn: syntax.column + 1,
          severity: "error" as const,
          message: syntax.message,
          isSyntax: true,
        },
      ]
    : []
  const seen = new Set<string>()
  return [...unreadable, ...validated, ...refused]
    .filter(({ line, message }) => seen.size < seen.add(`${line} ${message}`).size)
    .sort((a, b) => a.line - b.line || order.indexOf(a.severity) - order.indexOf(b.severity) || a.column - b.column)
}

/**
 * Puts each correction on the mark of its line. A misplaced field often causes an error elsewhere, whose mark then moves
 * to the field. The other hints go, because they may be about such errors.
 */
export function withCorrections(marks: readonly Mark[], { corrections = [] }: Checked, text: string): readonly Mark[] {
  const [first] = corrections
  if (!first) return marks
  const problems = marks.filter(({ severity }) => severity !== "info")
  // A valid text can be wrong too.
  const warning: Mark = { line: first.line, column: 1, endColumn: 2, severity: "warning", message: first.text }
  const markAt = (line: number): Mark | undefined => problems.find((mark) => mark.line === line)
  const leading =
    problems.find(({ isSyntax }) => isSyntax) ?? markAt(first.line) ?? leadingError(problems) ?? problems[0] ?? warning
  const lines = text.split("\n")
  const corrected = (mark: Mark): Mark => {
    const correction = mark === leading ? first : corrections.slice(1).find(({ line }) => markAt(line) === mark)
    if (!correction) return { ...mark, hint: undefined }
    const { line, fix } = correction
    const source = lines[line - 1] ?? ""
    const range = { line, column: source.search(/\S|$/) + 1, endColumn: source.trimEnd().length + 1 }
    return { ...mark, ...range, hint: correction.text, fix }
  }
  return (leading === warning ? [...marks, warning] : marks)
    .map(corrected)
    .toSorted((a, b) => Number(!a.hint) - Number(!b.hint))
}

/** The error to correct first. One that has advice is often the cause of the others. */
export function leadingError(marks: readonly Mark[]): Mark | undefined {
  const errors = marks.filter(({ severity, fix }) => severity === "error" || fix)
  // The API server adds this to the errors of a custom resource.
  const isRemark = ({ message }: Mark): boolean => message.includes("some validation rules were not checked")
  return errors.find(({ hint }) => hint) ?? errors.find((mark) => !isRemark(mark)) ?? errors[0]
}

/**
 * Splits the API server's error Status into one error per field. If the Status names no field, its message applies to
 * the whole document. A failure to decode the text is omitted if validation (`known`) has found an error there.
 */
function refusals(
  status: JsonObject | null,
  known: readonly CheckedProblem[],
): { readonly path: string; readonly message: string }[] {
  if (status === null) return []
  const details = status["details"]
  const causes =
    isObject(details) && Array.isArray(details["causes"]) ? (details["causes"] as readonly JsonObject[]) : []
  const fields = causes.filter(({ field }) => typeof field === "string" && field !== "")
  // Such a failure is a Bad Request for a new object, and an invalid patch for an existing one.
  const isUndecodable = status["code"] === 400 || fields.some(({ field }) => field === "patch")
  if (isUndecodable && known.some(({ severity }) => severity === "error")) return []
  if (fields.length === 0) return [{ path: "", message: textOf(status["message"]) }]
  return fields.map((cause) => ({
    path: textOf(cause["field"]),
    message: withPath(textOf(cause["field"]), textOf(cause["message"])),
  }))
}

/** Prefixes a message with its field, as Kubernetes does, unless it already names the field. Go leaves out indexes. */
const withPath = (path: string, message: string): string =>
  message.includes(path) || message.includes(`.${path.replaceAll(/\[\d+\]/g, "")} of type`)
    ? message
    : `${path}: ${message}`

const textOf = (value: unknown): string => (typeof value === "string" ? value : "")

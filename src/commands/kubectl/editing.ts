import { diffMerge } from "../../core/api/patch/json-merge.ts"
import { diffStrategic } from "../../core/api/patch/strategic-diff.ts"
import { definitionOf, patchSchemaOf } from "../../core/api/schema/definition.ts"
import { groupResourceText } from "../../core/api/meta.ts"
import { goQuote } from "../../core/api/go-text.ts"
import { readToolDocuments } from "../../core/api/yaml.ts"
import { formatYamlError } from "../../core/api/yaml-errors.ts"
import { textAt } from "../../core/base/json-path.ts"
import { equalJson, isObject, type Json, type JsonObject } from "../../core/base/json.ts"
import { printError, type Run } from "../../machine/command-kit/effects.ts"
import type { Attempt } from "./client.ts"
import type { Call } from "./command.ts"
import { builtIn } from "./discovery.ts"
import { merge, strategic, type Subject } from "./visitor.ts"
import { CommandError, messageForError, commandError, type Failure } from "../../machine/command-kit/errors.ts"
import { report } from "./output.ts"
import { goJsonIndented } from "../../core/api/go-json.ts"
import { toYaml } from "../../core/api/yaml-writer.ts"

export const editHeader = `# Please edit the object below. Lines beginning with a '#' will be ignored,
# and an empty file will abort the edit. If an error occurs while saving this file will be
# reopened with the relevant failures.
#
`

/** The options of an edit session. */
export interface EditOptions {
  /** The comment at the top of the file. */
  readonly header: string
  /** Sends an edited object. `patch` holds the changes. */
  send(subject: Subject, edited: JsonObject, patch: JsonObject, contentType: string): Run<Attempt>
}

/** An error in one object, shown when the file is reopened. */
interface Reason {
  readonly head: string
  readonly details: readonly string[]
}

/** The result of sending one round of edits. */
interface Round {
  readonly reasons: readonly Reason[]
  /**
   * The number of objects whose update failed for a reason other than Invalid or NotFound, and so can be retried
   * unchanged. `missing` counts those that no longer exist.
   */
  readonly retryable: number
  readonly missing: number
}

/**
 * Opens objects in an editor and sends the changes. An invalid file is reopened with the errors at the top, until it is
 * valid or is saved unchanged. Upstream: kubectl's editor package.
 */
export function* editSubjects(call: Call, subjects: readonly Subject[], options: EditOptions): Run<void> {
  const isJson = call.flags.text("output") === "json"
  const original = textOf(subjects, isJson)
  let [text, reasons] = [original, [] as readonly Reason[]]
  for (;;) {
    const file = yield* temporaryFile(isJson)
    const given = `${isJson ? "" : headerOf(options.header, reasons)}${text}`
    const edited = (yield { type: "edit", name: file, text: given }) as string | null
    if (edited === null && reasons.length > 0)
      throw yield* preserveFile(file, given, { type: "text", message: "Edit cancelled, no valid changes were saved." })
    if (edited === null) throw commandError("unable to launch the editor: none is available")
    if (reasons.length > 0 && sameText(given, edited))
      throw yield* preserveFile(file, edited, { type: "text", message: "Edit cancelled, no valid changes were saved." })
    if (yield* isCancelled(original, edited)) return
    text = withoutComments(edited)
    const read = objectsIn(edited, subjects)
    if ("problem" in read) {
      reasons = [read.problem]
      const [first] = subjects
      if (first) yield* printError(`error: ${shownName(first)} is invalid\n`)
      continue
    }
    const round = yield* sendRound(call, subjects, read.objects, options, file, edited)
    if (round.retryable > 0 || round.missing > 0) {
      yield* saveFile(file, edited)
      yield* printError(
        round.retryable > 0
          ? `You can run \`kubectl replace -f ${file}\` to try this update again.\n`
          : `The edits you made on deleted resources have been saved to ${goQuote(file)}\n`,
      )
      throw new CommandError([])
    }
    if (round.reasons.length === 0) return
    reasons = round.reasons
  }
}

/**
 * Opens one object in an editor before it is created. `create` gets the saved text and returns its failures, after which
 * the text is kept in a file.
 */
export function* editBeforeCreating(
  object: JsonObject,
  create: (text: string) => Run<readonly Failure[]>,
): Run<readonly Failure[]> {
  const [file, original] = [yield* temporaryFile(false), toYaml(object)]
  const edited = (yield { type: "edit", name: file, text: editHeader + original }) as string | null
  if (edited === null) throw commandError("unable to launch the editor: none is available")
  if (yield* isCancelled(original, edited)) return []
  const [failure, ...more] = yield* create(edited)
  return failure ? [...(yield* preserveFile(file, edited, failure)).failures, ...more] : []
}

function* temporaryFile(isJson: boolean): Run<string> {
  const number = (yield { type: "draw", purpose: "temporary file", below: 2_147_483_647 }) as number
  return `/tmp/kubectl-edit-${number}.${isJson ? "json" : "yaml"}`
}

/** Whether the file was saved unchanged or empty. If so, says that the edit is cancelled. */
function* isCancelled(original: string, edited: string): Run<boolean> {
  const isEmpty = withoutComments(edited).trim() === ""
  if (!isEmpty && !sameText(original, edited)) return false
  yield* printError(`Edit cancelled, ${isEmpty ? "saved file was empty" : "no changes made"}.\n`)
  return true
}

function textOf(subjects: readonly Subject[], isJson: boolean): string {
  const objects = subjects.map(({ object }) => stripManagedFields(object))
  const whole: Json =
    objects.length === 1 ? (objects[0] as JsonObject) : { apiVersion: "v1", items: objects, kind: "List", metadata: {} }
  return isJson ? `${goJsonIndented(whole)}\n` : toYaml(whole)
}

/** Removes managedFields, which users do not edit. */
function stripManagedFields(object: JsonObject): JsonObject {
  if (!isObject(object["metadata"])) return object
  const { managedFields: _hidden, ...metadata } = object["metadata"]
  return { ...object, metadata }
}

const headerOf = (header: string, reasons: readonly Reason[]): string =>
  header +
  reasons
    .map(
      ({ head, details }) =>
        `# ${commented(head)}${details.length > 0 ? ":" : ""}\n${details.map((detail) => `# * ${commented(detail)}\n`).join("")}#\n`,
    )
    .join("")

const commented = (text: string): string => text.replaceAll(/\n(?=[^#])/g, "\n# ")

const withoutComments = (text: string): string =>
  text
    .split("\n")
    .filter((line) => !line.trimStart().startsWith("#"))
    .join("\n")

/** Whether two files have the same content, ignoring comments. */
function sameText(a: string, b: string): boolean {
  const [one, other] = [readToolDocuments(a), readToolDocuments(b)]
  if (one.problem || other.problem) return withoutComments(a) === withoutComments(b)
  return equalJson(
    one.documents.map(({ value }) => value),
    other.documents.map(({ value }) => value),
  )
}

function objectsIn(
  text: string,
  [first]: readonly Subject[],
): { readonly objects: readonly JsonObject[] } | { readonly problem: Reason } {
  const { documents, problem } = readToolDocuments(text)
  const head = first ? `${shownName(first)} was not valid` : ""
  const invalid = (why: string): { readonly problem: Reason } => ({
    problem: { head, details: [`<nil>: Invalid value: "The edited file failed validation": ${why}`] },
  })
  if (problem) return invalid(formatYamlError(problem))
  const objects = documents.flatMap(({ value }) =>
    isObject(value) && Array.isArray(value["items"]) ? (value["items"] as readonly Json[]) : [value],
  )
  const wrong = objects.find((value) => !isObject(value) || typeof value["kind"] !== "string" || value["kind"] === "")
  return wrong === undefined ? { objects: objects as readonly JsonObject[] } : invalid("kind not set")
}

const shownName = ({ kind, name }: Subject): string =>
  `${groupResourceText({ group: kind.group, resource: kind.plural })} ${goQuote(name)}`

function* sendRound(
  call: Call,
  subjects: readonly Subject[],
  edited: readonly JsonObject[],
  options: EditOptions,
  file: string,
  text: string,
): Run<Round> {
  const reasons: Reason[] = []
  let [retryable, missing] = [0, 0]
  for (const object of edited) {
    const subject = subjects.find((each) => each.object.metadata.uid === textAt(object, "metadata", "uid"))
    if (!subject)
      throw yield* preserveFile(file, text, {
        type: "text",
        message: `no original object found for ${JSON.stringify(object)}`,
      })
    const before = stripManagedFields(subject.object)
    if (equalJson(before, object)) {
      yield* report(call, subject.kind, object, "skipped")
      continue
    }
    const { patch, contentType } = difference(subject, before, object)
    if (
      ["apiVersion", "kind"].some((field) => field in patch) ||
      (isObject(patch["metadata"]) && "name" in patch["metadata"])
    )
      throw yield* preserveFile(file, text, {
        type: "text",
        message: "At least one of apiVersion, kind and name was changed",
      })
    const response = yield* options.send(subject, object, patch, contentType)
    if (response.ok) yield* report(call, subject.kind, response.body, "edited")
    else {
      const { failure } = response
      const reason = failure.type === "status" ? failure.status.reason : undefined
      if (reason === "Invalid")
        reasons.push({ head: `${shownName(subject)} was not valid`, details: causesOf(failure) })
      else if (reason === "NotFound") missing++
      else retryable++
      yield* printError(
        `error: ${shownName(subject)} ${reason === "Invalid" ? "is invalid" : reason === "NotFound" ? "could not be found on the server" : `could not be patched: ${messageOf(failure)}`}\n`,
      )
    }
  }
  return { reasons, retryable, missing }
}

const messageOf = (failure: Failure): string =>
  failure.type === "status" ? (failure.status.message ?? "") : messageForError(failure)

const causesOf = (failure: Failure): readonly string[] =>
  failure.type === "status"
    ? (failure.status.details?.causes ?? []).map(({ field, message }) => `${field}: ${message}`)
    : []

function difference(
  { kind }: Subject,
  before: JsonObject,
  after: JsonObject,
): { readonly patch: JsonObject; readonly contentType: string } {
  const schema = builtIn(kind)?.schema ?? ""
  if (schema === "") return { patch: diffMerge(before, after), contentType: merge }
  return {
    patch: diffStrategic({ ...before }, { ...after }, patchSchemaOf(definitionOf(schema))) as JsonObject,
    contentType: strategic,
  }
}

function* saveFile(file: string, text: string): Run<boolean> {
  return ((yield { type: "keep", path: file, text }) as unknown) === null
}

/** Saves a copy of the edited file, prints its path, and returns the error to throw. */
function* preserveFile(file: string, text: string, failure: Failure): Run<CommandError> {
  if (yield* saveFile(file, text)) yield* printError(`A copy of your changes has been stored to ${goQuote(file)}\n`)
  return new CommandError([failure])
}

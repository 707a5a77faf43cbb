import { goQuote } from "../../core/api/go-text.ts"
import type { Status } from "../../core/api/meta.ts"
import type { NetError } from "../net/sockets.ts"

/**
 * One error of a command. `message` has no "error: " prefix, because that is added only when there is a single error.
 */
export type Failure =
  | { readonly type: "status"; readonly status: Status }
  | { readonly type: "unreachable"; readonly server: string; readonly error: NetError }
  /** With `bare`, the message is printed without "error: ". */
  | { readonly type: "text"; readonly message: string; readonly bare?: true }

/**
 * Ends a command, with the failures that remain to be printed. It is caught at the program's top level, such as
 * kubectl.ts.
 */
export class CommandError extends Error {
  readonly failures: readonly Failure[]
  readonly exit: number

  constructor(failures: readonly Failure[], exit = 1) {
    super("the command failed")
    this.failures = failures
    this.exit = exit
  }
}

export const commandError = (message: string): CommandError => new CommandError([{ type: "text", message }])

/** A usage error, which points to the command's help. */
export const usageError = (command: string, message: string): CommandError =>
  commandError(`${message}\nSee 'kubectl ${command} -h' for help and examples`)

/** Formats all failures as kubectl prints them. Upstream: cmdutil.CheckErr. */
export function formatFailures(failures: readonly Failure[]): string {
  const [only] = failures
  if (!only) return ""
  return failures.length === 1
    ? withNewline(singleFailureText(only))
    : failures.map((failure) => withNewline(messageForError(failure))).join("")
}

const withNewline = (text: string): string => (text.endsWith("\n") ? text : `${text}\n`)

function singleFailureText(failure: Failure): string {
  if (failure.type === "text")
    return failure.bare || failure.message.startsWith("error: ") ? failure.message : `error: ${failure.message}`
  return failure.type === "status" && failure.status.reason === "Invalid"
    ? invalidText(failure.status)
    : messageForError(failure)
}

/** Formats one failure among several. Upstream: messageForError. */
export function messageForError(failure: Failure): string {
  if (failure.type === "text") return failure.message
  if (failure.type === "unreachable") return unreachableText(failure.server, failure.error)
  const { reason, message = "" } = failure.status
  if (reason === "Unauthorized") return `error: You must be logged in to the server (${message})`
  return reason ? `Error from server (${reason}): ${message}` : `Error from server: ${message}`
}

function unreachableText(server: string, { code, message }: NetError): string {
  if (code === "refused")
    return `The connection to the server ${server.replace(/^https?:\/\//, "")} was refused - did you specify the right host or port?`
  return `Unable to connect to the server: ${message}`
}

function invalidText({ details, message = "" }: Status): string {
  if (!details) return message ? `The request is invalid: ${message}` : "The request is invalid"
  const { kind = "", name = "", causes = [] } = details
  const about =
    kind || name
      ? `The ${kind} ${goQuote(name)} is invalid`
      : `The request is invalid${message && causes.length === 0 ? `: ${message}` : ""}`
  const texts = [...new Set(causes.map((cause) => `${cause.field ?? ""}: ${cause.message}`))]
  if (texts.length === 0) return about
  return texts.length === 1 ? `${about}: ${texts[0]}\n` : `${about}: \n${texts.map((text) => `* ${text}\n`).join("")}`
}

/**
 * Adds the operation and the source file to a failure: `error when creating "web.yaml": …`. Upstream: AddSourceToErr.
 */
export function withSource(failure: Failure, doing: string, source: string): Failure {
  if (source === "") return failure
  const addContext = (message: string): string => `error when ${doing} ${goQuote(source)}: ${message}`
  if (failure.type === "status")
    return { type: "status", status: { ...failure.status, message: addContext(failure.status.message ?? "") } }
  return { type: "text", message: addContext(messageForError(failure)) }
}

/** A failure's message without the "Error from server" prefix, like Go's `err.Error()`. */
export const reasonText = (failure: Failure): string =>
  failure.type === "status" ? (failure.status.message ?? "") : messageForError(failure)

/** Prefixes a failure's message with the operation that failed. Upstream: fmt.Errorf("failed to …: %v"). */
export const wrapFailure = (failure: Failure, prefix: string): Failure => ({
  type: "text",
  message: `${prefix}${reasonText(failure)}`,
})

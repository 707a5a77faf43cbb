import { formatTime, instantAt, type Instant } from "../../core/base/instant.ts"
import { textAt } from "../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../core/base/json.ts"
import type { ApiReply } from "../client/api-client.ts"
import { exitWith, writeOutput } from "../../machine/containers/programs/contract.ts"
import type { Context } from "../../core/sim/types.ts"
import type { OperatorState } from "./state.ts"

const maxLineLength = 8_000
const maxFrames = 10

export const clockOf = ({ epochMicros, now }: Context): Instant => instantAt(epochMicros as Instant, now)

export function log({ config, current }: OperatorState, context: Context, level: string, text: string): void {
  const shown = text.length > maxLineLength ? `${text.slice(0, maxLineLength)}… (truncated)` : text
  writeOutput(
    context,
    config,
    `${formatTime(clockOf(context))} ${level} ${current ? `[${current.key}] ` : ""}${shown}\n`,
  )
}

/** Logs an error and ends the process. */
export function crash(state: OperatorState, context: Context, text: string): void {
  log(state, context, "ERROR", text)
  exitWith(context, state.config, 1)
}

/** Logs a `console` message of the operator's code. */
export function logConsole(state: OperatorState, context: Context, message: JsonObject): void {
  if (message["type"] === "log") log(state, context, textAt(message, "level").slice(0, 5), textAt(message, "text"))
}

/** The lines of a message's stack trace that are in the operator's own file. */
export const framesOf = ({ script }: OperatorState, message: JsonObject): readonly string[] =>
  textAt(message, "stack")
    .split("\n")
    .filter((line) => line.includes(`${script.filename}:`))
    .slice(0, maxFrames)

/** A thrown error with its stack trace. */
export function errorText(state: OperatorState, message: JsonObject): string {
  const text = textAt(message, "text")
  const advice = text.includes("could not load module") ? " (import is not simulated: an operator is one file)" : ""
  return [text + advice, ...framesOf(state, message)].join("\n")
}

export const limitText = (limit: string): string =>
  `Orrery stopped the operator because one run of its code exceeded ${limit}. Look for an endless loop.`

/** The details of a failed request that the operator's code receives. */
export interface Failure {
  readonly message: string
  /** The HTTP status, or 0 if there was no response. */
  readonly code: number
  readonly reason: string
}

export function failureOf(event: ApiReply): Failure | undefined {
  if (event.type === "failed")
    return { message: `cannot reach the API server: ${event.error.message}`, code: 0, reason: "" }
  if (event.type !== "answer" || event.response.status < 300) return undefined
  const { status: code, body } = event.response
  const status = isObject(body) ? body : undefined
  return { message: textAt(status, "message") || `HTTP ${code}`, code, reason: textAt(status, "reason") }
}

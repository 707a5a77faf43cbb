import type { Run } from "./effects.ts"
import { CommandError, reasonText, commandError } from "./errors.ts"

/** The message of a command's error, as Go's `err.Error()` has it. Rethrows any other exception. */
export function errorMessage(error: unknown): string {
  if (!(error instanceof CommandError)) throw error
  return error.failures.map(reasonText).join("\n")
}

/** Runs `work` and puts `context` before the message of its error, as `fmt.Errorf("context: %w")` does. */
export function* withContext<T>(context: string, work: Run<T>): Run<T> {
  try {
    return yield* work
  } catch (error) {
    throw commandError(`${context}: ${errorMessage(error)}`)
  }
}

/** Runs `work` and returns the message of its error, or undefined if it succeeds. */
export function* failureOf(work: Run<unknown>): Run<string | undefined> {
  try {
    yield* work
    return undefined
  } catch (error) {
    return errorMessage(error)
  }
}

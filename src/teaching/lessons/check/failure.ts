/** A defect in the lesson, for its author to fix. */
export class CheckFailure extends Error {}

/** The action's result, or the message of its {@link CheckFailure}. */
export function orFailure<T>(action: () => T): T | string {
  try {
    return action()
  } catch (error) {
    if (error instanceof CheckFailure) return error.message
    throw error
  }
}

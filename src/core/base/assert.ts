/** A bug in Orrery, never a user error. It stops the simulation and is reported with the seed and event number. */
class InvariantError extends Error {
  override readonly name = "InvariantError"
}

/**
 * Throws {@link InvariantError} unless `condition` holds. Use it only for bugs in Orrery. Hot paths pass the variable
 * part of the message as `about`, so the string is built only on failure.
 */
export function assert(condition: unknown, message: string, about?: string | number): asserts condition {
  if (!condition) throw new InvariantError(about === undefined ? message : `${message}: ${about}`)
}

/** Ends an exhaustive `switch` over a union. A missing case fails to compile, and invalid data throws at run time. */
export function unreachable(value: never): never {
  throw new InvariantError(`unreachable case: ${JSON.stringify(value)}`)
}

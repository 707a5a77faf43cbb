// How a statement fails.
export type SqlProblem =
  | "not simulated"
  | "privileges not simulated"
  | "no database selected"
  | "unknown database"
  | "database exists"
  | "unknown table"
  | "table exists"
  | "unknown column"
  | "column count"
  /** The name is the C library's message. */
  | "write failed"
  /** The name is the server's whole message. */
  | "refused"

export class Failure extends Error {
  readonly problem: SqlProblem

  constructor(problem: SqlProblem, name: string) {
    super(name)
    this.problem = problem
  }
}

export function stop(problem: SqlProblem, name: string): never {
  throw new Failure(problem, name)
}

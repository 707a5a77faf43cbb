// ALTER USER, as far as it changes a password.
import type { SqlResult } from "./engine.ts"

export type Account = { readonly user: string; readonly password: string }

const password = "'((?:[^']|'')*)'"
const postgresSyntax = new RegExp(
  String.raw`^alter\s+(?:user|role)\s+"?([\w-]+)"?\s+(?:with\s+)?(?:encrypted\s+)?password\s+${password}$`,
  "i",
)
/** The host is ignored: an account has one password, from wherever it connects. */
const mysqlSyntax = new RegExp(
  String.raw`^alter\s+user\s+['"]?([\w-]+)['"]?(?:@\S+)?\s+identified\s+by\s+${password}$`,
  "i",
)

interface Change {
  readonly accounts: readonly Account[]
  readonly result: SqlResult
}

/**
 * Runs the statement if it sets a password, and otherwise returns undefined. In MySQL, only root may set that of another
 * account. The PostgreSQL image has only its superuser.
 */
export function alterPassword(
  accounts: readonly Account[],
  statement: string,
  { user: requester, isPostgres }: { readonly user: string; readonly isPostgres: boolean },
): Change | undefined {
  const [, user, quoted] = (isPostgres ? postgresSyntax : mysqlSyntax).exec(statement) ?? []
  if (user === undefined || quoted === undefined) return undefined
  if (!isPostgres && requester !== "root" && requester !== user)
    return { accounts, result: { problem: "no privilege", name: "CREATE USER" } }
  if (!accounts.some((each) => each.user === user)) return { accounts, result: { problem: "unknown user", name: user } }
  return {
    accounts: accounts.map((each) => (each.user === user ? { user, password: quoted.replaceAll("''", "'") } : each)),
    result: { command: "ALTER ROLE", affected: 0 },
  }
}

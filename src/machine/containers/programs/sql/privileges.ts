// What an account may do. Only MySQL and MariaDB check it: the PostgreSQL image has no account but its superuser.
import { stop } from "./failure.ts"

/** `*` stands for every database, or every table. */
export type Grant = { readonly privilege: string; readonly database: string; readonly table: string }

export type Account = { readonly user: string; readonly password: string; readonly grants: readonly Grant[] }

/** Who runs a statement. `host` is where the client connects from. */
export type Login = Account & { readonly host: string }

/** The privileges that the simulated statements need. */
const checked = ["SELECT", "INSERT", "UPDATE", "DELETE", "CREATE", "DROP"]

/** A GRANT may name these too. The statements that need them are not simulated. */
const unchecked = `ALTER, ALTER ROUTINE, CREATE ROUTINE, CREATE TEMPORARY TABLES, CREATE VIEW, EVENT, EXECUTE, INDEX,
  LOCK TABLES, REFERENCES, SHOW VIEW, TRIGGER`.split(/,\s+/)

const onlyGlobal = ["CREATE USER", "RELOAD", "PROCESS", "REPLICATION CLIENT", "REPLICATION SLAVE"]

/** What ALL PRIVILEGES means for a database, or for `*`. */
export const privilegesOn = (database: string): readonly string[] => [
  ...checked,
  ...unchecked,
  ...(database === "*" ? onlyGlobal : []),
]

export const grantOption = "GRANT OPTION"

export const grantsOf = (privileges: readonly string[], database: string, table = "*"): readonly Grant[] =>
  privileges.map((privilege) => ({ privilege, database, table }))

export const superuserGrants: readonly Grant[] = grantsOf([...privilegesOn("*"), grantOption], "*")

const covers = (granted: string, name: string): boolean => granted === "*" || granted === name

const holds = ({ grants }: Account, { privilege, database, table }: Grant): boolean =>
  grants.some((each) => each.privilege === privilege && covers(each.database, database) && covers(each.table, table))

/** An account sees a database, or a table, on which it has any privilege. */
export const sees = ({ grants }: Account, database: string, table?: string): boolean =>
  database === "information_schema" ||
  grants.some(
    (each) =>
      [...checked, ...unchecked].includes(each.privilege) &&
      covers(each.database, database) &&
      (table === undefined || covers(each.table, table)),
  )

export const denyDatabase = ({ user }: Login, database: string): never =>
  stop("refused", `1044 (42000): Access denied for user '${user}'@'%' to database '${database}'`)

/** Stops the statement with MySQL's message, unless the account has the privilege. `column` is the one that it reads. */
export function requirePrivilege(login: Login, needed: Grant, column?: string): void {
  if (holds(login, needed)) return
  const { privilege, database, table } = needed
  if (database === "*")
    stop(
      "refused",
      `1227 (42000): Access denied; you need (at least one of) the ${privilege} privilege(s) for this operation`,
    )
  if (table === "*") denyDatabase(login, database)
  const denied = `${privilege.replace(grantOption, "GRANT")} command denied to user '${login.user}'@'${login.host}'`
  stop(
    "refused",
    column === undefined
      ? `1142 (42000): ${denied} for table '${table}'`
      : `1143 (42000): ${denied} for column '${column}' in table '${table}'`,
  )
}

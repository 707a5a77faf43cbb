// The statements that change accounts. PostgreSQL can only change a password. In MySQL, an account is one user name with
// one password, from wherever it connects, so only the host `%` can be created or be given privileges.
import { stop } from "./failure.ts"
import { grantOption, grantsOf, privilegesOn, requirePrivilege } from "./privileges.ts"
import type { Account, Grant, Login } from "./privileges.ts"

export interface AccountSession {
  /** Replaced by statements that change an account. */
  accounts: readonly Account[]
  readonly login: Login
  readonly database: string
  readonly isPostgres: boolean
  readonly isMariaDb: boolean
}

type Parts = Readonly<Record<string, string | undefined>>
type Form = readonly [RegExp, (session: AccountSession, parts: Parts) => void]

const quote = "['\"`]?"
const account = String.raw`${quote}(?<user>[\w.-]+)${quote}(?:@${quote}(?<host>[^\s'"\`,]+)${quote})?`
const password = "'(?<password>(?:[^']|'')*)'"
const identified = String.raw`identified (?:with \w+ )?by ${password}`
const name = String.raw`\*|\w+|\`[\w-]+\``
const privilegesOnTarget = String.raw`(?<privileges>[a-z][a-z,\s]*?) on (?:table )?(?:(?<database>${name})\.)?(?<table>${name})`

/** A space stands for any white space. */
const form = (pattern: string): RegExp => new RegExp(`^${pattern.replaceAll(" ", "\\s+")}$`, "i")

const postgresForms: readonly Form[] = [
  [
    form(String.raw`alter (?:user|role) "?(?<user>[\w-]+)"? (?:with )?(?:encrypted )?password ${password}`),
    setPassword,
  ],
]

const mysqlForms: readonly Form[] = [
  [form(`alter user ${account} ${identified}`), setPassword],
  [form(`create user (?<optional>if not exists )?${account}(?: ${identified})?`), createUser],
  [form(`drop user (?<optional>if exists )?${account}`), dropUser],
  [form(`grant ${privilegesOnTarget} to ${account}(?<withOption> with grant option)?`), grant],
  [form(`revoke ${privilegesOnTarget} from ${account}`), revoke],
  // Changes take effect at once, so there is nothing to reload.
  [form("flush privileges"), ({ login }) => requireGlobal(login, "RELOAD")],
]

const mariaDbForms: readonly Form[] = [
  ...mysqlForms,
  [
    form(`grant ${privilegesOnTarget} to ${account} ${identified}(?<withOption> with grant option)?`),
    grantWithPassword,
  ],
]

const aboutPrivileges =
  /^(grant|revoke|(create|alter|drop|rename|set)\s+(user|role|group|policy|password)|alter\s+default\s+privileges|show\s+grants|\\d[ugp]|\\z)\b/i
const aboutOwners =
  /^(alter\s+(database|schema|table)\s+(if\s+exists\s+)?(only\s+)?\S+\s+owner\s+to|create\s+database\s+(?!if\s)\S+\s[^]*\bowner|create\s+schema\s[^(]*\bauthorization)[\s=]/i

/** Returns false if the statement is not about accounts or privileges. */
export function runAccountStatement(session: AccountSession, statement: string): boolean {
  const forms = session.isPostgres ? postgresForms : session.isMariaDb ? mariaDbForms : mysqlForms
  for (const [pattern, run] of forms) {
    const match = pattern.exec(statement)
    if (!match) continue
    run(session, match.groups ?? {})
    return true
  }
  // A password must not reach the server's log.
  const withoutPassword = statement.replace(/\s(identified|password)\b[^]*/i, " $1 ...")
  return (
    (aboutPrivileges.test(statement) || aboutOwners.test(statement)) &&
    stop("privileges not simulated", withoutPassword.slice(0, 80))
  )
}

const requireGlobal = (login: Login, privilege: string): void =>
  requirePrivilege(login, { privilege, database: "*", table: "*" })

const failed = (operation: string, user: string): never =>
  stop("refused", `1396 (HY000): Operation ${operation} failed for '${user}'@'%'`)

const accountNamed = ({ accounts }: AccountSession, user: string): Account | undefined =>
  accounts.find((each) => each.user === user)

function replaceAccount(session: AccountSession, changed: Account): void {
  session.accounts = session.accounts.map((each) => (each.user === changed.user ? changed : each))
}

const userOf = ({ user = "", host = "%" }: Parts): string =>
  host === "%" ? user : stop("privileges not simulated", `an account for the host '${host}'; use '${user}'@'%'`)

const passwordOf = (parts: Parts): string => (parts["password"] ?? "").replaceAll("''", "'")

function setPassword(session: AccountSession, parts: Parts): void {
  const { user = "" } = parts
  if (user !== session.login.user) requireGlobal(session.login, "CREATE USER")
  const found =
    accountNamed(session, user) ??
    (session.isPostgres ? stop("refused", `role "${user}" does not exist`) : failed("ALTER USER", user))
  replaceAccount(session, { ...found, password: passwordOf(parts) })
}

function createUser(session: AccountSession, parts: Parts): void {
  requireGlobal(session.login, "CREATE USER")
  const user = userOf(parts)
  if (!accountNamed(session, user))
    session.accounts = [...session.accounts, { user, password: passwordOf(parts), grants: [] }]
  else if (!parts["optional"]) failed("CREATE USER", user)
}

function dropUser(session: AccountSession, parts: Parts): void {
  requireGlobal(session.login, "CREATE USER")
  const user = userOf(parts)
  if (accountNamed(session, user)) session.accounts = session.accounts.filter((each) => each.user !== user)
  else if (!parts["optional"]) failed("DROP USER", user)
}

/** What a GRANT or REVOKE names. The requester needs all of it, and the grant option. */
function grantsIn({ login, database: current }: AccountSession, parts: Parts): readonly Grant[] {
  const [database = "", table = ""] = [parts["database"] ?? current, parts["table"]].map((each) =>
    each?.replaceAll("`", ""),
  )
  if (database === "") stop("no database selected", "")
  const all = privilegesOn(database)
  const listed = (parts["privileges"] ?? "").toUpperCase().split(",")
  const named = listed.map((each) => each.trim().replaceAll(/\s+/g, " "))
  const privileges = named.flatMap((each) => (/^ALL( PRIVILEGES)?$/.test(each) ? all : each))
  const unknown = privileges.find((each) => each !== grantOption && !all.includes(each))
  if (unknown !== undefined) stop("privileges not simulated", `${unknown} on ${database}.${table}`)
  for (const needed of grantsOf([grantOption, ...privileges], database, table)) requirePrivilege(login, needed)
  return grantsOf(parts["withOption"] ? [...privileges, grantOption] : privileges, database, table)
}

const without = (grants: readonly Grant[], removed: readonly Grant[]): readonly Grant[] =>
  grants.filter((each) => !removed.some((other) => isOnSameTarget(each, other) && each.privilege === other.privilege))

const isOnSameTarget = (a: Grant, b: Grant): boolean => a.database === b.database && a.table === b.table

function grant(session: AccountSession, parts: Parts): void {
  const added = grantsIn(session, parts)
  const found =
    accountNamed(session, userOf(parts)) ??
    stop("refused", "1410 (42000): You are not allowed to create a user with GRANT")
  replaceAccount(session, { ...found, grants: [...without(found.grants, added), ...added] })
}

/** MariaDB creates the account, or changes its password. MySQL 8.0 removed this form. */
function grantWithPassword(session: AccountSession, parts: Parts): void {
  // A refused grant must leave the account as it was.
  grantsIn(session, parts)
  if (accountNamed(session, userOf(parts))) setPassword(session, parts)
  else createUser(session, parts)
  grant(session, parts)
}

function revoke(session: AccountSession, parts: Parts): void {
  const removed = grantsIn(session, parts)
  const user = userOf(parts)
  const found = accountNamed(session, user)
  const missing = removed.find(
    (each) => each.database !== "*" && !found?.grants.some((own) => isOnSameTarget(own, each)),
  )
  if (found && !missing) return replaceAccount(session, { ...found, grants: without(found.grants, removed) })
  const message = `There is no such grant defined for user '${user}' on host '%'`
  const table = missing?.table ?? "*"
  stop("refused", table === "*" ? `1141 (42000): ${message}` : `1147 (42000): ${message} on table '${table}'`)
}

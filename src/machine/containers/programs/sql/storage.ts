// Storage shared by MySQL and PostgreSQL: a data directory with accounts and databases, kept as one JSON file.
import { formatTime, type Instant } from "../../../../core/base/instant.ts"
import { whyUnreadable } from "../../../shell/permissions.ts"
import type { FileSystem } from "../../files/filesystem.ts"
import { parseData } from "../servers/data-directory.ts"
import type { Server } from "../servers/handler.ts"
import { allStatements, execute, type Database, type Session, type SqlResult } from "./engine.ts"
import type { Account } from "./privileges.ts"
import type { HbaRule } from "./postgres-hba.ts"

export type Data = {
  /** Set when the directory is initialized. Later changes to the environment do not affect them. */
  readonly accounts: readonly Account[]
  readonly databases: readonly Database[]
}

export interface SqlMemory {
  readonly file: string
  readonly data: Data
  readonly version: string
  /** PostgreSQL: the rules of pg_hba.conf, as they were last loaded. */
  readonly hba?: readonly HbaRule[]
}

/** A timer's tag counts the attempts. */
export type SqlServer = Server<SqlMemory, number>

/** Logs in and, if there is a statement, runs it. */
export type SqlRequest = {
  readonly user: string
  readonly password: string
  readonly database: string
  readonly statement: string
  /** PostgreSQL: whether the client uses the Unix socket. */
  readonly isOverSocket?: boolean
}

export type SqlReply = SqlResult | { readonly denied: string }

export const readData = (text: string): Data | undefined =>
  parseData<Data>(
    text,
    ({ accounts, databases }) =>
      accounts.every(({ user, grants }) => user.trim() && grants.every(({ privilege }) => privilege.trim())) &&
      databases.every(({ tables }) =>
        tables.every(
          ({ columns, definitions, notNull, keys, rows }) =>
            [...columns, ...definitions, ...notNull, ...keys.flatMap((key) => key.columns)].every((each) =>
              each.trim(),
            ) &&
            [columns, definitions, notNull, ...keys.map((key) => key.columns), ...rows].every(Array.isArray) &&
            Array.isArray(rows),
        ),
      ),
  )

type Script = Pick<SqlServer, "config" | "filesAs">

/** The scripts read their variables before they switch to the server's account. */
const filesAtStart = (server: Script): FileSystem => server.filesAs({ user: "root", group: "root" })

/** A variable of the entrypoint scripts, which may also be in the file that NAME_FILE names. */
export function secretOf(server: Script, name: string): string {
  const { env } = server.config
  const file = env[`${name}_FILE`]
  return env[name] || (file ? (filesAtStart(server).read(file) ?? "").trimEnd() : "")
}

/** The entrypoint's error for a variable with this prefix that names a file which it cannot use. */
export function secretFileError(server: Script, prefix: RegExp): string | undefined {
  const { env, viaEntrypoint } = server.config
  const files = filesAtStart(server)
  for (const [variable, path] of viaEntrypoint ? Object.entries(env) : []) {
    const name = /^(.*_(?:PASSWORD|USER|USERNAME|DB|DATABASE))_FILE$/.exec(variable)?.[1]
    if (name === undefined || !prefix.test(name) || path === "") continue
    if (env[name]) return `error: both ${name} and ${variable} are set (but are exclusive)\n`
    if (files.read(path) === undefined) return `docker-entrypoint.sh: ${path}: ${whyUnreadable(files, path)}\n`
  }
  return undefined
}

export const isMariaDb = ({ config }: SqlServer): boolean => "MARIADB_VERSION" in config.env

/** Runs a statement and writes changed data to the data directory. `host` is where the client connects from. */
export function runStatement(
  server: SqlServer,
  { user, database, statement }: Omit<SqlRequest, "password">,
  host = "localhost",
): SqlResult {
  const { file, data, version } = server.memory
  const account = data.accounts.find((each) => each.user === user) ?? { user, password: "", grants: [] }
  const isPostgres = version.startsWith("PostgreSQL")
  const fraction = isPostgres ? `.${String(server.clock % 1_000_000).padStart(6, "0")}` : ""
  const now = formatTime(server.clock as Instant)
    .replace("T", " ")
    .replace("Z", fraction)
  const constants = {
    "version()": version,
    "@@version": version,
    "@@hostname": server.config.env["HOSTNAME"] ?? "",
    "now()": now,
    current_timestamp: now,
    "current_timestamp()": now,
    current_date: now.slice(0, 10),
    current_user: user,
    "database()": database,
    "current_database()": database,
  }
  const session: Session = {
    accounts: data.accounts,
    login: { ...account, host },
    databases: data.databases,
    database,
    constants,
    isPostgres,
    isMariaDb: isMariaDb(server),
  }
  const result = execute(session, statement)
  const { accounts } = session
  if (session.databases === data.databases && accounts === data.accounts) return result
  const changed = { ...data, accounts, databases: session.databases }
  const problem = server.files.write(file, JSON.stringify(changed))
  if (problem !== undefined) return { problem: "write failed", name: problem }
  server.memory = { ...server.memory, data: changed }
  return result
}

/** Runs the SQL files in /docker-entrypoint-initdb.d, as the entrypoints do after they initialize a directory. Returns the error for a file that it cannot read. */
export function runInitScripts(server: SqlServer, user: string, firstDatabase: string): string | undefined {
  const directory = "/docker-entrypoint-initdb.d"
  for (const name of server.files.list(directory).filter((each) => /\.(sql(\.(bz2|gz|xz|zst))?|sh)$/.test(each))) {
    const path = `${directory}/${name}`
    const isSql = name.endsWith(".sql")
    server.log(isSql ? `docker-entrypoint.sh: running ${path}\n` : `Orrery: running ${path} is not simulated\n`)
    const text = server.files.read(path)
    if (text === undefined) return `docker-entrypoint.sh: ${path}: ${whyUnreadable(server.files, path)}\n`
    let database = firstDatabase
    for (const statement of isSql ? allStatements(text) : []) {
      const used = usedDatabase(statement)
      database = used ?? database
      const result = runStatement(server, { user, database, statement: used ? "" : statement })
      if ("problem" in result) server.log(`Orrery: skipped a statement in ${path}: ${result.problem}: ${result.name}\n`)
    }
  }
  return undefined
}

/** The database that `USE name` or `\c name` switches to. */
export const usedDatabase = (statement: string): string | undefined =>
  /^(?:use|\\c|\\connect)\s+`?(\w+)`?$/i.exec(statement)?.[1]

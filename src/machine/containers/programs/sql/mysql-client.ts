// mysql and mysqladmin.
import { seconds } from "../../../../core/base/time.ts"
import { errnoOf, microsOf, replyIn } from "../calls.ts"
import type { Options, OptionSpec } from "../../../options/getopt.ts"
import {
  call,
  fail,
  print,
  readLine,
  toolOptions,
  withFiles,
  type Invocation,
  type Running,
  type Tool,
} from "../tools/tool.ts"
import { allStatements, type ResultSet } from "./engine.ts"
import type { SqlProblem } from "./failure.ts"
import { mysqlSocket } from "./mysql-server.ts"
import { readStatements } from "./prompt.ts"
import { usedDatabase, type SqlReply, type SqlRequest } from "./storage.ts"

const connectionOptions: OptionSpec = {
  flags: "s",
  valued: "hPu",
  optional: "p",
  long: { host: "h", port: "P", user: "u", password: "p", "connect-timeout": "=", connect_timeout: "=", silent: "s" },
}
const clientOptions: OptionSpec = {
  flags: "sNBt",
  valued: "hPueD",
  optional: "p",
  long: { ...connectionOptions.long, execute: "e", database: "D", "skip-column-names": "N", batch: "B", table: "t" },
}

export const mysqlProblems: Readonly<Record<SqlProblem, (name: string) => string>> = {
  "not simulated": (name) => `ERROR: this SQL is invalid or not simulated: ${name}`,
  "privileges not simulated": (name) => `ERROR: this form of accounts and privileges is not simulated: ${name}`,
  "write failed": (reason) => `ERROR 1030 (HY000): Got error '${reason}' from storage engine`,
  "no database selected": () => "ERROR 1046 (3D000): No database selected",
  "unknown database": (name) => `ERROR 1049 (42000): Unknown database '${name}'`,
  "database exists": (name) => `ERROR 1007 (HY000): Can't create database '${name}'; database exists`,
  "unknown table": (name) => `ERROR 1146 (42S02): Table '${name}' doesn't exist`,
  "table exists": (name) => `ERROR 1050 (42S01): Table '${name}' already exists`,
  "unknown column": (name) => `ERROR 1054 (42S22): Unknown column '${name}' in 'field list'`,
  refused: (message) => `ERROR ${message}`,
  "column count": () => "ERROR 1136 (21S01): Column count doesn't match value count at row 1",
}

interface Login extends Pick<SqlRequest, "user" | "password"> {
  readonly host: string
  readonly port: number
  readonly limitMicros: number
}

function* loginOf({ file, env }: Invocation, options: Options): Running<Login> {
  let password = options.value("p") ?? env["MYSQL_PWD"] ?? ""
  if (options.value("p") === "") {
    yield* print("Enter password: ")
    password = (yield* readLine()) ?? ""
  } else if (options.value("p") && !("MARIADB_VERSION" in env))
    yield* fail(`${file}: [Warning] Using a password on the command line interface can be insecure.`)
  return {
    host: options.value("h") ?? env["MYSQL_HOST"] ?? "localhost",
    port: Number(options.value("P")) || 3306,
    limitMicros: microsOf(options.value("connect-timeout") ?? options.value("connect_timeout"), seconds(130)),
    user: options.value("u") ?? "root",
    password,
  }
}

type Unreachable = { readonly code: number; readonly unreachable: string }

/** "localhost" means the Unix socket, which only this container has. */
function* send(login: Login, database: string, statement: string): Running<SqlReply | Unreachable> {
  const { host, limitMicros, user, password } = login
  const port = host === "localhost" ? Number(yield* withFiles((files) => files.read(mysqlSocket) ?? "")) : login.port
  if (!port)
    return { code: 2002, unreachable: `Can't connect to local MySQL server through socket '${mysqlSocket}' (2)` }
  const message: SqlRequest = { user, password, database, statement }
  const result = yield* call({
    host,
    port,
    limitMicros,
    request: { type: "container/request", protocol: "mysql", message },
  })
  if (result.type === "done")
    return (
      replyIn<SqlReply>(result) ?? {
        code: 2013,
        unreachable: "Lost connection to MySQL server at 'reading initial communication packet'",
      }
    )
  return result.why === "unresolved"
    ? { code: 2005, unreachable: `Unknown MySQL server host '${host}' (-2)` }
    : { code: 2003, unreachable: `Can't connect to MySQL server on '${host}:${port}' (${errnoOf(result.why).errno})` }
}

export const mysqlAdmin: Tool = function* (invocation) {
  const { file, args } = invocation
  const options = yield* toolOptions(file, args, connectionOptions)
  if (typeof options === "number") return options
  if (options.rest.join(" ") !== "ping") return yield* fail(`${file}: commands other than ping are not simulated`)
  const login = yield* loginOf(invocation, options)
  const reply = yield* send(login, "", "")
  const failed = `${file}: connect to server at '${login.host}' failed`
  if ("unreachable" in reply) return options.has("s") ? 1 : yield* fail(`${failed}\nerror: '${reply.unreachable}'`)
  // A server that refuses the login is running, so the exit code is 0.
  if ("denied" in reply) return yield* fail(`${failed}\nerror: '${reply.denied}'`, 0)
  yield* print("mysqld is alive\n")
  return 0
}

export const mysqlClient: Tool = function* (invocation) {
  const options = yield* toolOptions(invocation.file, invocation.args, clientOptions)
  if (typeof options === "number") return options
  const withNames = !options.has("N")
  const login = yield* loginOf(invocation, options)
  const isTerminal = !(options.has("B") || options.has("s")) && invocation.tty
  const isInteractive = isTerminal && !options.has("e")
  const format = isTerminal || options.has("t") ? boxed : tabSeparated
  let database = options.value("D") ?? options.rest[0] ?? ""

  /** Returns 1 if the statement failed. */
  function* run(statement: string): Running<number | undefined> {
    const used = usedDatabase(statement)
    const reply = yield* send(login, used ?? database, used ? "" : statement)
    if ("unreachable" in reply) return yield* fail(`ERROR ${reply.code} (HY000): ${reply.unreachable}`)
    if ("denied" in reply) return yield* fail(`ERROR 1045 (28000): ${reply.denied}`)
    if ("problem" in reply) return yield* fail(mysqlProblems[reply.problem](reply.name))
    database = used ?? database
    if ("rows" in reply && reply.rows.length > 0) yield* print(format(reply, withNames))
    if (isInteractive && statement !== "")
      yield* print(used ? "Database changed\n" : `${summaryOf(reply)} (0.00 sec)\n\n`)
    return undefined
  }

  if (yield* run("")) return 1
  if (options.has("e")) {
    for (const statement of allStatements(options.value("e") ?? "")) if (yield* run(statement)) return 1
    return 0
  }
  if (!isInteractive) return yield* readStatements(() => "", run)
  yield* print("Welcome to the MySQL monitor.  Commands end with ;\n\n")
  return yield* readStatements(
    (continued) => (continued ? "    -> " : "mysql> "),
    function* (statement) {
      yield* run(statement)
      return undefined
    },
  )
}

const rowCount = (count: number): string => `${count} ${count === 1 ? "row" : "rows"}`

function summaryOf(result: ResultSet | { readonly affected: number }): string {
  if (!("rows" in result)) return `Query OK, ${rowCount(result.affected)} affected`
  return result.rows.length === 0 ? "Empty set" : `${rowCount(result.rows.length)} in set`
}

const cellsOf = ({ columns, rows }: ResultSet, withNames: boolean): readonly (readonly string[])[] => [
  ...(withNames ? [columns] : []),
  ...rows.map((row) => row.map((value) => value ?? "NULL")),
]

const tabSeparated = (result: ResultSet, withNames: boolean): string =>
  cellsOf(result, withNames)
    .map((row) => `${row.join("\t")}\n`)
    .join("")

function boxed(result: ResultSet, withNames: boolean): string {
  const cells = cellsOf(result, withNames)
  const widths = result.columns.map((_, index) => Math.max(...cells.map((row) => row[index]?.length ?? 0)))
  const rule = `+${widths.map((width) => "-".repeat(width + 2)).join("+")}+\n`
  const lines = cells.map((row) => `| ${row.map((cell, index) => cell.padEnd(widths[index] ?? 0)).join(" | ")} |\n`)
  return rule + (withNames ? lines.toSpliced(1, 0, rule) : lines).join("") + rule
}

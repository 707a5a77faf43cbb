// psql and pg_isready.
import { seconds } from "../../../../core/base/time.ts"
import { nameOf } from "../../../shell/permissions.ts"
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
import { postgresSocket } from "./postgres-server.ts"
import { readStatements } from "./prompt.ts"
import { usedDatabase, type SqlReply, type SqlRequest } from "./storage.ts"

const connectionNames = { host: "h", port: "p", username: "U", dbname: "d", quiet: "q" }
const isReadyOptions: OptionSpec = { flags: "q", valued: "hpUdt", long: { ...connectionNames, timeout: "t" } }
const psqlOptions: OptionSpec = {
  flags: "qltAw",
  valued: "hpUdcf",
  long: {
    ...connectionNames,
    command: "c",
    file: "f",
    list: "l",
    "tuples-only": "t",
    "no-align": "A",
    "no-password": "w",
  },
  // psql asks for a password when the server needs one.
  noEffect: { flags: "WX", long: { password: "W", "no-psqlrc": "X" } },
}

export const postgresProblems: Readonly<Record<SqlProblem, (name: string) => string>> = {
  "not simulated": (name) => `this SQL is invalid or not simulated: ${name}`,
  "privileges not simulated": (name) => `roles and privileges are not simulated, so only the superuser exists: ${name}`,
  "no database selected": () => "no database selected",
  "unknown database": (name) => `database "${name}" does not exist`,
  "database exists": (name) => `database "${name}" already exists`,
  "unknown table": (name) => `relation "${name.replace(/^.*\./, "")}" does not exist`,
  "table exists": (name) => `relation "${name}" already exists`,
  "unknown column": (name) => `column "${name}" does not exist`,
  "write failed": (reason) => `could not write to a data file: ${reason}`,
  refused: (message) => message,
  "column count": () => "an INSERT without a value for each target column is not simulated",
}

/** psql's own commands, as statements of the SQL subset. */
const listings: Readonly<Record<string, string>> = {
  "\\l": "show databases",
  "\\list": "show databases",
  "\\d": "show tables",
  "\\dt": "show tables",
}

interface Login extends Omit<SqlRequest, "statement"> {
  /** Undefined for the Unix socket. */
  readonly host: string | undefined
  readonly port: number
  readonly limitMicros: number
}

function* loginOf({ env, process }: Invocation, options: Options): Running<Login> {
  const database = options.value("d") ?? options.rest[0] ?? env["PGDATABASE"]
  const url = /^postgres(?:ql)?:\/\/(?:([^:@]*)(?::([^@]*))?@)?([^:/?]*)(?::(\d+))?(?:\/([^?]*))?/.exec(database ?? "")
  const systemUser = yield* withFiles((files) => nameOf(files, "passwd", process.security.user.uid) ?? "")
  const user = url?.[1] ?? options.value("U") ?? options.rest[1] ?? env["PGUSER"] ?? systemUser
  const host = url?.[3] ?? options.value("h") ?? env["PGHOST"]
  return {
    host: !host || host.startsWith("/") ? undefined : host,
    port: Number(url?.[4] ?? options.value("p") ?? env["PGPORT"]) || 5432,
    limitMicros: microsOf(env["PGCONNECT_TIMEOUT"], seconds(130)),
    user,
    password: url?.[2] ?? env["PGPASSWORD"] ?? "",
    database: (url ? url[5] : database) || user,
  }
}

/** `failed` starts the message of any connection error. */
type Sent = { readonly failed: string } & ({ readonly reply: SqlReply } | { readonly unreachable: string })

function* send({ host, port, limitMicros, ...login }: Login, statement: string): Running<Sent> {
  const overSocket = `connection to server on socket "${postgresSocket(port)}" failed: `
  if (host === undefined && (yield* withFiles((files) => files.size(postgresSocket(port)) === undefined)))
    return { failed: overSocket, unreachable: "No such file or directory" }
  const message: SqlRequest = { ...login, statement, isOverSocket: host === undefined }
  const request = { type: "container/request", protocol: "postgres", message } as const
  const result = yield* call({ host: host ?? "localhost", port, limitMicros, request })
  const failed = host ? `connection to server at "${host}" (${result.address}), port ${port} failed: ` : overSocket
  const reply = replyIn<SqlReply>(result)
  if (reply) return { failed, reply }
  if (result.type === "done") return { failed, unreachable: "received invalid response to SSL negotiation: H" }
  if (result.why !== "unresolved") return { failed, unreachable: errnoOf(result.why).text }
  return { failed: "", unreachable: `could not translate host name "${host}" to address: Name or service not known` }
}

export const pgIsReady: Tool = function* (invocation) {
  const options = yield* toolOptions("pg_isready", invocation.args, isReadyOptions)
  if (typeof options === "number") return 3
  const login = yield* loginOf(invocation, options)
  const limitMicros = microsOf(options.value("t") ?? "3", login.limitMicros)
  const isReady = "reply" in (yield* send({ ...login, limitMicros }, ""))
  const place = `${login.host ?? "/var/run/postgresql"}:${login.port}`
  if (!options.has("q")) yield* print(`${place} - ${isReady ? "accepting connections" : "no response"}\n`)
  return isReady ? 0 : 2
}

/** Logs in, prompting for a password if the server requires one. Undefined after a connection error. */
function* connect(given: Login, mayPrompt: boolean): Running<Login | undefined> {
  const sent = yield* send(given, "")
  const reply = "reply" in sent ? sent.reply : { denied: sent.unreachable }
  if ("denied" in reply && reply.denied.startsWith("fe_sendauth") && mayPrompt) {
    yield* print(`Password for user ${given.user}: `)
    return yield* connect({ ...given, password: (yield* readLine()) ?? "" }, false)
  }
  if (!("denied" in reply) && !("problem" in reply)) return given
  const why = "denied" in reply ? reply.denied : `FATAL:  ${postgresProblems[reply.problem](reply.name)}`
  yield* fail(`psql: error: ${sent.failed}${why}`)
  return undefined
}

export const psql: Tool = function* (invocation) {
  const options = yield* toolOptions("psql", invocation.args, psqlOptions)
  return typeof options === "number" ? options : yield* session(invocation, options)
}

function* session(invocation: Invocation, options: Options): Running<number> {
  if (options.values("c").length > 1)
    return yield* fail("psql: more than one -c is not simulated; separate the statements with semicolons")
  const first = yield* connect(yield* loginOf(invocation, options), !options.has("w"))
  if (!first) return 2
  let login = first

  /** Returns whether the statement succeeded. */
  function* run(statement: string): Running<boolean> {
    const database = usedDatabase(statement)
    if (database !== undefined) {
      const next = yield* connect({ ...login, database }, false)
      if (next) yield* print(`You are now connected to database "${database}" as user "${next.user}".\n`)
      login = next ?? login
      return next !== undefined
    }
    const listing = Object.hasOwn(listings, statement) ? listings[statement] : undefined
    const sent = yield* send(login, listing ?? statement)
    const reply = "reply" in sent ? sent.reply : { denied: sent.unreachable }
    if ("denied" in reply) return !(yield* fail(`psql: error: ${sent.failed}${reply.denied}`))
    if ("problem" in reply) return !(yield* fail(`ERROR:  ${postgresProblems[reply.problem](reply.name)}`))
    if ("rows" in reply) {
      const columns = listing ? ["Name"] : reply.columns.map(headingOf)
      const isEmptyListing = listing !== undefined && reply.rows.length === 0
      yield* print(isEmptyListing ? "Did not find any relations.\n" : table({ ...reply, columns }, options))
    } else if (!options.has("q"))
      yield* print(`${reply.command}${/^(INSERT|UPDATE|DELETE)/.test(reply.command) ? ` ${reply.affected}` : ""}\n`)
    return true
  }

  const file = options.value("f")
  const script = file === undefined ? undefined : yield* withFiles((files) => files.read(file) ?? null)
  if (script === null) return yield* fail(`psql: error: ${file}: No such file or directory`)
  const text = options.has("l") ? "\\l" : (options.value("c") ?? script)
  if (text !== undefined) {
    for (const statement of allStatements(text)) if (!(yield* run(statement)) && file === undefined) return 1
    return 0
  }
  if (invocation.tty) yield* print(`psql (${invocation.env["PG_VERSION"]})\n\n`)
  return yield* readStatements(
    (continued) => (invocation.tty ? `${login.database}${continued ? "-" : "="}# ` : ""),
    function* (statement) {
      yield* run(statement)
      return undefined
    },
  )
}

/** A function's column is named after it, and a literal's has no name. */
const headingOf = (expression: string): string => /^[a-z_]\w*/i.exec(expression)?.[0].toLowerCase() ?? "?column?"

function table({ columns, rows }: ResultSet, options: Options): string {
  const cells = rows.map((row) => row.map((value) => value ?? ""))
  const count = `(${rows.length} ${rows.length === 1 ? "row" : "rows"})`
  const frame = (head: readonly string[], body: readonly string[]): string =>
    (options.has("t") ? body : [...head, ...body, count]).map((line) => `${line}\n`).join("")
  if (options.has("A"))
    return frame(
      [columns.join("|")],
      cells.map((row) => row.join("|")),
    )
  const widths = columns.map((name, index) => Math.max(name.length, ...cells.map((row) => row[index]?.length ?? 0)))
  const line = (row: readonly string[], pad: (cell: string, width: number) => string): string =>
    ` ${row.map((cell, index) => pad(cell, widths[index] ?? 0)).join(" | ")}`.trimEnd()
  const heading = line(columns, (name, width) => name.padStart(Math.floor((width + name.length) / 2)).padEnd(width))
  const rule = widths.map((width) => "-".repeat(width + 2)).join("+")
  const body = cells.map((row) =>
    line(row, (cell, width) => (/^-?[\d.]+$/.test(cell) ? cell.padStart(width) : cell.padEnd(width))),
  )
  return `${frame([heading, rule], body)}\n`
}

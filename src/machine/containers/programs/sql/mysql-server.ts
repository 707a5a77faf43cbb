// mysqld and mariadbd, with the entrypoint of their official images.
import { seconds } from "../../../../core/base/time.ts"
import { stamps } from "../../logs.ts"
import { makeDirectories } from "../servers/data-directory.ts"
import { leaveRoot } from "../servers/entrypoint.ts"
import { createNeededFiles, type NeededFile } from "../servers/needed-files.ts"
import { isLoopbackList, loopback, type Handler } from "../servers/handler.ts"
import type { OptionSpec } from "../../../options/getopt.ts"
import { serverOptions } from "../../../options/server.ts"
import { isMariaDb, readData, runInitScripts, runStatement, secretFileError, secretOf } from "./storage.ts"
import type { Data, SqlMemory, SqlReply, SqlRequest, SqlServer } from "./storage.ts"
import { grantsOf, privilegesOn, superuserGrants } from "./privileges.ts"

/** The server writes its port here. A client in the same container finds it by this file. */
export const mysqlSocket = "/var/run/mysqld/mysqld.sock"

const entrypoint = (level: string, text: string): string => `${stamps.plain} [${level}] [Entrypoint]: ${text}\n`
const logLine = (level: string, code: string, text: string, part = "Server"): string =>
  `${stamps.micro} 0 [${level}] [MY-${code}] [${part}] ${text}\n`

/** MariaDB reads MARIADB_NAME first. */
const setting = (server: SqlServer, name: string): string =>
  (isMariaDb(server) && secretOf(server, `MARIADB_${name}`)) || secretOf(server, `MYSQL_${name}`)

const spec: OptionSpec = {
  valued: "hPt",
  long: { datadir: "h", port: "P", "bind-address": "=", "skip-networking": "", "ignore-db-dir": "=", tmpdir: "t" },
}

/** mysqld takes underscores for dashes in an option's name. */
const withDashes = (word: string): string => word.replace(/^--[^=]*/, (name) => name.replaceAll("_", "-"))

const optionsOf = ({ config }: SqlServer): ReturnType<typeof serverOptions> =>
  serverOptions(config.argv.slice(1).map(withDashes), spec)

const directoryOf = (server: SqlServer): string => (optionsOf(server).value("h") ?? "/var/lib/mysql").replace(/\/$/, "")
const versionOf = ({ config: { env } }: SqlServer): string => env["MARIADB_VERSION"] ?? env["MYSQL_VERSION"] ?? ""

/** Tries once a second to lock the data, as InnoDB and MariaDB's Aria do, and then opens it. */
function lock(server: SqlServer, attempt: number): void {
  const directory = directoryOf(server)
  if (server.lock(`${directory}/ibdata1`)) return open(server, directory)
  if (!isMariaDb(server)) server.log(logLine("ERROR", "012574", "Unable to lock ./ibdata1 error: 11", "InnoDB"))
  else if (attempt === 0)
    server.log(
      `${stamps.spaced} 0 [ERROR] mariadbd: Can't lock aria control file '${directory}/aria_log_control' for exclusive use, error: 11. Will retry for 30 seconds\n`,
    )
  if (attempt < (isMariaDb(server) ? 30 : 100)) server.after("lock", seconds(1), attempt + 1)
  else server.exit(1, logLine("ERROR", "010119", "Aborting"))
}

/** `mysqld --initialize` refuses a directory with files. Version 5.7 also counts the lost+found of a new disk. */
function hasOtherFiles(server: SqlServer, directory: string): boolean {
  const version = versionOf(server)
  if (isMariaDb(server) || /^5\.[56]/.test(version)) return false
  const ignored = version.startsWith("5.7") ? optionsOf(server).values("ignore-db-dir") : ["lost+found"]
  return server.files.list(directory).some((name) => !name.startsWith(".") && !ignored.includes(name))
}

/** The files that the server creates before it opens its data. */
function neededFiles(server: SqlServer, directory: string): readonly NeededFile[] {
  const temporary = optionsOf(server).value("t") ?? (server.config.env["TMPDIR"] || "/tmp")
  const error = isMariaDb(server)
    ? `mariadbd: Can't create/write to file '{path}' (Errcode: {errno} "{reason}")\n`
    : "mysqld: Can't create/write to file '{path}' (OS errno {errno} - {reason})\n"
  const noTemporaryFile = isMariaDb(server)
    ? `${stamps.spaced} 0 [ERROR] InnoDB: Unable to create temporary file; errno: {errno}\n`
    : logLine("ERROR", "012576", `Unable to create temporary file inside "${temporary}"; errno: {errno}`, "InnoDB")
  return [
    { path: `${directory}/is_writable`, error },
    { path: `${temporary}/ibXXXXXX`, error: error + noTemporaryFile },
  ]
}

function open(server: SqlServer, directory: string): void {
  const { files, config } = server
  const file = `${directory}/ibdata1`
  const isNew = files.size(file) === undefined
  if (!isNew && files.permissions?.allows(file, "write") === false)
    return server.exit(
      1,
      logLine("ERROR", "012271", "The innodb_system data file 'ibdata1' must be writable", "InnoDB"),
    )
  if (isNew && !config.viaEntrypoint)
    return server.exit(1, logLine("ERROR", "011011", "Failed to find valid data directory."))
  const data = isNew ? initialData(server) : readData(files.read(file) ?? "")
  if (typeof data === "string") return server.exit(1, entrypoint("ERROR", data))
  if (!data) return server.exit(1, logLine("ERROR", "010020", "Data Dictionary initialization failed."))
  if (isNew && hasOtherFiles(server, directory))
    return server.exit(
      1,
      logLine("ERROR", "010457", "--initialize specified but the data directory has files in it. Aborting."),
    )
  const problem = createNeededFiles(files, [
    ...neededFiles(server, directory),
    {
      path: file,
      text: JSON.stringify(data),
      error: logLine("ERROR", "012592", "Operating system error number {errno} in a file operation.", "InnoDB"),
    },
  ])
  if (problem !== undefined) return server.exit(1, problem)
  server.memory = { file, data, version: versionOf(server) }
  if (isNew) server.log(entrypoint("Note", "Database files initialized"))
  const unreadable = isNew ? runInitScripts(server, "root", setting(server, "DATABASE")) : undefined
  return unreadable === undefined ? listen(server) : server.exit(1, unreadable)
}

function listen(server: SqlServer): void {
  const options = optionsOf(server)
  // The Unix socket is simulated as a connection to 127.0.0.1.
  const isLocalOnly = options.has("skip-networking") || isLoopbackList(options.value("bind-address") ?? "*")
  const port = Number(options.value("P") ?? server.config.env["MYSQL_TCP_PORT"]) || 3306
  if (server.listen(isMariaDb(server) ? [port] : [port, 33_060], isLocalOnly))
    return server.exit(1, logLine("ERROR", "010262", "Can't start server: Bind on TCP/IP port: Address already in use"))
  if (server.files.write(mysqlSocket, String(port)) !== undefined)
    return server.exit(1, logLine("ERROR", "010273", `Could not create unix socket lock file ${mysqlSocket}.lock.`))
  const ready = `ready for connections. Version: '${versionOf(server)}'  socket: '${mysqlSocket}'  port: ${port}`
  server.log(
    isMariaDb(server)
      ? `${stamps.spaced} 0 [Note] mariadbd: ${ready}\n`
      : logLine("System", "010931", `/usr/sbin/mysqld: ${ready}`),
  )
}

export const mysql: Handler<SqlMemory, number> = {
  protocol: "mysql",
  start(server) {
    const { files } = server
    const product = `${isMariaDb(server) ? "MariaDB" : "MySQL"} Server ${versionOf(server)}`
    server.log(optionsOf(server).notice + entrypoint("Note", `Entrypoint script for ${product} started.`))
    const { value, rest, notice } = optionsOf(server)
    const port = value("P") ?? ""
    const suffix = /\D/.exec(port)?.[0]
    if (suffix !== undefined)
      return server.exit(
        1,
        logLine("ERROR", "000058", `Unknown suffix '${suffix}' used for variable 'port' (value '${port}').`),
      )
    // After an option that is not simulated, an operand may be its value.
    if (notice === "" && rest.length > 0)
      return server.exit(1, logLine("ERROR", "010147", `Too many arguments (first extra is '${rest[0]}').`))
    const ignored = value("ignore-db-dir")
    if (ignored !== undefined && !isMariaDb(server) && !versionOf(server).startsWith("5."))
      return server.exit(1, logLine("ERROR", "000067", `unknown variable 'ignore-db-dir=${ignored}'.`))
    const directory = directoryOf(server)
    const uncreated = makeDirectories(files, directory)
    const problem =
      secretFileError(server, /^(MYSQL|MARIADB)_/) ??
      (uncreated && `mkdir: cannot create directory '${directory}': ${uncreated}\n`) ??
      leaveRoot(server, "mysql", [directory, "/var/run/mysqld"])
    return problem === undefined ? lock(server, 0) : server.exit(1, problem)
  },
  timer: lock,
  request(server, request) {
    const login = request.message as SqlRequest
    const client = server.clientOf(request)
    const isValid = server.memory.data.accounts.some(
      ({ user, password }) => user === login.user && password === login.password,
    )
    const host = client === loopback ? "localhost" : client
    const denied = `Access denied for user '${login.user}'@'${host}' (using password: ${login.password ? "YES" : "NO"})`
    const message: SqlReply = isValid ? runStatement(server, login, host) : { denied }
    server.respond(request, { type: "reply", message })
  },
  terminate: (server) =>
    server.exit(0, logLine("System", "013172", "Received SHUTDOWN from user <via user signal>. Shutting down mysqld.")),
}

/** The contents of a new data directory, or the entrypoint's error. */
function initialData(server: SqlServer): Data | string {
  const isRandom = setting(server, "RANDOM_ROOT_PASSWORD") !== ""
  const mayBeEmpty = setting(server, "ALLOW_EMPTY_PASSWORD") || setting(server, "ALLOW_EMPTY_ROOT_PASSWORD")
  const password = isRandom ? server.config.container.slice(-24) : setting(server, "ROOT_PASSWORD")
  if (!password && !mayBeEmpty) {
    const names = isMariaDb(server)
      ? ["MARIADB_ROOT_PASSWORD", "MARIADB_ALLOW_EMPTY_ROOT_PASSWORD", "MARIADB_RANDOM_ROOT_PASSWORD"]
      : ["MYSQL_ROOT_PASSWORD", "MYSQL_ALLOW_EMPTY_PASSWORD", "MYSQL_RANDOM_ROOT_PASSWORD"]
    const list = names.map((name) => `\n    - ${name}`).join("")
    return `Database is uninitialized and password option is not specified\n    You need to specify one of the following as an environment variable:${list}`
  }
  const own = { user: setting(server, "USER"), password: setting(server, "PASSWORD") }
  if (own.user === "root" && !isMariaDb(server))
    return 'MYSQL_USER="root", MYSQL_USER and MYSQL_PASSWORD are for configuring a regular user and cannot be used for the root user'
  if (isRandom) server.log(entrypoint("Note", `GENERATED ROOT PASSWORD: ${password}`))
  const database = setting(server, "DATABASE")
  const names = new Set(["information_schema", "mysql", "performance_schema", "sys", database])
  // The entrypoint gives its user that database, and nothing else.
  const grants = database === "" ? [] : grantsOf(privilegesOn(database), database)
  return {
    accounts: [
      { user: "root", password, grants: superuserGrants },
      ...(own.user && own.password ? [{ ...own, grants }] : []),
    ],
    databases: [...names].filter(Boolean).map((name) => ({ name, tables: [] })),
  }
}

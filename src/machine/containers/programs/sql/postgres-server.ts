// postgres, with the entrypoint of its official image.
import { seconds } from "../../../../core/base/time.ts"
import { nameOf, whyUnreadable } from "../../../shell/permissions.ts"
import { stamps } from "../../logs.ts"
import { makeDirectories } from "../servers/data-directory.ts"
import { leaveRoot } from "../servers/entrypoint.ts"
import type { Handler } from "../servers/handler.ts"
import { createNeededFiles, type NeededFile } from "../servers/needed-files.ts"
import { initialHba, parseHba, whyDenied } from "./postgres-hba.ts"
import { readData, runInitScripts, runStatement, secretFileError, secretOf } from "./storage.ts"
import type { Data, SqlMemory, SqlReply, SqlRequest, SqlServer } from "./storage.ts"
import { settingsOf } from "./postgres-settings.ts"
import { imageVolumeNotice, oldDataError } from "./postgres-volumes.ts"
import { superuserGrants } from "./privileges.ts"

/** A client in the same container finds the server by this file. */
export const postgresSocket = (port: number): string => `/var/run/postgresql/.s.PGSQL.${port}`

const logLine = (level: string, text: string): string => `${stamps.spaced} UTC [1] ${level}:  ${text}\n`

const withoutPassword = `Error: Database is uninitialized and superuser password is not specified.
       You must specify POSTGRES_PASSWORD to a non-empty value for the
       superuser.
`

export const postgres: Handler<SqlMemory, number> = {
  protocol: "postgres",
  start(server) {
    const { directory, port, isLocalOnly, hasTcp, notice, error } = settingsOf(server)
    server.log(notice + imageVolumeNotice(server, directory))
    if (error !== undefined) return server.exit(1, `${error}\n`)
    const problem =
      secretFileError(server, /^POSTGRES_/) ??
      prepareDirectory(server, directory) ??
      (server.files.read(`${directory}/PG_VERSION`) === undefined
        ? initialize(server, directory)
        : open(server, directory)) ??
      writeLockFile(server, directory)
    if (problem !== undefined) return server.exit(1, problem)
    const unusable = loadHba(server)
    if (unusable !== undefined)
      return server.exit(1, logLine("LOG", unusable) + logLine("FATAL", "could not load pg_hba.conf"))
    server.log(logLine("LOG", `starting ${server.memory.version}`))
    if (server.listen([port], isLocalOnly))
      return server.exit(1, logLine("FATAL", "could not create any TCP/IP sockets"))
    const unwritable = server.files.write(postgresSocket(port), "")
    if (unwritable !== undefined)
      return server.exit(
        1,
        logLine("FATAL", `could not create lock file "${postgresSocket(port)}.lock": ${unwritable}`),
      )
    if (hasTcp)
      server.log(logLine("LOG", `listening on IPv4 address "${isLocalOnly ? "127.0.0.1" : "0.0.0.0"}", port ${port}`))
    server.log(logLine("LOG", "database system is ready to accept connections"))
  },
  accepts: (server, request) =>
    settingsOf(server).hasTcp || ("message" in request && (request.message as SqlRequest).isOverSocket === true),
  request(server, request) {
    const login = request.message as SqlRequest
    const { hba = [], data } = server.memory
    const denied = whyDenied(hba, data.accounts, login, server.clientOf(request))
    const message: SqlReply = denied === undefined ? run(server, login) : { denied }
    server.respond(request, { type: "reply", message })
  },
  reload,
  timer(server) {
    if (server.files.size(lockFileIn(settingsOf(server).directory)) !== undefined)
      return server.after("lock", lockCheckPeriod, 0)
    server.log(logLine("LOG", 'could not open file "postmaster.pid": No such file or directory'))
    server.log(logLine("LOG", "performing immediate shutdown because data directory lock file is invalid"))
    server.exit(0, logLine("LOG", "database system is shut down"))
  },
  terminate(server) {
    server.files.remove(lockFileIn(settingsOf(server).directory))
    server.exit(0, logLine("LOG", "received fast shutdown request") + logLine("LOG", "database system is shut down"))
  },
}

const lockFileIn = (directory: string): string => `${directory}/postmaster.pid`
const lockCheckPeriod = seconds(60)

/**
 * The lock file names a process ID, which is 1 in every container. So it does not keep a second server out, but the
 * first server removes it when it stops. The kernel's lock only tells Orrery that there is another server.
 */
function writeLockFile(server: SqlServer, directory: string): string | undefined {
  const path = lockFileIn(directory)
  const wasInterrupted = server.files.size(path) !== undefined
  const problem = server.files.write(path, `1\n${directory}\n`)
  if (problem !== undefined) return logLine("FATAL", `could not create lock file "postmaster.pid": ${problem}`)
  if (wasInterrupted)
    server.log(logLine("LOG", "database system was not properly shut down; automatic recovery in progress"))
  if (server.lock(path)) return undefined
  server.log(
    "Orrery: another PostgreSQL server uses this data directory. Real servers do not notice that across containers, and corrupt the data. The corruption is not simulated\n",
  )
  server.after("lock", lockCheckPeriod, 0)
  return undefined
}

/** The entrypoint's work on the data directory. Returns the error to print, if any. */
function prepareDirectory(server: SqlServer, directory: string): string | undefined {
  const { files, config } = server
  if (!config.viaEntrypoint)
    return config.security.user.uid === 0
      ? '"root" execution of the PostgreSQL server is not permitted.\nThe server must be started under an unprivileged user ID to prevent\npossible system security compromise.\n'
      : undefined
  const uncreated = makeDirectories(files, directory)
  if (uncreated !== undefined) return `mkdir: cannot create directory '${directory}': ${uncreated}\n`
  for (const [path, mode] of [
    [directory, 0o700],
    ["/var/run/postgresql", 0o3775],
  ] as const) {
    makeDirectories(files, path)
    const unchanged = files.permissions?.setMode(path, mode)
    if (unchanged !== undefined) server.log(`chmod: changing permissions of '${path}': ${unchanged}\n`)
  }
  return leaveRoot(server, "postgres", [directory, "/var/run/postgresql"])
}

/** Returns why the file cannot be used, if so. The old rules then stay in force. */
function loadHba(server: SqlServer): string | undefined {
  const path = settingsOf(server).hbaFile
  const text = server.files.read(path)
  const hba =
    text === undefined ? `could not open file "${path}": ${whyUnreadable(server.files, path)}` : parseHba(text)
  if (typeof hba === "string") return hba
  server.memory = { ...server.memory, hba }
  return undefined
}

function reload(server: SqlServer): void {
  server.log(logLine("LOG", "received SIGHUP, reloading configuration files"))
  const problem = loadHba(server)
  if (problem !== undefined) server.log(logLine("LOG", problem) + logLine("LOG", "pg_hba.conf was not reloaded"))
}

function run(server: SqlServer, login: SqlRequest): SqlReply {
  if (!/^select\s+pg_reload_conf\s*\(\s*\)$/i.test(login.statement)) return runStatement(server, login)
  reload(server)
  return { columns: ["pg_reload_conf"], rows: [["t"]] }
}

function remember(server: SqlServer, directory: string, data: Data): void {
  const version = `PostgreSQL ${server.config.env["PG_VERSION"]} on x86_64-pc-linux-gnu, 64-bit`
  server.memory = { file: `${directory}/base/data`, data, version }
}

const mountPointHint = `initdb: detail: It contains a lost+found directory, perhaps due to it being a mount point.
initdb: hint: Using a mount point directly as the data directory is not recommended.
Create a subdirectory under the mount point.
Orrery: this volume is a formatted disk, as in a cloud. Those of minikube and kind are directories without lost+found. Add "subPath: data" to the volumeMount, or set PGDATA to a subdirectory
`

/** initdb needs a user name. For a user without one, the entrypoint writes a passwd file of its own. */
const passwdCopy: NeededFile = {
  path: "/tmp/tmp.XXXXXXXXXX",
  error: "mktemp: failed to create file via template ‘{path}’: {reason}\n",
}

/** Runs initdb. Returns the error to print, if any. */
function initialize(server: SqlServer, directory: string): string | undefined {
  const { files, config } = server
  const user = secretOf(server, "POSTGRES_USER") || "postgres"
  const password = secretOf(server, "POSTGRES_PASSWORD")
  const method = config.env["POSTGRES_HOST_AUTH_METHOD"] || "scram-sha-256"
  if (!config.viaEntrypoint)
    return `postgres: could not access the server configuration file "${directory}/postgresql.conf": No such file or directory\n`
  if (!password && method !== "trust") return withoutPassword
  const oldData = oldDataError(server, directory)
  if (oldData !== undefined) return oldData
  const isNameless = files.permissions && nameOf(files, "passwd", files.permissions.user.uid) === undefined
  const unwritable = isNameless ? createNeededFiles(files, [passwdCopy]) : undefined
  if (unwritable !== undefined) return unwritable
  if (files.permissions?.allows(directory, "read") === false)
    return `initdb: error: could not access directory "${directory}": Permission denied\n`
  const present = files.list(directory)
  if (present.length > 0)
    return `initdb: error: directory "${directory}" exists but is not empty\n${present.includes("lost+found") ? mountPointHint : ""}`
  const unchanged = files.permissions?.setMode(directory, 0o700)
  if (unchanged !== undefined)
    return `initdb: error: could not change permissions of directory "${directory}": ${unchanged}\n`
  const database = secretOf(server, "POSTGRES_DB") || user
  const names = new Set(["postgres", "template0", "template1", database])
  const data = {
    accounts: [{ user, password, grants: superuserGrants }],
    databases: [...names].map((name) => ({ name, tables: [] })),
  }
  remember(server, directory, data)
  const problem =
    makeDirectories(files, `${directory}/base`) ??
    files.write(server.memory.file, JSON.stringify(data)) ??
    files.write(`${directory}/pg_hba.conf`, initialHba(method)) ??
    files.write(`${directory}/PG_VERSION`, `${config.env["PG_MAJOR"]}\n`)
  if (problem !== undefined) return `initdb: error: could not create directory "${directory}/base": ${problem}\n`
  const unreadable = runInitScripts(server, user, database)
  if (unreadable === undefined) server.log("PostgreSQL init process complete; ready for start up.\n")
  return unreadable
}

/** Opens an existing data directory. Returns the error to print, if any. */
function open(server: SqlServer, directory: string): string | undefined {
  const { files, config } = server
  server.log("PostgreSQL Database directory appears to contain a database; Skipping initialization\n")
  const status = files.permissions?.stat(directory)
  if (status && status.uid !== files.permissions?.user.uid)
    return (
      logLine("FATAL", `data directory "${directory}" has wrong ownership`) +
      logLine("HINT", "The server must be started by the user that owns the data directory.")
    )
  if (status && (status.mode & 0o027) !== 0)
    return (
      logLine("FATAL", `data directory "${directory}" has invalid permissions`) +
      logLine("DETAIL", "Permissions should be u=rwx (0700) or u=rwx,g=rx (0750).")
    )
  const created = files.read(`${directory}/PG_VERSION`)?.trim()
  if (created !== config.env["PG_MAJOR"]) {
    const detail = `The data directory was initialized by PostgreSQL version ${created}, which is not compatible with this version ${config.env["PG_VERSION"]}.`
    return logLine("FATAL", "database files are incompatible with server") + logLine("DETAIL", detail)
  }
  const data = readData(files.read(`${directory}/base/data`) ?? "")
  if (!data) return logLine("FATAL", `"${directory}" is not a valid data directory`)
  remember(server, directory, data)
  return undefined
}

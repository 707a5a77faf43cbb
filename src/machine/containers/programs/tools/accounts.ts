// The commands with which Dockerfiles add a user: BusyBox's and Debian's adduser and addgroup, useradd and groupadd.
import { accountsOf, idOf } from "../../../shell/permissions.ts"
import type { FileSystem } from "../../files/filesystem.ts"
import { hasBusyBox } from "../userland.ts"
import { flag, parseOptions, valued, type Option, type Options } from "./options.ts"
import { fail, withFiles, type Invocation, type Running, type Tool } from "./tool.ts"

type Database = "passwd" | "group"

interface NewGroup {
  readonly name: string
  readonly id: string | undefined
  readonly isSystem: boolean
}

interface NewUser extends NewGroup {
  /** An existing group. Without one, the user gets a group of the same name. */
  readonly group: string | undefined
  readonly home: string
  readonly makesHome: boolean
  readonly shell: string | undefined
}

const firstSystemId = 100
const firstUserId = 1_000

function freeId(files: FileSystem, database: Database, isSystem: boolean): number {
  const taken = accountsOf(files, database).map(({ id }) => id)
  let id = isSystem ? firstSystemId : firstUserId
  while (taken.includes(id)) id++
  return id
}

/** Returns the new ID, or an error. */
function addEntry(
  files: FileSystem,
  database: Database,
  { name, id, isSystem }: NewGroup,
  fields: (id: number) => string,
) {
  const [kind, idName] = database === "passwd" ? ["user", "uid"] : ["group", "gid"]
  const accounts = accountsOf(files, database)
  if (!/^[a-z_][\w.-]*$/i.test(name)) return `invalid ${kind} name '${name}'`
  if (id !== undefined && !/^\d{1,9}$/.test(id)) return `invalid number '${id}'`
  if (accounts.some((each) => each.name === name)) return `${kind} '${name}' in use`
  if (accounts.some((each) => String(each.id) === id)) return `${idName} '${id}' in use`
  const number = id === undefined ? freeId(files, database, isSystem) : Number(id)
  const path = `/etc/${database}`
  const problem = files.write(path, `${files.read(path) ?? ""}${name}:x:${number}:${fields(number)}\n`)
  return problem === undefined ? number : `${path}: ${problem}`
}

const addGroup = (files: FileSystem, group: NewGroup): number | string => addEntry(files, "group", group, () => "")

function addUser(files: FileSystem, user: NewUser): number | string {
  const { name, group, home, shell = "/bin/sh" } = user
  const isIdFree = !accountsOf(files, "group").some(({ id }) => String(id) === user.id)
  const gid =
    group === undefined
      ? (idOf(files, "group", name) ?? addGroup(files, { ...user, id: isIdFree ? user.id : undefined }))
      : (idOf(files, "group", group) ?? `unknown group ${group}`)
  if (typeof gid === "string") return gid
  const uid = addEntry(files, "passwd", user, () => `${gid}::${home}:${shell}`)
  if (typeof uid === "number" && user.makesHome) {
    files.makeDirectory(home)
    files.permissions?.setOwner(home, uid, gid)
  }
  return uid
}

function* runWith(
  { file, args }: Invocation,
  known: readonly Option[],
  add: (files: FileSystem, name: string, values: Options["values"]) => number | string,
): Running<number> {
  const { values, operands, unknown } = parseOptions(args, known)
  const [name, other] = operands
  if (unknown !== undefined) return yield* fail(`${file}: the option ${unknown} is not simulated`)
  if (other !== undefined) return yield* fail(`${file}: adding a user to another group is not simulated`)
  if (name === undefined) return yield* fail(`Usage: ${file} [OPTIONS] NAME`)
  const result = yield* withFiles((files) => add(files, name, values))
  return typeof result === "string" ? yield* fail(`${file}: ${result}`) : 0
}

export const addgroup: Tool = (invocation) =>
  runWith(invocation, [valued("-g", "--gid"), flag("-S", "-r", "--system")], (files, name, values) =>
    addGroup(files, { name, id: values["-g"], isSystem: "-S" in values }),
  )

const uidOption = valued("-u", "--uid")
const shellOption = valued("-s", "--shell")

const adduserOptions: readonly Option[] = [
  uidOption,
  shellOption,
  valued("-G", "--ingroup", "--gid"),
  valued("-h", "--home"),
  valued("-g", "--gecos", "--comment"),
  flag("-S", "--system"),
  flag("-H", "--no-create-home"),
  flag("-D", "--disabled-password", "--disabled-login", "--group", "--quiet"),
]

export const adduser: Tool = (invocation) =>
  runWith(invocation, adduserOptions, (files, name, values) =>
    addUser(files, {
      name,
      id: values["-u"],
      isSystem: "-S" in values,
      group: values["-G"],
      home: values["-h"] ?? `/home/${name}`,
      // Debian's system users have no home directory unless one is named.
      makesHome: !("-H" in values) && (hasBusyBox(invocation.process) || !("-S" in values) || "-h" in values),
      shell: values["-s"],
    }),
  )

const useraddOptions: readonly Option[] = [
  uidOption,
  shellOption,
  valued("-g", "--gid"),
  valued("-d", "--home-dir", "--home"),
  valued("-c", "--comment"),
  flag("-r", "--system"),
  flag("-m", "--create-home"),
  flag("-M", "--no-create-home", "-U", "--user-group", "-l", "--no-log-init"),
]

export const useradd: Tool = (invocation) =>
  runWith(invocation, useraddOptions, (files, name, values) =>
    addUser(files, {
      name,
      id: values["-u"],
      isSystem: "-r" in values,
      group: values["-g"],
      home: values["-d"] ?? `/home/${name}`,
      makesHome: "-m" in values,
      shell: values["-s"],
    }),
  )

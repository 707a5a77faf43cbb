// The files of a class. Hand-in files lie at the top, and everything else in a hidden folder, which the grader skips.
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { rename, rm } from "node:fs/promises"
import { join } from "node:path"
import type { JsonObject } from "../../core/base/json.ts"
import { orreryVersion } from "../../core/base/orrery-version.ts"
import { record } from "../../core/base/shape/record.ts"
import { text } from "../../core/base/shape/scalars.ts"
import { list, type Shape, type Shaped } from "../../core/base/shape/shape.ts"
import { withoutAccents } from "../../core/base/student-name.ts"
import { parseObject } from "../../worker/grading/sheets/hand-in.ts"
import type { Report } from "../../worker/protocol/live-class.ts"
import { CliError } from "../errors.ts"
import { randomToken } from "../serve/token.ts"
import { randomCode } from "./codes.ts"
import { writeDurably } from "./durable-file.ts"
import type { StoredWork } from "./merge-work.ts"
import { parseAs, reportShape } from "./read-message.ts"

const word = text({ max: 100, pattern: /^[\w-]+$/ })
const originsMax = 100
const originLengthMax = 300

const settingsShape = record({
  id: word,
  /** The id of the course; "" if it has none. */
  course: text({ max: 100 }),
  token: word,
  /** The code in the students' link. */
  classCode: word,
  /** Where students have reached the class. A page from an earlier address may send its work to the current one. */
  origins: list(text({ max: originLengthMax }), { max: originsMax }),
})

const memberShape = record({
  id: text({ max: 8, pattern: /^[a-z\d]+$/ }),
  name: text({ max: 100 }),
  code: word,
  /** The name of their hand-in file, without its extension. */
  file: word,
  /** The id of the browser that joined last. */
  browser: word,
})

export type ClassSettings = Shaped<typeof settingsShape>
export type Member = Shaped<typeof memberShape> & { readonly report?: Report | undefined }

export const newBrowserId = (): string => randomCode(8)

/** A new student. Only ASCII letters and digits of the name reach the path. */
export function newMember(name: string): Member {
  const id = randomCode(8).toLowerCase()
  const words = withoutAccents(name).match(/[a-z\d]+/g) ?? ["student"]
  return { id, name, code: randomCode(12), browser: newBrowserId(), file: `${words.join("-").slice(0, 40)}-${id}` }
}

export class ClassFolder {
  readonly path: string
  #settings: ClassSettings
  #settingsWrite = Promise.resolve()
  #restoring: Promise<void> | undefined

  private constructor(path: string, settings: ClassSettings) {
    this.path = path
    this.#settings = settings
  }

  /** Opens or creates the folder, and locks it until `close`. */
  static async open(path: string, course: string): Promise<ClassFolder> {
    makeFolders(path)
    const file = settingsFile(path)
    const settings = existsSync(file)
      ? readAs(settingsShape, file, readObject(file))
      : { id: randomCode(12), course, token: randomToken(), classCode: randomCode(6), origins: [] }
    if (settings.course !== course && settings.course !== "")
      throw new CliError(`${path} holds the work of the course ${settings.course}. Choose another folder with --out.`)
    lock(path)
    const folder = new ClassFolder(path, { ...settings, course })
    await folder.#writeSettings()
    return folder
  }

  async close(): Promise<void> {
    await this.#settingsWrite.catch(() => {})
    if (existsSync(lockFile(this.path))) rmSync(lockFile(this.path), { force: true })
  }

  /** Creates the folder and the class's own files again, if they were moved or deleted while the server runs. */
  async restore(): Promise<void> {
    const needed = [...hiddenFolders(this.path), settingsFile(this.path), lockFile(this.path)]
    if (!this.#restoring && needed.every((path) => existsSync(path))) return
    this.#restoring ??= this.#create().finally(() => (this.#restoring = undefined))
    await this.#restoring
  }

  async #create(): Promise<void> {
    makeFolders(this.path)
    lock(this.path)
    await this.#writeSettings()
  }

  get settings(): ClassSettings {
    return this.#settings
  }

  async addOrigin(origin: string): Promise<void> {
    const { origins } = this.#settings
    if (origins.includes(origin) || origin.length > originLengthMax) return
    this.#settings = { ...this.#settings, origins: [...origins, origin].slice(-originsMax) }
    await this.#writeSettings()
  }

  #writeSettings(): Promise<void> {
    const write = (): Promise<void> => writeDurably(settingsFile(this.path), JSON.stringify(this.#settings, null, 2))
    return (this.#settingsWrite = this.#settingsWrite.then(write, write))
  }

  members(): readonly Member[] {
    const folder = join(this.path, ".class/students")
    return readdirSync(folder)
      .filter((name) => /^\w+\.json$/.test(name))
      .map((name) => readMember(join(folder, name)))
  }

  hasMember(member: Member): boolean {
    return existsSync(this.#memberFile(member))
  }

  async writeMember(member: Member): Promise<void> {
    await this.restore()
    await writeDurably(this.#memberFile(member), JSON.stringify(member))
  }

  /** Their work moves to a hidden folder, from which the instructor can take it back. */
  async removeMember(member: Member): Promise<void> {
    await this.restore()
    const file = this.workFile(member)
    if (existsSync(file)) await rename(file, this.removedFile(`${member.file}.hand-in.json`))
    await rm(this.#memberFile(member), { force: true })
    await rm(this.receiptFile(member), { force: true })
  }

  #memberFile({ id }: Member): string {
    return join(this.path, ".class/students", `${id}.json`)
  }

  workFile({ file }: Member): string {
    return join(this.path, `${file}.hand-in.json`)
  }

  receiptFile({ id }: Member): string {
    return join(this.path, ".class/receipts", `${id}.json`)
  }

  removedFile(name: string): string {
    return join(this.path, ".class/removed", name)
  }

  /** The text of a hand-in file. */
  workText({ name }: Member, { progress, runs, clusters }: StoredWork): string {
    return JSON.stringify({
      kind: "OrreryHandIn",
      version: 1,
      orreryVersion,
      course: this.#settings.course || undefined,
      student: name,
      createdAt: Date.now(),
      lessons: progress.journeys,
      results: progress.scenarios,
      runs,
      clusters,
    })
  }
}

const readObject = (file: string): JsonObject => parseObject(readFileSync(file, "utf8")) ?? {}

/** A report that cannot be read is dropped, because the student's page sends it again. */
function readMember(file: string): Member {
  const { report, ...member } = readObject(file)
  return { ...readAs(memberShape, file, member), report: parseAs(reportShape, report) }
}

function readAs<T>(shape: Shape<T>, file: string, content: JsonObject): T {
  const value = parseAs(shape, content)
  if (value === undefined) throw new CliError(`${file} is damaged. Restore it from a backup, or delete it.`)
  return value
}

const hiddenFolders = (path: string): readonly string[] =>
  ["students", "receipts", "removed"].map((name) => join(path, ".class", name))

function makeFolders(path: string): void {
  for (const folder of hiddenFolders(path)) mkdirSync(folder, { recursive: true, mode: 0o700 })
}

const settingsFile = (path: string): string => join(path, ".class/class.json")

const lockFile = (path: string): string => join(path, ".class/lock")

/** The lock of a server that was killed is taken over. */
function lock(path: string): void {
  const file = lockFile(path)
  const owner = existsSync(file) ? Number(readFileSync(file, "utf8")) : 0
  if (owner > 0 && owner !== process.pid && isRunning(owner))
    throw new CliError(
      `process ${owner} is serving the class in ${path}. Stop it or, if it is not Orrery, delete ${file}.`,
      1,
    )
  writeFileSync(file, String(process.pid))
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0)
  } catch {
    return false
  }
}

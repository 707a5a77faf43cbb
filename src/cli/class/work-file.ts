// One student's hand-in file, and whether it still has what the server has acknowledged.
import { readFileSync, type Stats } from "node:fs"
import { readFile, rename, stat, writeFile } from "node:fs/promises"
import { crc32 } from "node:zlib"
import { noProgress } from "../../teaching/lessons/progress.ts"
import { parseObject, readStudentFile } from "../../worker/grading/sheets/hand-in.ts"
import type { Refusal } from "../../worker/protocol/live-class.ts"
import type { ClassFolder, Member } from "./class-folder.ts"
import { writeDurably } from "./durable-file.ts"
import type { StoredWork } from "./merge-work.ts"
import { parseAs, readWork } from "./read-message.ts"
import {
  emptyReceipt,
  hasOtherProgress,
  lastingRefusals,
  missingClusters,
  receiptAfter,
  receiptShape,
  type Receipt,
} from "./receipt.ts"

/** What is at the file's path. */
export type Contents =
  | { readonly type: "work"; readonly work: StoredWork }
  | { readonly type: "absent" }
  | { readonly type: "damaged"; readonly why: string }
  /** This may pass, as when another program has locked the file. */
  | { readonly type: "unreadable"; readonly error: unknown }

export const workIn = (contents: Contents): StoredWork =>
  contents.type === "work" ? contents.work : { progress: noProgress, runs: [], clusters: [] }

/** Its methods must not overlap, except for `isTouched`. */
export class WorkFile {
  readonly path: string
  readonly #folder: ClassFolder
  readonly #member: Member
  /** Undefined for a new student, and in a folder of 0.4.0 until the file has been read. */
  #receipt: Receipt | undefined
  /** The file as it was last read or written. */
  #seen: { readonly signature: string | undefined; readonly checksum: string | undefined }
  #missing: ReadonlySet<string> = new Set()
  #isProgressLost = false
  /** Undefined unless the file is a readable hand-in file. */
  stats: { readonly bytes: number; readonly storedAt: number } | undefined
  /** Why the student's latest work is not in the file. */
  refusal: Refusal | undefined

  constructor(folder: ClassFolder, member: Member) {
    this.path = folder.workFile(member)
    this.#folder = folder
    this.#member = member
    this.#receipt = readReceipt(folder.receiptFile(member))
    this.#seen = { signature: undefined, checksum: undefined }
    this.refusal = this.#receipt?.refusal
  }

  /** The ids of the acknowledged clusters that the file has lost. */
  get missing(): ReadonlySet<string> {
    return this.#missing
  }

  get lacksWork(): boolean {
    return this.#missing.size > 0 || this.#isProgressLost
  }

  /** Whether something else may have changed the file. It does not read the file. */
  async isTouched(): Promise<boolean> {
    const signature = await statIfPresent(this.path).then(signatureOf, () => undefined)
    return signature === undefined || signature !== this.#seen.signature
  }

  /** Reads the file. `isChanged` is set if it differs from what the server last read or wrote. */
  async inspect(): Promise<{ readonly contents: Contents; readonly isChanged: boolean }> {
    const { contents, checksum, stats } = await readContents(this.path)
    const before = this.#seen.checksum
    this.#seen = { signature: contents.type === "unreadable" ? undefined : signatureOf(stats), checksum }
    this.stats = contents.type === "work" ? statsOf(stats) : undefined
    if (checksum !== before) this.#compare(contents)
    return { contents, isChanged: before !== undefined && checksum !== before }
  }

  #compare(contents: Contents): void {
    const work = workIn(contents)
    if (contents.type === "work") this.#receipt ??= receiptAfter(emptyReceipt, work, work, new Set())
    this.#missing = missingClusters(work, this.#receipt ?? emptyReceipt)
    // Without a receipt, a report shows that there was work: a page sends both as soon as it connects.
    this.#isProgressLost = this.#receipt ? hasOtherProgress(work, this.#receipt) : this.#member.report !== undefined
  }

  /** Replaces the file with `content`, which is the text of `work` after `sent` was merged into it. */
  async write(content: string, work: StoredWork, sent: StoredWork): Promise<void> {
    await this.#folder.restore()
    await writeDurably(this.path, content)
    this.#receipt = receiptAfter(this.#receipt ?? emptyReceipt, work, sent, this.#missing)
    this.#missing = new Set([...this.#missing].filter((id) => !sent.clusters.some((each) => each.id === id)))
    this.#isProgressLost = false
    const stats = await statIfPresent(this.path)
    // The file can be replaced between the write and this look at it.
    const isOwn = stats?.size === Buffer.byteLength(content)
    this.#seen = { signature: isOwn ? signatureOf(stats) : undefined, checksum: checksumOf(content) }
    this.stats = statsOf(stats)
  }

  /** Moves a damaged file to a hidden folder, so that writing does not destroy what is left of it. Returns its new path. */
  async setAside(): Promise<string> {
    const aside = this.#folder.removedFile(`${this.#member.file}.damaged-${Date.now()}`)
    await this.#folder.restore()
    await rename(this.path, aside)
    await this.inspect()
    return aside
  }

  /** It is not flushed to the disk, because an outdated or damaged receipt only makes a page send its work again. */
  async saveReceipt(): Promise<void> {
    const refusal = lastingRefusals.find((each) => each === this.refusal)
    if (!this.#receipt && !refusal) return
    await this.#folder.restore()
    const receipt = JSON.stringify({ ...(this.#receipt ?? emptyReceipt), refusal })
    await writeFile(this.#folder.receiptFile(this.#member), receipt, { mode: 0o600 })
  }
}

function readReceipt(path: string): Receipt | undefined {
  try {
    return parseAs(receiptShape, parseObject(readFileSync(path, "utf8")))
  } catch {
    return undefined
  }
}

async function readContents(
  path: string,
): Promise<{ readonly contents: Contents; readonly checksum: string; readonly stats?: Stats }> {
  try {
    // If the file changes after this, its signature is outdated, and the next check reads it again.
    const stats = await statIfPresent(path)
    if (!stats) return { contents: { type: "absent" }, checksum: "absent" }
    const text = await readFile(path, "utf8")
    const file = parseObject(text)
    const read = file ? readWork(file) : readStudentFile(text)
    const contents: Contents = read.ok ? { type: "work", work: read.value } : { type: "damaged", why: read.error }
    return { contents, checksum: checksumOf(text), stats }
  } catch (error) {
    return { contents: { type: "unreadable", error }, checksum: "unreadable" }
  }
}

/** Every save reads and writes the whole file, and only accidents have to show, so this is not a cryptographic hash. */
const checksumOf = (text: string): string => `${text.length}/${crc32(text)}`

const statIfPresent = (path: string): Promise<Stats | undefined> =>
  stat(path).catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT" || error.code === "ENOTDIR") return undefined
    throw error
  })

/** A copy can keep a file's size and its time of modification, but not its time of change. */
const signatureOf = (stats: Stats | undefined): string =>
  stats ? [stats.ino, stats.size, stats.mtimeMs, stats.ctimeMs].join() : "absent"

const statsOf = (stats: Stats | undefined): WorkFile["stats"] =>
  stats && { bytes: stats.size, storedAt: Math.round(stats.mtimeMs) }

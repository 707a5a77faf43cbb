import { normalizeStudent, sortedWords } from "../../core/base/student-name.ts"
import { clustersMax, type StudentFile } from "../../worker/grading/sheets/hand-in.ts"
import {
  normalizeCode,
  stampOf,
  type BoardStudent,
  type ClassLimits,
  type Joined,
  type JoinRequest,
  type Refusal,
  type Report,
  type ToStudent,
} from "../../worker/protocol/live-class.ts"
import { reasonOf } from "../errors.ts"
import { isSameToken } from "../serve/token.ts"
import { newBrowserId, newMember, type ClassFolder, type Member } from "./class-folder.ts"
import { writeDurably } from "./durable-file.ts"
import { mergeWork } from "./merge-work.ts"

/** One open page of a student. */
export interface Tab {
  readonly browser: string
  send(message: ToStudent): void
  close(reason: Refusal): void
}

export interface Student {
  member: Member
  stats: ReturnType<ClassFolder["workStats"]>
  refusal: Refusal | undefined
  readonly tabs: Set<Tab>
}

/** How many students' files are read or written at once, which bounds the server's memory. */
const lanes = 8

/** The students of a class, and what they have sent. It knows nothing of HTTP. */
export class Roster {
  readonly #folder: ClassFolder
  readonly #limits: ClassLimits
  readonly #log: (problem: string) => void
  readonly #students = new Map<string, Student>()
  readonly #byCode = new Map<string, Student>()
  readonly #queues = Array.from({ length: lanes }, (): Promise<unknown> => Promise.resolve())
  /** Called when a student's row of the board has changed, or was removed. */
  onChange: (id: string) => void = () => {}

  constructor(folder: ClassFolder, limits: ClassLimits, log: (problem: string) => void) {
    this.#folder = folder
    this.#limits = limits
    this.#log = log
    for (const member of folder.members()) this.#add(member)
  }

  get ids(): readonly string[] {
    return [...this.#students.keys()]
  }

  withId(id: string): Student | undefined {
    return this.#students.get(id)
  }

  withCode(code: string): Student | undefined {
    return this.#byCode.get(normalizeCode(code))
  }

  row(id: string): BoardStudent | undefined {
    const student = this.#students.get(id)
    if (!student) return undefined
    const { member, tabs, stats, refusal } = student
    const { name, code, report = { scores: {}, answers: {} } } = member
    return { id, name, code, isOnline: tabs.size > 0, storedAt: stats?.storedAt, refusal, report }
  }

  /** Names are unique, because assignments are drawn from them, and the grader merges the files of one name. */
  async join(request: JoinRequest): Promise<Joined | Refusal> {
    if ("code" in request) {
      const known = this.withCode(request.code)
      return known ? this.#takeOver(known) : "unknownCode"
    }
    if (!isSameToken(normalizeCode(request.classCode), this.#folder.settings.classCode)) return "unknownClass"
    if (this.#isTaken(request.name)) return "nameTaken"
    if (this.#students.size >= this.#limits.students) return "classFull"
    const student = this.#add(newMember(request.name))
    const refusal = await this.#write(student, () => this.#folder.writeMember(student.member))
    if (refusal) this.#delete(student)
    this.onChange(student.member.id)
    return refusal ?? joined(student)
  }

  /** A student works in one browser at a time, so that their work does not go on in two ways. */
  async #takeOver(student: Student): Promise<Joined | Refusal> {
    const browser = newBrowserId()
    const refusal = await this.#write(student, async () => {
      await this.#folder.writeMember({ ...student.member, browser })
      student.member = { ...student.member, browser }
    })
    if (refusal) return refusal
    for (const tab of student.tabs) this.#dismiss(student, tab, "otherBrowser")
    this.onChange(student.member.id)
    return joined(student)
  }

  async connect(student: Student, tab: Tab): Promise<void> {
    if (tab.browser !== student.member.browser) return tab.close("otherBrowser")
    if (student.tabs.size >= this.#limits.tabsPerStudent) return tab.close("tooManyTabs")
    student.tabs.add(tab)
    this.onChange(student.member.id)
    const refusal = await this.#write(student, async () => {
      const { clusters } = await this.#folder.readWork(student.member)
      student.stats = this.#folder.workStats(student.member)
      tab.send({
        type: "welcome",
        stamps: Object.fromEntries(clusters.toReversed().map(({ id, saved }) => [id, stampOf(saved)])),
        hasWork: student.stats !== undefined,
      })
    })
    if (refusal) tab.close(refusal)
  }

  disconnect(student: Student, tab: Tab): void {
    if (!student.tabs.delete(tab)) return
    this.onChange(student.member.id)
    // Keeps their last report for the next start.
    if (student.tabs.size === 0) void this.#write(student, () => this.#folder.writeMember(student.member))
  }

  /** `sentAt` is by the student's clock, as are the report's times. */
  report(student: Student, report: Report, sentAt: number): void {
    const onServer = (at: number): number => Date.now() - Math.min(Date.now(), Math.max(0, sentAt - at))
    const { place, handRaisedAt, answers } = report
    const earlier = student.member.report?.answers ?? {}
    const firstAnswers = Object.entries(answers).map(([lesson, given]) => {
      const first = Object.hasOwn(earlier, lesson) ? Object.entries(earlier[lesson] ?? {}) : []
      return [lesson, { ...given, ...Object.fromEntries(first.filter(([id]) => Object.hasOwn(given, id))) }] as const
    })
    this.#setReport(student, {
      ...report,
      place: place && { ...place, since: onServer(place.since) },
      handRaisedAt: handRaisedAt && onServer(handRaisedAt),
      answers: Object.fromEntries(firstAnswers),
    })
  }

  lowerHand(student: Student): void {
    const { report } = student.member
    if (report) this.#setReport(student, { ...report, handRaisedAt: undefined })
    for (const tab of student.tabs) tab.send({ type: "lowerHand" })
  }

  /** Resolves once the work is on the disk, or with the reason why it is not. */
  async store(student: Student, sent: StudentFile): Promise<Refusal | undefined> {
    const { course } = this.#folder.settings
    if (sent.course !== "" && sent.course !== course) return "invalid"
    student.refusal = await this.#write(student, async () => {
      const work = mergeWork(await this.#folder.readWork(student.member), sent)
      const text = this.#folder.workText(student.member, work)
      const refusal =
        work.clusters.length > clustersMax ? "workTooLarge" : this.#sizeRefusal(student, Buffer.byteLength(text))
      if (refusal) return refusal
      await writeDurably(this.#folder.workFile(student.member), text)
      student.stats = this.#folder.workStats(student.member)
      return undefined
    })
    this.onChange(student.member.id)
    return student.refusal
  }

  async remove(student: Student): Promise<void> {
    const refusal = await this.#write(student, async () => {
      await this.#folder.removeMember(student.member)
      this.#delete(student)
    })
    if (refusal) return
    for (const tab of student.tabs) this.#dismiss(student, tab, "unknownCode")
    this.onChange(student.member.id)
  }

  /** Resolves when every write that has begun is done. */
  async settled(): Promise<void> {
    await Promise.all(this.#queues)
  }

  #add(member: Member): Student {
    const student: Student = { member, stats: this.#folder.workStats(member), refusal: undefined, tabs: new Set() }
    this.#students.set(member.id, student)
    this.#byCode.set(member.code, student)
    return student
  }

  #delete({ member }: Student): void {
    this.#students.delete(member.id)
    this.#byCode.delete(member.code)
  }

  #dismiss(student: Student, tab: Tab, reason: Refusal): void {
    student.tabs.delete(tab)
    tab.close(reason)
  }

  #setReport(student: Student, report: Report): void {
    student.member = { ...student.member, report }
    this.onChange(student.member.id)
  }

  #isTaken(name: string): boolean {
    const requested = nameKey(name)
    return [...this.#students.values()].some(({ member }) => nameKey(member.name) === requested)
  }

  #sizeRefusal(student: Student, bytes: number): Refusal | undefined {
    if (bytes > this.#limits.studentBytes) return "workTooLarge"
    let total = bytes
    for (const other of this.#students.values()) total += other === student ? 0 : (other.stats?.bytes ?? 0)
    return total > this.#limits.folderBytes ? "diskFull" : undefined
  }

  /** Runs the actions on one student's files one after another, and none after their removal. */
  #write(student: Student, action: () => Promise<Refusal | void>): Promise<Refusal | undefined> {
    const { id, name } = student.member
    const attempt = async (): Promise<Refusal | undefined> => {
      try {
        return this.#students.has(id) ? ((await action()) ?? undefined) : "unknownCode"
      } catch (error) {
        this.#log(`cannot store the work of ${JSON.stringify(name)}: ${reasonOf(error)}`)
        return (error as NodeJS.ErrnoException).code === "ENOSPC" ? "diskFull" : "notStored"
      }
    }
    const lane = Number.parseInt(id, 36) % lanes
    const result = (this.#queues[lane] ?? Promise.resolve()).then(attempt)
    this.#queues[lane] = result
    return result
  }
}

/** Names that a gradebook cannot tell apart have the same key. */
const nameKey = (name: string): string => sortedWords(normalizeStudent(name)) || normalizeStudent(name)

const joined = ({ member: { name, code, browser } }: Student): Joined => ({ type: "joined", name, code, browser })

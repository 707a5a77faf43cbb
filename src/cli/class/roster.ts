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
import { mergeWork, withoutResent, type StoredWork } from "./merge-work.ts"
import type { WorkMessage } from "./read-message.ts"
import { WorkFile, workIn, type Contents } from "./work-file.ts"

/** One open page of a student. */
export interface Tab {
  readonly browser: string
  send(message: ToStudent): void
  close(reason: Refusal): void
}

export interface Student {
  member: Member
  readonly file: WorkFile
  /** The error that was last printed about their files. A page tries again every few seconds. */
  loggedError: string | undefined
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
    const { member, tabs, file } = student
    const { stats, refusal, lacksWork } = file
    const { name, code, report = { scores: {}, answers: {} } } = member
    return {
      id,
      name,
      code,
      isOnline: tabs.size > 0,
      storedAt: stats?.storedAt,
      refusal,
      report,
      ...(lacksWork && { lacksWork }),
    }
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
      const { work } = await this.#readForWriting(student, tab)
      const intact = work.clusters.filter(({ id }) => !student.file.missing.has(id))
      tab.send({
        type: "welcome",
        stamps: Object.fromEntries(intact.toReversed().map(({ id, saved }) => [id, stampOf(saved)])),
        hasWork: student.file.stats !== undefined,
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
  async store(student: Student, { work: sent, hasOversized }: WorkMessage): Promise<Refusal | undefined> {
    const isOfCourse = sent !== undefined && ["", this.#folder.settings.course].includes(sent.course)
    const refusal = await this.#write(student, async () => (isOfCourse ? this.#merge(student, sent) : "invalid"))
    await this.noteRefusal(student, refusal ?? (hasOversized ? "messageTooLarge" : undefined))
    return refusal
  }

  async #merge(student: Student, sent: StudentFile): Promise<Refusal | undefined> {
    const { file, member } = student
    const { work: stored, isChanged } = await this.#readForWriting(student)
    // The page has left out what it believes to be stored.
    if (isChanged) return "notStored"
    const work = mergeWork(withoutResent(stored, sent, file.missing), sent)
    const text = this.#folder.workText(member, work)
    const refusal =
      work.clusters.length > clustersMax ? "workTooLarge" : this.#sizeRefusal(student, Buffer.byteLength(text))
    if (refusal) return refusal
    await file.write(text, work, sent)
    student.loggedError = undefined
    return undefined
  }

  /** Shows on the board why a student's latest work is not stored, or that it is. */
  async noteRefusal(student: Student, refusal: Refusal | undefined): Promise<void> {
    student.file.refusal = refusal
    this.onChange(student.member.id)
    await this.#write(student, () => student.file.saveReceipt())
  }

  /** Notices what has happened to a student's files since the server last used them. Never rejects. */
  async check(student: Student): Promise<void> {
    if (!(await student.file.isTouched()) && this.#folder.hasMember(student.member)) return
    await this.#write(student, async () => {
      const hadAllWork = !student.file.lacksWork
      const { contents, isChanged } = await student.file.inspect()
      if (hadAllWork && student.file.lacksWork) this.#logLoss(student, contents)
      if (isChanged) this.#askAgain(student)
      if (!this.#folder.hasMember(student.member)) await this.#folder.writeMember(student.member)
      await student.file.saveReceipt()
    })
  }

  async checkAll(): Promise<void> {
    await Promise.all([...this.#students.values()].map((student) => this.check(student)))
  }

  /** Sets a damaged file aside, and rejects if the file cannot be read. `connecting` is a page that has no stamps yet. */
  async #readForWriting(
    student: Student,
    connecting?: Tab,
  ): Promise<{ readonly work: StoredWork; readonly isChanged: boolean }> {
    const hadAllWork = !student.file.lacksWork
    const { contents, isChanged } = await student.file.inspect()
    try {
      if (contents.type === "unreadable") throw contents.error
      if (contents.type === "damaged") this.#logLoss(student, contents, await student.file.setAside())
      else if (hadAllWork && student.file.lacksWork) this.#logLoss(student, contents)
      return { work: workIn(contents), isChanged }
    } finally {
      if (isChanged) this.#askAgain(student, connecting)
    }
  }

  /** A page learns what the disk has only when it connects, and connects again by itself. */
  #askAgain(student: Student, except?: Tab): void {
    for (const tab of student.tabs) if (tab !== except) this.#dismiss(student, tab, "notStored")
    this.onChange(student.member.id)
  }

  #logLoss({ member, file }: Student, contents: Contents, movedTo?: string): void {
    const moved = movedTo === undefined ? "" : ` It was moved to ${movedTo}.`
    const remedy = `The page of ${JSON.stringify(member.name)} sends their work again when it is connected.`
    this.#log(`${file.path} ${lossText(contents)}.${moved} ${remedy}`)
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
    const student: Student = {
      member,
      file: new WorkFile(this.#folder, member),
      loggedError: undefined,
      tabs: new Set(),
    }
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
    for (const other of this.#students.values()) total += other === student ? 0 : (other.file.stats?.bytes ?? 0)
    return total > this.#limits.folderBytes ? "diskFull" : undefined
  }

  /** Runs the actions on one student's files one after another, and none after their removal. */
  #write(student: Student, action: () => Promise<Refusal | void>): Promise<Refusal | undefined> {
    const { id, name } = student.member
    const attempt = async (): Promise<Refusal | undefined> => {
      try {
        return this.#students.has(id) ? ((await action()) ?? undefined) : "unknownCode"
      } catch (error) {
        const problem = `cannot store the work of ${JSON.stringify(name)}: ${reasonOf(error)}`
        if (problem !== student.loggedError) this.#log(problem)
        student.loggedError = problem
        return (error as NodeJS.ErrnoException).code === "ENOSPC" ? "diskFull" : "notStored"
      }
    }
    const lane = Number.parseInt(id, 36) % lanes
    const result = (this.#queues[lane] ?? Promise.resolve()).then(attempt)
    this.#queues[lane] = result
    return result
  }
}

function lossText(contents: Contents): string {
  switch (contents.type) {
    case "absent":
      return "was moved or deleted"
    case "work":
      return "was changed, and lacks work that was stored in it"
    case "damaged":
      return `cannot be read: ${contents.why}`
    case "unreadable":
      return `cannot be read: ${reasonOf(contents.error)}`
  }
}

/** Names that a gradebook cannot tell apart have the same key. */
const nameKey = (name: string): string => sortedWords(normalizeStudent(name)) || normalizeStudent(name)

const joined = ({ member: { name, code, browser } }: Student): Joined => ({ type: "joined", name, code, browser })

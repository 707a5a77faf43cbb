import { spawn, type ChildProcess } from "node:child_process"
import { once } from "node:events"
import { mkdtempSync, readFileSync, rmSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { setTimeout as sleep } from "node:timers/promises"
import { filesAt } from "../../../cli/grade/sources.ts"
import { groupByStudent } from "../../../worker/grading/sheets/students.ts"
import type { HandIn } from "../../../worker/protocol/class-sheet.ts"
import type { Joined, ToBoard, ToStudent } from "../../../worker/protocol/live-class.ts"
import { ClassClient, postJoin } from "../../../cli/class/fixtures/class-client.ts"
import type { Bench } from "../bench.ts"
import { thisCheckout } from "../built-site.ts"

const count = 300
/** Each student sends a change this often, which is more than a person types commands. */
const changeMillis = 3_000
const rounds = 10
/** A course with lessons, a drill, an incident and an exam, and one student's real work on all of them. */
const release = join(thisCheckout, "e2e/compat/709eb452")

interface Server {
  readonly process: ChildProcess
  readonly site: string
  readonly classCode: string
  readonly token: string
}

async function startServer(folder: string): Promise<Server> {
  const args = ["class", join(release, "course"), "--out", folder, "--host", "127.0.0.1", "--port", "0"]
  const child = spawn(process.execPath, [join(thisCheckout, "src/cli/orrery.js"), ...args], { stdio: "pipe" })
  let [output, errors] = ["", ""]
  child.stderr.on("data", (text) => (errors += String(text)))
  for await (const text of child.stdout.iterator({ destroyOnReturn: false })) {
    const [, site, classCode = "", token = ""] =
      /(http\S+)\?class=(\w+)[^]*#(\w+)\n/.exec((output += String(text))) ?? []
    if (site !== undefined) return { process: child, site, classCode, token }
  }
  throw new Error(`the server did not start: ${errors}`)
}

/** The most memory that a process has had in RAM, as Linux reports it. */
const peakMegabytes = ({ process: { pid } }: Server): number =>
  Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1]) / 1_024

/** A student who sends their whole term, and then one cluster after another, each with a later time. */
class ScriptedStudent {
  /** The `now` of each cluster that the server has acknowledged. */
  readonly acknowledged = new Map<string, number>()
  /** When each report was sent, until the board has it. */
  readonly reportedAt = new Map<string, number>()
  readonly name: string
  readonly #work: HandIn
  #joined: Joined | undefined

  constructor(name: string, work: HandIn) {
    this.name = name
    this.#work = { ...work, student: name }
  }

  async work({ site, classCode }: Server, changes: number, firstChange: number): Promise<void> {
    this.#joined ??= (await postJoin(site, { classCode, name: this.name })) as Joined
    const client = new ClassClient<ToStudent>(site, this.#joined)
    await client.next()
    for (let change = firstChange; change < firstChange + changes; change++) {
      const next = sleep(changeMillis)
      const { clusters } = this.#work
      const changed = change === 0 ? clusters : clusters.filter((_, i) => i === change % clusters.length)
      const later = changed.map((each) => ({ ...each, saved: { ...each.saved, now: each.saved.now + change } }))
      client.send({ type: "work", file: { ...this.#work, clusters: later }, hasOversized: false, isLast: true })
      const sentAt = performance.now()
      const answer = await client.next()
      if (answer.type !== "stored") throw new Error(`${this.name} got ${JSON.stringify(answer)}`)
      for (const { id, saved } of later) this.acknowledged.set(id, saved.now)
      // The report follows the work, so its arrival on the board shows that both are there.
      const place = { assignment: "a", cluster: "c", step: String(change), isDone: false, since: 0, openedAt: 0 }
      this.reportedAt.set(place.step, sentAt)
      client.send({ type: "report", now: 0, report: { place, scores: {}, answers: {} } })
      await next
    }
    client.close()
  }
}

/** Adds the time from each change to its arrival on the board, until the connection ends. */
async function watchBoard(server: Server, students: readonly ScriptedStudent[], delays: number[]): Promise<void> {
  const byName = new Map(students.map((each) => [each.name, each]))
  const board = new ClassClient<ToBoard>(server.site, server.token)
  for (;;) {
    const message = await board.next().catch(() => undefined)
    if (!message) return
    for (const { name, report } of message.type === "changed" ? message.students : []) {
      const [pending, step = ""] = [byName.get(name)?.reportedAt, report.place?.step]
      const sentAt = pending?.get(step)
      if (sentAt !== undefined) delays.push(performance.now() - sentAt)
      pending?.delete(step)
    }
  }
}

function lostSaves(folder: string, students: readonly ScriptedStudent[]): number {
  const stored = new Map(groupByStudent(filesAt(folder)).students.map(({ name, clusters }) => [name, clusters]))
  const isStored = (name: string, id: string, now: number): boolean =>
    stored.get(name)?.some(({ cluster }) => cluster.id === id && Number(cluster.saved["now"]) >= now) ?? false
  return students.flatMap(({ name, acknowledged }) => [...acknowledged].filter(([id, now]) => !isStored(name, id, now)))
    .length
}

/** All students join at the same moment, and then change in step. The server is killed while it stores a round. */
export const liveClass: Bench = {
  id: "live-class",
  title: `The longest time for a change of one of ${count} students to reach the board`,
  unit: "s",
  aim: { atMost: 2 },
  long: true,
  async run() {
    const folder = mkdtempSync(join(tmpdir(), "orrery-live-"))
    const work = JSON.parse(readFileSync(join(release, "results/student.hand-in.json"), "utf8")) as HandIn
    const students = Array.from({ length: count }, (_, i) => new ScriptedStudent(`Student ${i + 1}`, work))
    const delays: number[] = []
    let server = await startServer(folder)
    try {
      void watchBoard(server, students, delays)
      await Promise.all(students.map((each) => each.work(server, rounds, 0)))
      const measured = delays.toSorted((a, b) => a - b)
      const firstPeak = peakMegabytes(server)

      const interrupted = Promise.allSettled(students.map((each) => each.work(server, rounds, 100)))
      await sleep(changeMillis + 500)
      server.process.kill("SIGKILL")
      await Promise.all([once(server.process, "exit"), interrupted])
      const lostByKill = lostSaves(folder, students)

      server = await startServer(folder)
      await Promise.all(students.map((each) => each.work(server, 1, 200)))
      return {
        value: (measured.at(-1) ?? Infinity) / 1_000,
        beside: {
          "s, median": (measured[measured.length >> 1] ?? Infinity) / 1_000,
          "changes that did not arrive": count * rounds - measured.length,
          "MB of peak memory (target 300)": Math.max(firstPeak, peakMegabytes(server)),
          "saves lost by the kill": lostByKill,
          "saves lost after the restart": lostSaves(folder, students),
        },
      }
    } finally {
      server.process.kill("SIGKILL")
      rmSync(folder, { recursive: true, force: true })
    }
  },
}

import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from "node:fs"
import { request } from "node:http"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest"
import { ClassClient, postJoin } from "./fixtures/class-client.ts"
import { groupByStudent } from "../../worker/grading/sheets/students.ts"
import { aliveMillis, classLimits, stampOf } from "../../worker/protocol/live-class.ts"
import type { BoardStudent, ClassLimits, Joined, ToBoard, ToStudent } from "../../worker/protocol/live-class.ts"
import { filesAt } from "../grade/sources.ts"
import { ClassFolder } from "./class-folder.ts"
import { ClassServer } from "./class-server.ts"

const siteFiles = new Map(
  Object.entries({ "index.html": "<html lang=en>", "sw.js": "const site\n", "assets/a-1.js": "1" }).map(
    ([path, text]) => [path, Buffer.from(text)],
  ),
)

let path: string
let server: ClassServer
let site: string
let problems: string[]
let settings: ClassFolder["settings"]

async function start(limits: Partial<ClassLimits> = {}, url?: string) {
  const folder = await ClassFolder.open(path, "spring")
  settings = folder.settings
  server = new ClassServer(siteFiles, folder, {
    host: "127.0.0.1",
    port: 0,
    strictPort: true,
    url: url === undefined ? undefined : new URL(url),
    limits: { ...classLimits, ...limits },
    log: (problem) => problems.push(problem),
  })
  await server.listen()
  site = `http://127.0.0.1:${(server.http.address() as { port: number }).port}/`
}

async function restart(limits?: Partial<ClassLimits>, url?: string) {
  await server.close()
  await start(limits, url)
}

beforeEach(() => {
  path = join(mkdtempSync(join(tmpdir(), "class-")), "work")
  problems = []
  return start()
})

afterEach(async () => {
  await server.close()
  rmSync(join(path, ".."), { recursive: true })
})

const tryJoin = (name: string) => postJoin(site, { classCode: settings.classCode.toLowerCase(), name })

async function student(name: string) {
  const joined = (await tryJoin(name)) as Joined
  const client = new ClassClient<ToStudent>(site, joined)
  await client.next()
  const store = (clusters: readonly object[], file: object = {}) => {
    client.send({ type: "work", file: { ...handIn(name, clusters), ...file }, hasOversized: false, isLast: false })
    return client.next()
  }
  return { ...joined, client, store }
}

const cluster = (id: string, lines: readonly string[], end = 10) => ({
  id,
  saved: { now: end, branches: [{ id: 0, end, inputs: lines.map((line) => ({ body: { line } })) }] },
})

const handIn = (name: string, clusters: readonly object[]) => ({
  kind: "OrreryHandIn",
  version: 1,
  course: "spring",
  student: name,
  lessons: {},
  clusters,
})

const download = (credential: string, id = "") =>
  fetch(new URL(`class/work${id && `/${id}`}`, site), { headers: { authorization: `Bearer ${credential}` } })

const clustersOf = async (code: string) => ((await (await download(code)).json()) as { clusters: object[] }).clusters

async function rowWhere(board: ClassClient<ToBoard>, matches: (row: BoardStudent) => boolean) {
  for (;;) {
    const message = await board.next()
    const row = "students" in message ? message.students.find(matches) : undefined
    if (row) return row
  }
}

const statusWithHost = (host: string) =>
  new Promise((resolve) =>
    request(site, { headers: { host } }, (response) => resolve(response.resume().statusCode)).end(),
  )

describe("work", () => {
  it("is on the disk as a hand-in file when it is acknowledged", async () => {
    const ada = await student("Ada")
    expect(await ada.store([cluster("a", ["ls"])])).toEqual({ type: "stored" })
    const { students, unreadable } = groupByStudent(filesAt(path), "spring")
    expect(unreadable).toEqual([])
    expect(students).toMatchObject([{ name: "Ada", flags: [], clusters: [{ cluster: cluster("a", ["ls"]) }] }])
  })

  it("survives a restart, with the links and the codes", async () => {
    const ada = await student("Ada")
    await ada.store([cluster("a", ["ls"])])
    const before = settings
    await restart()
    expect([settings.token, settings.classCode]).toEqual([before.token, before.classCode])
    expect(await new ClassClient(site, ada).next()).toEqual({
      type: "welcome",
      stamps: { a: stampOf(cluster("a", ["ls"]).saved) },
      hasWork: true,
    })
  })

  it("is never replaced by an older or a different save", async () => {
    const ada = await student("Ada")
    await ada.store([cluster("a", ["one"]), cluster("b", [])])
    await ada.store([cluster("a", ["one", "two"], 30)])
    await ada.store([cluster("a", ["one"], 50)])
    await ada.store([cluster("a", ["one", "two"], 20)])
    expect(await clustersOf(ada.code)).toEqual([cluster("a", ["one", "two"], 30), cluster("b", [])])
    await ada.store([cluster("a", ["other"])])
    expect(await clustersOf(ada.code)).toHaveLength(3)
  })

  it("keeps the attempts that a browser has forgotten", async () => {
    const ada = await student("Ada")
    const run = (startedAt: number) => ({ assignment: "outage", scenario: "outage", draw: "ada", startedAt, number: 1 })
    await ada.store([], { runs: [run(1)] })
    await ada.store([], { runs: [run(2)] })
    expect(await (await download(ada.code)).json()).toMatchObject({ runs: [run(1), run(2)] })
  })

  it("is asked for again if its file was damaged", async () => {
    const ada = await student("Ada")
    await ada.store([cluster("a", ["ls"])])
    writeFileSync(join(path, readdirSync(path).find((name) => name.startsWith("ada")) ?? ""), "{")
    expect(await ada.store([])).toEqual({ type: "refused", reason: "notStored" })
    expect(problems).toEqual([expect.stringContaining("It was moved to")])
    expect(await new ClassClient(site, ada).next()).toEqual({ type: "welcome", stamps: {}, hasWork: false })
    expect(readdirSync(join(path, ".class/removed"))).toHaveLength(1)
  })

  it("is not acknowledged if it cannot be written", async () => {
    const ada = await student("Ada")
    await ada.store([])
    mkdirSync(join(path, `.${readdirSync(path).find((name) => name.startsWith("ada"))}.tmp`))
    expect(await ada.store([cluster("a", [])])).toEqual({ type: "refused", reason: "notStored" })
    expect(problems).toEqual([expect.stringContaining('cannot store the work of "Ada"')])
  })

  it("follows the student to another browser, which takes over", async () => {
    const ada = await student("Ada")
    await ada.store([cluster("a", ["ls"])])
    const typed = ada.code.toLowerCase().replace(/..../, "$&-")
    const second = (await postJoin(site, { code: typed })) as Joined
    expect(second).toMatchObject({ name: "Ada", code: ada.code })
    expect(await new ClassClient(site, second).next()).toMatchObject({ hasWork: true })
    expect(await ada.client.next()).toEqual({ type: "refused", reason: "otherBrowser" })
    await restart()
    expect(await new ClassClient(site, ada).next()).toEqual({ type: "refused", reason: "otherBrowser" })
  })
})

describe("work that the folder has lost", () => {
  const withSeed = ({ id, saved }: ReturnType<typeof cluster>) => ({ id, saved: { ...saved, seed: 1 } })
  const work = [withSeed(cluster("a", ["one", "two"], 30)), withSeed(cluster("b", ["ls"]))]
  const file = () => join(path, readdirSync(path).find((name) => name.startsWith("ada")) ?? "")
  const older = () => join(path, "../older")
  const edit = (from: string, to: string) => writeFileSync(file(), readFileSync(file(), "utf8").replace(from, to))

  const losses: Record<string, () => void> = {
    moved: () => renameSync(file(), join(path, "../moved")),
    "replaced by an older copy": () => cpSync(older(), file()),
    truncated: () => truncateSync(file(), 200),
    emptied: () => truncateSync(file(), 0),
    "damaged in a field that no stamp covers": () => edit('"seed":1', '"seed":7'),
    "damaged so that a save seems to be later": () => edit('"end":30', '"end":90'),
    "deleted with its folder": () => rmSync(path, { recursive: true }),
  }

  async function adaWithWork() {
    const ada = await student("Ada")
    await ada.store([cluster("a", ["one"])])
    cpSync(file(), older())
    await ada.store(work)
    return ada
  }

  /** Does what a page does: it connects, and sends each cluster whose stamp the server lacks. */
  async function catchUp(joined: Joined, clusters = work, { isLast } = { isLast: false }) {
    const client = new ClassClient<ToStudent>(site, joined)
    const welcome = await client.next()
    const stamps = welcome.type === "welcome" ? welcome.stamps : {}
    const unsent = clusters.filter(({ id, saved }) => stamps[id] !== stampOf(saved))
    client.send({ type: "work", file: handIn("Ada", unsent), hasOversized: false, isLast })
    return client.next()
  }

  const row = () => rowWhere(new ClassClient(site, settings.token), () => true)

  async function expectRepair(ada: Joined) {
    expect(await row()).toMatchObject({ lacksWork: true })
    expect(problems.join()).toContain('The page of "Ada" sends their work again')
    expect(await catchUp(ada)).toEqual({ type: "stored" })
    const [stored] = groupByStudent(filesAt(path)).students
    expect(new Set(stored?.clusters.map((each) => each.cluster))).toEqual(new Set(work))
    expect(await row()).not.toHaveProperty("lacksWork")
  }

  describe.each(Object.entries(losses))("%s", (name, lose) => {
    it("is asked for while the student does nothing", async () => {
      const ada = await adaWithWork()
      lose()
      await server.checkFolder()
      expect(await ada.client.next()).toEqual({ type: "refused", reason: "notStored" })
      await restart()
      await expectRepair(ada)
    })

    it("is asked for instead of acknowledging the next save", async () => {
      const ada = await adaWithWork()
      lose()
      expect(await ada.store([])).toEqual({ type: "refused", reason: "notStored" })
      await expectRepair(ada)
    })

    // A server that starts without its folder begins a new class.
    if (!name.includes("folder"))
      it("is asked for after a restart", async () => {
        const ada = await adaWithWork()
        await server.close()
        lose()
        await start()
        await expectRepair(ada)
      })
  })

  it("is noticed without any request @slow", async () => {
    const ada = await adaWithWork()
    rmSync(file())
    expect(await ada.client.next()).toEqual({ type: "refused", reason: "notStored" })
  })

  it("is asked for from every tab, whichever notices it", async () => {
    const ada = await adaWithWork()
    rmSync(file())
    expect(await new ClassClient(site, ada).next()).toEqual({ type: "welcome", stamps: {}, hasWork: false })
    expect(await ada.client.next()).toEqual({ type: "refused", reason: "notStored" })
  })

  it("stays on the board until the file is put back, and is left where the grader reports it", async () => {
    const ada = await adaWithWork()
    const [name, text] = [file(), readFileSync(file())]
    ada.client.close()
    truncateSync(name, 200)
    await server.checkFolder()
    expect(await row()).toMatchObject({ lacksWork: true })
    expect((await download(ada.code)).status).toBe(404)
    expect(groupByStudent(filesAt(path)).unreadable).toHaveLength(1)
    writeFileSync(name, text)
    await server.checkFolder()
    expect(await row()).not.toHaveProperty("lacksWork")
  })

  it("is not reported for a file that was only copied", async () => {
    const ada = await adaWithWork()
    writeFileSync(file(), readFileSync(file()))
    await server.checkFolder()
    expect(await ada.store([])).toEqual({ type: "stored" })
    expect(problems).toEqual([])
  })

  const inLesson = (id: string) => ({ ...withSeed(cluster(id, [id])), activity: "lesson/pods" })
  const walk = { open: 0, past: {}, guesses: {}, values: {} }
  const progressIn = (id: string) => ({ lessons: { pods: { cluster: id, walk, attempts: 1, lasted: {}, hints: {} } } })

  it("is reported to a browser that does not have it", async () => {
    const ada = await student("Ada")
    await ada.store([inLesson("first")], progressIn("first"))
    rmSync(file())
    expect(await catchUp(ada, [], { isLast: true })).toEqual({ type: "stored", lacksWork: true })
    expect(await row()).toMatchObject({ lacksWork: true })
  })

  it("does not include an abandoned attempt at a lesson", async () => {
    const ada = await student("Ada")
    for (const id of ["first", "second"]) await ada.store([inLesson(id)], progressIn(id))
    rmSync(file())
    expect(await catchUp(ada, [inLesson("second")], { isLast: true })).toEqual({ type: "stored" })
  })

  it("is not acknowledged until the folder can be written again", async () => {
    const ada = await adaWithWork()
    rmSync(path, { recursive: true })
    // Unlike permissions, a file in the folder's place also stops the root user.
    writeFileSync(path, "")
    await server.checkFolder()
    expect(await ada.client.next()).toEqual({ type: "refused", reason: "notStored" })
    for (let i = 0; i < 2; i++) expect(await catchUp(ada)).toEqual({ type: "refused", reason: "notStored" })
    expect(await row()).toMatchObject({ refusal: "notStored" })
    expect(problems.filter((problem) => problem.startsWith("cannot store"))).toHaveLength(1)
    rmSync(path)
    await server.checkFolder()
    await restart()
    await expectRepair(ada)
  })
})

describe("a cluster", () => {
  it("of a newer release is stored unchanged, also if only a new field has changed", async () => {
    const ada = await student("Ada")
    const known = cluster("a", ["ls"])
    const newer = { ...known, label: "new", saved: { ...known.saved, version: 3, weather: { rain: true } } }
    expect(stampOf(newer.saved)).not.toBe(stampOf(known.saved))
    for (const each of [known, newer, cluster("b", [])]) expect(await ada.store([each])).toEqual({ type: "stored" })
    expect(await clustersOf(ada.code)).toEqual([newer, cluster("b", [])])
  })

  it("in a format that the server cannot compare is kept beside the earlier save", async () => {
    const ada = await student("Ada")
    const [known, packed] = [cluster("a", ["ls"]), { id: "a", saved: { version: 3, packed: "abc" } }]
    for (const each of [known, packed, packed]) expect(await ada.store([each])).toEqual({ type: "stored" })
    expect(await clustersOf(ada.code)).toEqual([packed, known])
  })

  it.each([[{ id: "a", saved: "packed" }], [{ saved: {} }], ["a"]])(
    "like %j is refused, and the board says so",
    async (entry) => {
      const ada = await student("Ada")
      expect(await ada.store([entry as object])).toEqual({ type: "refused", reason: "invalid" })
      expect(await new ClassClient(site, settings.token).next()).toMatchObject({ students: [{ refusal: "invalid" }] })
    },
  )

  it("that is too large to send is shown on the board, also after a restart", async () => {
    const { client } = await student("Ada")
    client.send({ type: "work", file: handIn("Ada", []), hasOversized: true, isLast: false })
    expect(await client.next()).toEqual({ type: "stored" })
    await restart()
    const board = await new ClassClient(site, settings.token).next()
    expect(board).toMatchObject({ students: [{ refusal: "messageTooLarge" }] })
  })
})

describe("a student", () => {
  it("cannot take another's name, or store work under it", async () => {
    const [ada, eve] = [await student("Ada Lovelace"), await student("Eve")]
    await ada.store([cluster("a", ["mine"])])
    for (const name of [" ada  LOVELACE", "Lovelace, Ada"])
      expect(await tryJoin(name)).toEqual({ type: "refused", reason: "nameTaken" })
    await eve.store([cluster("a", ["mine", "rm"])], { student: "Ada Lovelace" })
    expect(await clustersOf(ada.code)).toEqual([cluster("a", ["mine"])])
    expect(groupByStudent(filesAt(path)).students.map(({ name }) => name)).toEqual(["Ada Lovelace", "Eve"])
  })

  it("can read only their own work", async () => {
    const [ada, eve] = [await student("Ada"), await student("Eve")]
    await ada.store([cluster("a", ["mine"])])
    const { id } = await rowWhere(new ClassClient(site, settings.token), ({ name }) => name === "Ada")
    for (const credential of [eve.code, ada.code, settings.classCode, "x"])
      expect((await download(credential, id)).status).toBe(403)
    expect((await download(eve.code)).status).toBe(404)
    expect((await download(settings.token, id)).status).toBe(200)
    for (const file of [".class/class.json", ...readdirSync(path)]) expect((await fetch(site + file)).status).toBe(404)
    expect(await new ClassClient(site, settings.classCode).next()).toEqual({ type: "refused", reason: "unknownCode" })
    eve.client.send({ type: "remove", student: id })
    expect(await eve.client.next()).toEqual({ type: "refused", reason: "invalid" })
  })

  it.each(["../../evil", "CON", "a_1234_assignsubmission_file", "李雷", "=1+1", ".hidden", "x".repeat(100)])(
    "named %s gets one plain file in the folder",
    async (name) => {
      await (await student(name)).store([])
      expect(readdirSync(path)).toEqual([".class", expect.stringMatching(/^[a-z\d-]{10,50}\.hand-in\.json$/)])
      expect(groupByStudent(filesAt(path)).students).toMatchObject([{ name, account: undefined }])
    },
  )

  it("needs the class's code and a name", async () => {
    expect(await postJoin(site, { classCode: "WRONG", name: "Ada" })).toMatchObject({ reason: "unknownClass" })
    expect(await postJoin(site, { code: "WRONG" })).toMatchObject({ reason: "unknownCode" })
    expect(await tryJoin("\n\u202e")).toMatchObject({ reason: "invalid" })
    expect(await tryJoin("A\u001b[2Jda")).toMatchObject({ name: "A [2Jda" })
  })

  it.each([
    "",
    "{}",
    "[]",
    '{"type":"work"}',
    '{"type":"report","now":1,"report":{"answers":{},"scores":{"a":{"points":1e999,"pointsMax":1,"passed":true}}}}',
    '{"type":"report","now":1,"report":{"scores":{"__proto__":1}}}',
  ])("who sends %j is refused, and the class goes on", async (text) => {
    const [ada, eve] = [await student("Ada"), await student("Eve")]
    eve.client.send(text)
    expect(await eve.client.next()).toEqual({ type: "refused", reason: "invalid" })
    expect(await ada.store([])).toMatchObject({ type: "stored" })
  })
})

describe("the board", () => {
  const report = (answer: string, rest = {}) => ({ scores: {}, answers: { pods: { port: answer } }, ...rest })

  it("gets times by the server's clock, and each student's first answer", async () => {
    const board = new ClassClient<ToBoard>(site, settings.token)
    const { client } = await student("Ada")
    client.send({ type: "report", now: 5_000, report: report("a") })
    client.send({ type: "report", now: 900_000, report: report("b", { handRaisedAt: 300_000 }) })
    const row = await rowWhere(board, (each) => each.report.handRaisedAt !== undefined)
    expect(row.report.answers).toEqual({ pods: { port: "a" } })
    expect(Math.round((Date.now() - (row.report.handRaisedAt ?? 0)) / 300_000)).toBe(2)
    board.send({ type: "lowerHand", student: row.id })
    expect(await client.next()).toEqual({ type: "lowerHand" })
    client.close()
    await rowWhere(board, ({ isOnline }) => !isOnline)
    await restart()
    expect(await new ClassClient(site, settings.token).next()).toMatchObject({ students: [{ report: report("a") }] })
  })

  it("removes a student, and keeps their file out of the grades", async () => {
    const ada = await student("Ada")
    await ada.store([cluster("a", ["ls"])])
    const board = new ClassClient<ToBoard>(site, settings.token)
    board.send({ type: "remove", student: (await rowWhere(board, () => true)).id })
    expect(await ada.client.next()).toEqual({ type: "refused", reason: "unknownCode" })
    expect(readdirSync(path)).toEqual([".class"])
    expect(readdirSync(join(path, ".class/removed"))).toHaveLength(1)
    expect(await tryJoin("Ada")).toMatchObject({ type: "joined" })
  })
})

describe("as time passes", () => {
  beforeEach(async () => {
    await server.close()
    vi.useFakeTimers({ toFake: ["setInterval", "clearInterval", "Date"] })
    await start()
    return () => void vi.useRealTimers()
  })

  const sendBatch = () => vi.advanceTimersByTime(200)

  async function openBoard() {
    const board = new ClassClient<ToBoard>(site, settings.token)
    await board.next()
    return board
  }

  it("every board gets the changed students in one message, and no message without a change", async () => {
    const boards = [await openBoard(), await openBoard()]
    sendBatch()
    for (const names of [["Ada", "Bob"], ["Eve"]]) {
      for (const name of names) await student(name)
      sendBatch()
      const students = names.map((name) => ({ name }))
      for (const board of boards) expect(await board.next()).toMatchObject({ type: "changed", students, removed: [] })
    }
  })

  it("the board learns of a removal, even if nothing else has changed", async () => {
    const board = await openBoard()
    const ada = await student("Ada")
    sendBatch()
    const { id } = await rowWhere(board, () => true)
    board.send({ type: "remove", student: id })
    await ada.client.ended
    sendBatch()
    // A later message makes the test fail at once if the removal was not sent.
    await student("Bob")
    sendBatch()
    expect(await board.next()).toEqual({ type: "changed", students: [], removed: [id] })
  })

  it("a connection survives three silent intervals after each message, but not four", async () => {
    const ada = await student("Ada")
    for (const id of ["a", "b"]) {
      vi.advanceTimersByTime(3 * aliveMillis)
      expect(await ada.store([cluster(id, ["ls"])])).toEqual({ type: "stored" })
    }
    vi.advanceTimersByTime(4 * aliveMillis)
    await expect(ada.store([])).rejects.toThrow("the connection ended")
  })
})

describe("origins", () => {
  it("refuses other sites and unknown host names", async () => {
    const { code } = await student("Ada")
    const origin = "http://other.example"
    const joining = await fetch(`${site}class/join`, {
      method: "POST",
      body: JSON.stringify({ code }),
      headers: { origin },
    })
    expect(joining.status).toBe(403)
    for (const credential of [code, settings.token])
      expect(await new ClassClient(site, credential, origin).ended).toContain("403")
    expect(await statusWithHost("other.example")).toBe(403)
    expect(await statusWithHost("192.168.1.20:4180")).toBe(200)
  })

  it("says once that a proxy needs --url, whether or not it replaces the Host header", async () => {
    const joining = { method: "POST", body: "{}", headers: { origin: "https://class.example" } }
    for (let i = 0; i < 2; i++) expect((await fetch(`${site}class/join`, joining)).status).toBe(403)
    await statusWithHost("kept.example:8443")
    await new ClassClient(site, settings.token, "https://board.example").ended
    await new ClassClient(site, settings.token, "null").ended
    expect(problems).toEqual(
      ["class.example", "kept.example:8443", "board.example"].map((host) =>
        expect.stringContaining(`--url https://${host}/`),
      ),
    )
  })

  it("lets only a student's page connect from the class's earlier address", async () => {
    const ada = await student("Ada")
    const { origin } = new URL(site)
    await restart()
    expect(await new ClassClient(site, ada, origin).next()).toMatchObject({ type: "welcome" })
    expect(await new ClassClient(site, settings.token, origin).ended).toContain("403")
  })

  it("accepts the address of a proxy, and puts it in the links", async () => {
    await restart({}, "https://class.example/k8s/")
    expect(server.links).toMatchObject({
      links: [`https://class.example/k8s/?class=${settings.classCode}`],
      isLocal: false,
    })
    expect(await statusWithHost("class.example")).toBe(200)
    const joining = { classCode: settings.classCode, name: "Ada" }
    expect(await postJoin(site, joining, "https://class.example")).toMatchObject({ type: "joined" })
  })
})

describe("limits", () => {
  const large = (id: string, characters: number) => [cluster(id, ["x".repeat(characters)])]

  it("of students and of joins", async () => {
    await restart({ students: 1, joinsPerMinute: 2 })
    await tryJoin("Ada")
    expect(await tryJoin("Bo")).toMatchObject({ reason: "classFull" })
    expect(await postJoin(site, { code: "x".repeat(5_000) })).toMatchObject({ reason: "tooFast" })
  })

  it("of size leave the stored work as it is", async () => {
    await restart({ messageBytes: 5_000, studentBytes: 3_000, folderBytes: 4_000 })
    const [ada, bo] = [await student("Ada"), await student("Bo")]
    await ada.store(large("a", 2_000))
    expect(await ada.store(large("b", 2_000))).toEqual({ type: "refused", reason: "workTooLarge" })
    expect(await bo.store(large("b", 2_000))).toEqual({ type: "refused", reason: "diskFull" })
    await expect(ada.store(large("c", 6_000))).rejects.toThrow("1009")
    expect(await postJoin(site, { code: "x".repeat(5_000) })).toMatchObject({ reason: "messageTooLarge" })
    expect(await clustersOf(ada.code)).toEqual(large("a", 2_000))
  })

  it("of clusters keep the file readable", async () => {
    const ada = await student("Ada")
    await ada.store(Array.from({ length: 1_000 }, (_, i) => cluster(`c${i}`, [])))
    expect(await ada.store([cluster("more", [])])).toEqual({ type: "refused", reason: "workTooLarge" })
    expect(await clustersOf(ada.code)).toHaveLength(1_000)
    const branches = Array.from({ length: 21 }, (_, id) => ({ id, inputs: [] }))
    expect(await ada.store([{ id: "c1", saved: { branches } }])).toEqual({ type: "refused", reason: "invalid" })
  })

  it("of messages and tabs affect only that student", async () => {
    await restart({ messagesPerMinute: 5, tabsPerStudent: 1 })
    const [ada, bo] = [await student("Ada"), await student("Bo")]
    expect(await new ClassClient(site, bo).next()).toEqual({ type: "refused", reason: "tooManyTabs" })
    for (let i = 0; i < 6; i++) ada.client.send({ type: "report", now: 1, report: { scores: {}, answers: {} } })
    expect(await ada.client.next()).toEqual({ type: "refused", reason: "tooFast" })
    expect(await bo.store([])).toMatchObject({ type: "stored" })
  })
})

describe("the folder", () => {
  it("belongs to one course and one server", async () => {
    await expect(ClassFolder.open(path, "autumn")).rejects.toThrow("holds the work of the course spring")
    writeFileSync(join(path, ".class/lock"), String(process.ppid))
    await expect(ClassFolder.open(path, "spring")).rejects.toThrow(`process ${process.ppid} is serving the class`)
    expect(JSON.parse(readFileSync(join(path, ".class/class.json"), "utf8"))).toMatchObject({ token: settings.token })
  })
})

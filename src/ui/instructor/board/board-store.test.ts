// What the board makes of the server's messages and the students' files.
import { beforeEach, expect, test, vi } from "vitest"
import { micros } from "../../../core/base/time.ts"
import { outOfTen, studentRow, verifiedWork } from "../../../worker/fixtures/written-work.ts"
import type { ClassSheet, Column } from "../../../worker/protocol/class-sheet.ts"
import type { TerminalRecord } from "../../../worker/protocol/lecture.ts"
import type { BoardStudent } from "../../../worker/protocol/live-class.ts"
import type { Saved } from "../../../worker/protocol/time.ts"
import { connectToClass, downloadWork } from "../../platform/class-connection.ts"
import { replaceSubmissions } from "../grading/actions.ts"
import { boardStore, followClass } from "./board-store.ts"
import { commandsIn } from "./commands.ts"
import { gradeByReplay, gradedClaims } from "./grade-class.ts"
import { liveRow } from "./live-sheet.ts"

vi.mock("../../platform/class-connection.ts")
vi.mock("../grading/actions.ts", () => ({ replaceSubmissions: vi.fn<typeof replaceSubmissions>() }))
vi.mock("./text.ts", () => ({ t: String }))

beforeEach(() => {
  boardStore.setState(boardStore.getInitialState())
  followClass("token")
})

const student = (id: string, fields: Partial<BoardStudent> = {}): BoardStudent => ({
  id,
  name: id,
  code: "",
  isOnline: true,
  storedAt: undefined,
  refusal: undefined,
  report: { scores: {}, answers: {} },
  ...fields,
})
const claiming = (points: number) => ({ report: { scores: { quiz: outOfTen(points) }, answers: {} } })
const server = () => vi.mocked(connectToClass).mock.lastCall?.[0]
const sendClass = (...students: readonly BoardStudent[]) => server()?.onMessage({ type: "class", now: 5_000, students })
const ids = (): readonly string[] => [...boardStore.getState().students.keys()]

test("the board follows changes, and a student keeps the number that hides their name", () => {
  sendClass(student("a"), student("b"))
  server()?.onMessage({ type: "changed", students: [student("c")], removed: ["a"] })
  expect(ids()).toEqual(["b", "c"])
  sendClass(student("d"), student("c"))
  expect([ids(), Object.fromEntries(boardStore.getState().numbers)]).toMatchObject([["d", "c"], { c: 3, d: 4 }])
})

test.each([
  [false, "link"],
  [true, "now"],
])("the first message decides the view (online: %s, view: %s)", (isOnline, view) => {
  vi.spyOn(Date, "now").mockReturnValue(2_000)
  sendClass(student("a", { isOnline }), student("b", { isOnline: false }))
  sendClass(student("a", { isOnline: !isOnline }))
  expect(boardStore.getState()).toMatchObject({ view, status: "online", clockOffset: 3_000 })
})

test.each([
  ["alive", "offline"],
  ["refused", "refused"],
])("a connection that closes after %s is shown as %s", (type, status) => {
  server()?.onMessage({ type })
  server()?.onOffline()
  expect(boardStore.getState().status).toBe(status)
})

test("grading downloads the stored files, and remembers what their students claimed", async () => {
  vi.mocked(downloadWork).mockImplementation(async (_, id) => `the work of ${id}`)
  sendClass(student("a", { storedAt: 1, ...claiming(8) }), student("b"))
  await gradeByReplay()
  expect(replaceSubmissions).toHaveBeenCalledWith([{ file: "a.hand-in.json", text: "the work of a" }])
  expect(gradedClaims.getState()).toEqual(new Map([["a", { quiz: outOfTen(8) }]]))
})

test.each([
  ["ann  LEE", 8, verifiedWork(4), 20, ["a flag"]],
  ["Ann Lee", 9, verifiedWork(9, { isUnconfirmed: true }), 45, ["a flag"]],
  ["Bob", 8, verifiedWork(8, { isUnconfirmed: true }), 40, []],
])(
  "a replay's result stands until its student claims other points: %s claims %i",
  (name, points, work, total, flags) => {
    const columns = ["quiz", "dns"].map((id): Column => ({ id, kind: "drill", title: "" }))
    const sheet = {
      students: [studentRow("Ann Lee", [verifiedWork(4)], { flags: ["a flag"] })],
    } as unknown as ClassSheet
    const replay = { sheet, claims: new Map([["a", { quiz: outOfTen(8) }]]) }
    expect(liveRow(student("a", { name, ...claiming(points) }), "Student 1", columns, replay)).toEqual(
      studentRow("Student 1", [work], { total, flags }),
    )
  },
)

test("each command has its manifest and its plain output, and lasts until just before the next", () => {
  const line = (run: string, at: number): TerminalRecord => ({ type: "line", run, line: run, at: micros(at) })
  const output = (text: string): TerminalRecord => ({ type: "text", run: "a", text, at: micros(10) })
  const records = [line("a", 10), output("\x1b[1;31mnot\x1b[0m "), line("b", 10), output("found\n"), line("c", 20)]
  const saved = { branches: [{ inputs: [{ body: { type: "terminal/line", run: "b", stdin: "kind: Pod" } }] }] }
  expect(commandsIn(records, saved as unknown as Saved, micros(30))).toMatchObject([
    { line: "a", stdin: "", output: "not found", until: 10 },
    { line: "b", stdin: "kind: Pod", output: "", until: 19 },
    { line: "c", until: 30 },
  ])
})

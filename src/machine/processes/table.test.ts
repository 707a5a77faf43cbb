import { expect, test } from "vitest"
import { readsSessionInput } from "./input.ts"
import { isInteractiveShell } from "./interactive.ts"
import { writesSessionOutput } from "./lifecycle.ts"
import { add, isInJob, leaderOf, noProcesses, type Process } from "./table.ts"

const process = (parent: number, fields: object = {}): Process =>
  ({ parent, session: "a", shell: { open: true }, ...fields }) as Process
const command = (fields: object): object => ({ foreground: { type: "command", descriptors: {}, ...fields } })

test.each([
  [{}, {}],
  [{ background: {} }, { isInJob: true, reads: false }],
  [{ stdin: { chunks: [], open: true } }, { reads: false }],
  [{ shell: { open: false } }, { reads: false }],
  [command({ input: "" }), { reads: false }],
  [{ pipeTo: 9 }, { writes: false }],
  [command({ descriptors: { 1: { type: "capture" } } }), { writes: false }],
  [command({ descriptors: { 1: { type: "inherited", fd: 1 } } }), {}],
])("a process with %j, and its child, differ from the session's leader in %j", (fields, differences) => {
  const table = noProcesses()
  const parent = add(table, process(add(table, process(0)), fields))
  for (const id of [parent, add(table, process(parent))])
    expect({
      isInJob: isInJob(table, id),
      reads: readsSessionInput(table, id),
      writes: writesSessionOutput(table, id),
    }).toEqual({ isInJob: false, reads: true, writes: true, ...differences })
})

test("a job that outlives its session's leader does not take its place", () => {
  const table = noProcesses()
  add(table, process(add(table, process(0, { background: {} }))))
  const other = add(table, process(0, { session: "b" }))
  expect([leaderOf(table, "a"), leaderOf(table, "b")]).toEqual([undefined, other])
})

test("a shell reads its commands from standard input unless it is given a script", () => {
  const interactive = ["sh", "/bin/ash -il", "bash --login"]
  const lines = [...interactive, "sh -ec", "bash -x script", "bash --version", "ssh"]
  expect(lines.filter((line) => isInteractiveShell(line.split(" ")))).toEqual(interactive)
})

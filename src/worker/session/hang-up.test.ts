import { beforeAll, describe, expect, test } from "vitest"
import { micros } from "../../core/base/time.ts"
import { FakePage } from "../fixtures/page.ts"
import type { TerminalOutput } from "../protocol/protocol.ts"

const setUp = "mkdir -p /tmp/w; cd /tmp/w; export A=1; B=2; alias say=echo"
const probe = "say $A $B $(pwd)"

const outputsOf = (page: FakePage, run: string): readonly TerminalOutput[] =>
  page.responses.flatMap((each) => (each.type === "output" ? each.outputs : [])).filter((each) => each.run === run)

const textOf = (page: FakePage, run: string): string =>
  outputsOf(page, run)
    .map((each) => (each.type === "terminal/out" ? each.text : ""))
    .join("")

function enter(page: FakePage, run: string, shell: string, line: string, host?: string): void {
  page.send({ type: "run", run, shell, line, follow: false, ...(host && { host }) })
}

async function play(page: FakePage, seconds: number): Promise<void> {
  page.send({ type: "pace", playing: true, speed: 10 })
  await page.advance(seconds * 100, 20)
  page.send({ type: "pace", playing: false, speed: 1 })
  await page.frame()
}

async function reload(before: FakePage, workers: 1 | 2 = 1): Promise<FakePage> {
  before.send({ type: "save", id: 1 })
  await before.advance()
  const page = new FakePage(workers)
  page.send({ type: "open", id: 0, from: { type: "saved", saved: before.last("saved")?.saved } })
  while (!page.last("opened")) await page.advance()
  expect(page.last("opened")?.differences ?? []).toEqual([])
  return page
}

const inputCount = async (page: FakePage): Promise<number> =>
  ((await page.record()).recording["inputs"] as readonly unknown[]).length

describe("a reload with a command in each of many shells", () => {
  const commands: readonly (readonly [line: string, interrupts: number, host?: string])[] = [
    ["vi answer.yaml", 1],
    ["sleep 1000", 1],
    ["read name", 1],
    ["watch kubectl get nodes", 1],
    ["kubectl get pods -w | grep web", 1],
    ["kubectl edit pod web", 1],
    ["kubectl port-forward web 8080:80", 1],
    ["git init; touch a; git add a; git commit", 1],
    ["while true; do sleep 1; done", 1],
    ["trap '' INT; sleep 1000", 2],
    ["(cd /; A=3; sleep 1000)", 1],
    ["f() { local B=3; sleep 1000; }; f > log", 1],
    ["ssh node-1", 2],
    ["kubectl exec -it web -- sh", 2],
    ["sleep 2000", 1, "node-1"],
    ["true", 0],
  ]
  let page: FakePage

  beforeAll(async () => {
    const before = await new FakePage(1).boot(1, { nodes: 1 })
    enter(before, "pod", "pod", "kubectl run web --image=nginx:1.27")
    await play(before, 20)
    for (const [line, , host] of commands) enter(before, line, line, `${setUp}; ${line}`, host)
    await play(before, 3)
    page = await reload(before)
  })

  test.for(commands)("ends `%s`, and keeps the shell", async ([line, interrupts, host]) => {
    const inputs = await inputCount(page)
    page.send({ type: "hangup", run: line })
    enter(page, `after ${line}`, line, probe, host)
    await play(page, 1)
    expect(outputsOf(page, line)).toMatchObject([{ type: "terminal/end", directory: "/tmp/w" }])
    expect(textOf(page, `after ${line}`)).toBe("1 2 /tmp/w\n")
    expect(await inputCount(page)).toBe(inputs + interrupts + 1)
  })

  test("answers for a command that was never saved", async () => {
    page.send({ type: "hangup", run: "unsaved" })
    await page.advance()
    expect(outputsOf(page, "unsaved")).toMatchObject([{ type: "terminal/end" }])
  })

  test("replays with the same history @medium", async () => {
    const { hash } = await page.record()
    expect((await (await reload(page)).record()).hash).toBe(hash)
  })
})

test("ends a command on a node that another worker simulates @slow", async () => {
  const before = await new FakePage(2).boot(1, { nodes: 1 })
  enter(before, "first", "shell", `${setUp}; sleep 1000`, "node-1")
  await play(before, 1)
  const page = await reload(before, 2)
  page.send({ type: "hangup", run: "first" })
  enter(page, "next", "shell", probe, "node-1")
  await play(page, 1)
  expect(textOf(page, "next")).toBe("1 2 /tmp/w\n")
})

test("starts no branch in the past, but lets the page interrupt the command later @slow", async () => {
  const before = await new FakePage(1).boot(1, { nodes: 1 })
  enter(before, "first", "shell", `${setUp}; sleep 1000`)
  await play(before, 2)
  before.send({ type: "seek", at: micros((await before.frame()).now - 1_000) })
  const page = await reload(before)
  page.send({ type: "hangup", run: "first" })
  expect(await inputCount(page)).toBe(1)
  page.send({ type: "interrupt", run: "first" })
  // Only a line that writes leaves the past.
  enter(page, "next", "shell", `touch /tmp/written; ${probe}`)
  await play(page, 1)
  expect(textOf(page, "next")).toBe("1 2 /tmp/w\n")
})

// In these recordings, `sleep` stands for a command that another engine has made slower.
import { assert, beforeAll, expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { readSaved } from "../../world/cluster/recording/read.ts"
import { FakePage } from "../fixtures/page.ts"
import type { SnapshotBytes } from "../protocol/snapshot.ts"
import type { Saved, Source } from "../protocol/time.ts"

const topology = { nodes: 1, repositories: [{ name: "shop", clone: true, files: { "a.txt": "a" } }] }
const commit = "sleep 1; git -C shop commit -q --allow-empty -m empty; git -C shop push"
let runs = 0

async function seek(page: FakePage, atSeconds: number, branch?: number): Promise<void> {
  const at = seconds(atSeconds)
  page.send({ type: "seek", at, beyond: true, ...(branch && { branch }) })
  for (let frame = await page.frame(); frame.now !== at;) frame = await page.frame()
}

/** Runs a line that pushes, and returns the server's latest commit at `untilSeconds`. */
async function idFrom(page: FakePage, line: string, untilSeconds: number): Promise<string> {
  page.send({ type: "run", run: `run-${++runs}`, line, follow: false })
  await seek(page, untilSeconds)
  page.send({ type: "evaluate", id: 1, expressions: ["gitLog('shop')[0].id"] })
  await page.advance()
  const result = page.last("evaluated")?.values[0]
  assert(result && "value" in result && typeof result.value === "string")
  return result.value
}

async function save(page: FakePage): Promise<Saved> {
  page.send({ type: "save", id: 1, snapshotKey: "a" })
  await page.advance()
  const saved = page.last("saved")?.saved
  assert(saved)
  return saved
}

async function open(from: Source, snapshot?: SnapshotBytes): Promise<FakePage> {
  const page = new FakePage(1)
  page.send({ type: "open", id: 0, from, snapshot })
  while (!(page.last("opened") ?? page.last("refused"))) await page.advance()
  expect(page.last("refused")).toBeUndefined()
  return page
}

const slower = (saved: Saved, duration: number): Source => ({
  type: "file",
  text: JSON.stringify({ ...saved, engine: "another" }).replaceAll(/sleep \d+/g, `sleep ${duration}`),
})

/** Two branches make the same commit a second apart, and quote it. */
let recorded: Saved
const ids: string[] = []

beforeAll(async () => {
  const page = await new FakePage(1).boot(1, topology)
  for (const start of [62, 61]) {
    await seek(page, start)
    const id = await idFrom(page, commit, 70)
    ids.push(await idFrom(page, `git -C shop push origin ${id.slice(0, 7)}:main`, 72))
  }
  recorded = await save(page)
  assert(ids[0] !== ids[1])
})

async function expectIds(page: FakePage): Promise<void> {
  for (const [i, id] of ids.entries()) {
    await seek(page, 69, i + 1)
    expect(await idFrom(page, "git -C shop push", 71)).toBe(id)
  }
}

const asInRelease3 = (saved: Saved): Saved => ({
  ...saved,
  branches: saved.branches.map(({ commits: _commits, ...branch }) => branch),
})

test.each([
  ["recorded times", (saved: Saved) => saved],
  ["quotes alone", asInRelease3],
])("%s keep each branch's ids through a rewind, a save and a third engine @medium", async (_, convert) => {
  const page = await open(slower(convert(recorded), 2))
  expect(page.last("opened")?.differences).toEqual([])
  await expectIds(page)
  await expectIds(await open(slower(await save(page), 5)))
})

test("redated work has the same history as a file, as a link and from a snapshot @long", async () => {
  const page = await open(slower(recorded, 4))
  await seek(page, 780)
  const saved = await save(page)
  while (!page.last("snapshot")) await page.advance()
  const restored = await open({ type: "saved", saved }, page.last("snapshot")?.snapshot)
  expect(restored.last("booted")?.restoredAt).toBe(seconds(780))
  await expectIds(restored)

  restored.send({ type: "share", view: {} })
  while (!restored.last("shared")) await restored.advance()
  const link = restored.last("shared")?.link ?? ""
  for (const from of [
    { type: "link", link },
    { type: "saved", saved: await save(restored) },
  ] as const) {
    const reopened = await open(from)
    expect(reopened.last("opened")?.same).toBe(true)
    expect(await idFrom(reopened, "git -C shop push", 73)).toBe(ids[1])
  }
})

test("a date that no repository can store is refused", () => {
  const branches = recorded.branches.map((branch) => ({ ...branch, commits: [{ key: "a", at: 1, seconds: -1 }] }))
  expect(readSaved({ ...recorded, branches })).toMatchObject({
    error: expect.stringContaining("branches[0].commits[0].seconds"),
  })
})

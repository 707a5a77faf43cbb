import { beforeAll, expect, it } from "vitest"
import { micros, seconds } from "../../core/base/time.ts"
import { readSaved } from "../../world/cluster/recording/read.ts"
import type { Moment } from "../protocol/lecture.ts"
import type { Saved } from "../protocol/time.ts"
import { FakePage } from "../fixtures/page.ts"
import { decodeLink } from "../history/link.ts"

const page = new FakePage(1)
const prediction = { question: "Where?", choices: ["Here", "There"], answer: 1, explanation: "" }
const moments: readonly Moment[] = [
  { name: "Before", branch: 1, at: seconds(60), notes: "Ask the room", prediction, view: { view: "pod" } },
  { name: "Listed", branch: 1, at: seconds(70), view: {} },
  { name: "Otherwise", branch: 2, at: seconds(66), view: {} },
]
let saved: Saved

async function run(line: string, duration: number): Promise<void> {
  page.send({ type: "run", run: line, line, shell: "one", follow: false })
  page.send({ type: "until", id: 0, when: "false", within: seconds(duration) })
  await page.advance()
}

async function rewind(second: number, branch: number): Promise<void> {
  page.send({ type: "seek", at: seconds(second), branch })
  await page.advance()
}

beforeAll(async () => {
  await page.boot()
  await run("cd /tmp; kubectl create namespace shop", 12)
  await run("echo after the last moment", 1)
  await rewind(65, 1)
  await run("touch other; echo otherwise", 2)
  await rewind(61, 1)
  await run("touch detour", 1)
  await rewind(60, 1)
  page.send({ type: "moments", moments }, { type: "save", id: 1 })
  await page.advance()
  saved = page.last("saved")?.saved as Saved
})

it("saves moments with the cluster, and returns them when it is opened @slow", async () => {
  const other = new FakePage(1)
  other.send({ type: "open", id: 0, from: { type: "file", text: JSON.stringify(saved) } })
  while (!other.last("opened")) await other.advance()
  expect(other.last("booted")?.moments).toEqual(moments)
  expect(other.last("opened")?.same).toBe(true)
})

it("puts into a link the history that its moments need, and the notes unless asked not to", async () => {
  const open = async (withoutNotes: boolean) => {
    const before = page.last("shared")
    page.send({ type: "share", view: {}, withoutNotes })
    while (page.last("shared") === before) await page.advance()
    const link = await decodeLink(page.last("shared")?.link ?? "")
    if (!link.ok) throw new Error(link.error)
    return link.value.saved
  }
  const linked = await open(false)
  expect(linked.moments).toEqual(moments)
  expect(linked.branches.map(({ id, inputs, end }) => [id, inputs.length, end])).toEqual([
    [1, 1, seconds(70)],
    [2, 1, seconds(66)],
  ])
  expect(JSON.stringify(await open(true))).not.toContain("Ask the room")
})

it("replays what a branch's terminal showed, and when something happened", async () => {
  page.send({ type: "replay", id: 2, branch: 2, until: seconds(66) })
  while (!page.last("replayed")) await page.advance()
  const { terminal = [], activity } = page.last("replayed") ?? {}
  expect(terminal).toMatchObject([
    { type: "line", at: seconds(60) + 1, line: "cd /tmp; kubectl create namespace shop", shell: "one" },
    { type: "text", text: "namespace/shop created\n" },
    { type: "end", directory: "/tmp" },
    { type: "line", at: seconds(65) + 1, line: "touch other; echo otherwise" },
    { type: "text", text: "otherwise\n" },
    { type: "end" },
  ])
  expect(terminal[0]).not.toHaveProperty("host")
  expect(terminal[1]?.at).toBeLessThan(seconds(61))
  expect([...new Set(activity?.map((at) => Math.floor(at / 1e6)))]).toEqual([60, 65])
})

it("refuses to delete a branch that has a moment", async () => {
  page.send({ type: "branch/delete", branch: 2 })
  await page.advance()
  expect(page.last("refused")?.why.say).toBe("branch/moments")
})

it.each([
  [{ branch: 9 }, "moments[0].branch: there is no branch 9"],
  [{ at: micros(9e9) }, "moments[0].at: is after the end of its branch"],
  [{ prediction: { ...prediction, answer: 2 } }, "moments[0].prediction.answer: there is no choice 2"],
  [{ name: "x".repeat(81) }, "moments[0].name: "],
  [{ view: [] }, "moments[0].view: "],
])("refuses a file with an invalid moment (%#)", (change, message) => {
  const read = readSaved({ ...saved, moments: [{ ...moments[0], ...change }] })
  expect(read.ok || read.error).toContain(message)
})

import { expect, it } from "vitest"
import { seconds, type Micros } from "../../core/base/time.ts"
import type { RequestsListed, RequestsQuery } from "../protocol/request-path.ts"
import { examText, scenarioOf } from "../fixtures/exam.ts"
import { FakePage } from "../fixtures/page.ts"

async function query(page: FakePage, more: Partial<RequestsQuery> = {}): Promise<RequestsListed | undefined> {
  page.send({ type: "requests", id: page.responses.length, choice: {}, ...more })
  await page.advance()
  return page.last("requests")
}

async function seek(page: FakePage, at: number): Promise<void> {
  page.send({ type: "seek", at: at as Micros, beyond: true })
  await page.advance()
}

it("finds the same path after a rewind and after reopening, and none before the request @slow", async () => {
  const page = await new FakePage(1).boot(1, { nodes: 1 })
  page.send({
    type: "run",
    run: "1",
    line: "nslookup kubernetes.default.svc.cluster.local 10.96.0.10",
    host: "node-1",
    follow: false,
  })
  await seek(page, seconds(65))
  const path = (await query(page))?.path
  expect(path).toMatchObject({ client: "node-1", outcome: "succeeded" })
  expect((await page.frame()).requests).toMatchObject({ latest: { id: path?.id } })

  page.send({ type: "save", id: 1 })
  await seek(page, seconds(59))
  expect((await query(page, { search: "recent" }))?.path).toBeUndefined()
  await seek(page, seconds(63))
  expect(await query(page)).toMatchObject({ path: undefined, canSearch: true })
  expect(await query(page, { search: "recent" })).toMatchObject({ path, canSearch: false })

  const reopened = new FakePage(1)
  reopened.send({ type: "open", id: 0, from: { type: "saved", saved: page.last("saved")?.saved as never } })
  while (!reopened.last("opened")) await reopened.advance()
  await query(reopened)
  expect((await query(reopened, { choice: { text: "kubernetes" }, search: "recent" }))?.path).toEqual(path)
})

it.each([
  ["an exam", examText, { student: "s1" }],
  ["a drill that hides its cluster", examText.replace("exam: {}", "knowledge: Commands"), {}],
])("shows no requests in %s @medium", async (_, text, more) => {
  const page = await new FakePage(1).boot()
  page.send({ type: "play", input: { type: "play/start", script: scenarioOf(text).script, ...more } })
  page.send({ type: "run", run: "1", line: "curl node-1", follow: false })
  await page.advance()
  expect((await page.frame()).requests).toEqual({ type: "hidden" })
  expect(await query(page, { search: "recent" })).toBeUndefined()
  expect(page.last("refused")).toBeDefined()
})

it("refuses the query in a cluster that runs in two workers @medium", async () => {
  const page = await new FakePage(2).boot(1, { nodes: 1 })
  expect(await query(page)).toBeUndefined()
  expect(page.last("refused")?.why.say).toBe("paths/off")
})

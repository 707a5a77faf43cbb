import { expect, test } from "vitest"
import { FakePage } from "../fixtures/page.ts"

/** A cluster that plays in real time, and whose objects the page has all received. */
async function idle(): Promise<FakePage> {
  const page = await new FakePage(1).boot()
  page.send({ type: "pace", playing: true, speed: 1 })
  await catchUp(page)
  return page
}

async function catchUp(page: FakePage): Promise<void> {
  for (let i = 0; i < 10; i++) await page.frame()
  expect(page.last("frame")?.isIdle).toBe(true)
  page.responses.length = 0
}

const announcements = ({ responses }: FakePage): number => responses.filter(({ type }) => type === "changed").length

test("heartbeats are not announced @slow", async () => {
  const page = await idle()
  await page.advance(12_000, 250)
  expect(announcements(page)).toBe(0)
  expect((await page.frame()).nodes).not.toEqual([])
})

test.each([
  ["output", "echo hello"],
  ["a changed object", "kubectl label namespace default a=b > /dev/null"],
  ["a stopped process", "ssh node-1 systemctl stop kubelet > /dev/null 2>&1"],
])("%s is announced once @medium", async (_, command) => {
  const page = await idle()
  page.send({ type: "run", run: "1", line: `sleep 3; ${command}; sleep 60`, follow: false })
  await page.advance(1_000, 250)
  await catchUp(page)
  await page.advance(1_500, 250)
  expect(announcements(page)).toBe(0)
  await page.advance(2_000, 250)
  expect(announcements(page)).toBe(1)
})

test("a cluster is not idle while logs are watched, or at another speed @slow", async () => {
  const page = await idle()
  expect((await page.frame("logs/default/web/nginx")).isIdle).toBeUndefined()
  page.send({ type: "pace", playing: true, speed: 5 })
  expect((await page.frame()).isIdle).toBeUndefined()
})

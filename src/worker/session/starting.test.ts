import { expect, test } from "vitest"
import { millis, seconds } from "../../core/base/time.ts"
import { FakePage } from "../fixtures/page.ts"

const topology = { profile: 3, zones: 1, nodes: 1 }

test("a setup runs at its own speed, and the run at the usual one, although the page asks for no frame @slow", async () => {
  const page = await new FakePage(1).boot(1, topology)
  const script = {
    openWhen: "since('begun') > duration('9s')",
    timeline: [{ name: "begun", at: "0s", do: { say: "Hi" } }],
  }
  page.send({ type: "play", input: { type: "play/start", script } })
  page.send({ type: "pace", playing: true, speed: 1, setupSpeed: 30 })
  await page.advance(2_000, 20)
  const { now, playing, scenarioRun } = await page.frame()
  expect([playing, scenarioRun?.status]).toEqual([true, "playing"])
  expect(now - scenarioRun!.openedAt!).toBeGreaterThan(millis(500))
  expect(now - scenarioRun!.openedAt!).toBeLessThan(seconds(2.5))
})

test("checking a link says why it cannot be read, and leaves the world alone @slow", async () => {
  const page = await new FakePage(1).boot(1, topology)
  page.send({ type: "share", view: {}, withoutNotes: false })
  while (!page.last("shared")) await page.advance()
  const { link } = page.last("shared") as { link: string }
  const reasons = []
  for (const [id, each] of [link, link.slice(0, 40)].entries()) {
    page.send({ type: "source/check", id, from: { type: "link", link: each } })
    while (page.last("source/check")?.id !== id) await page.advance()
    reasons.push(page.last("source/check")?.why?.say)
  }
  expect(reasons).toEqual([undefined, "problem"])
  expect(page.responses.filter(({ type }) => type === "booted")).toHaveLength(1)
})

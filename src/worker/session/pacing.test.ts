import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { headStart } from "../../world/cluster/epoch.ts"
import { FakePage } from "../fixtures/page.ts"

async function playing(): Promise<FakePage> {
  const page = await new FakePage(1).boot()
  page.send({ type: "pace", playing: true, speed: 1 })
  await page.advance()
  return page
}

test("a world that plays in real time asks to be woken four times a second, and loses no time", async () => {
  const page = await playing()
  await page.advance(2_000, 250)
  expect(new Set(page.sleeps)).toEqual(new Set([250]))
  expect((await page.frame()).now).toBe(headStart + seconds(2))
})

test("a request finds a sleeping world at the current time", async () => {
  const page = await playing()
  // Let the slice in progress finish.
  await new Promise((resolve) => setTimeout(resolve))
  page.wallMillis += 200
  page.send({ type: "pace", playing: false, speed: 1 })
  expect((await page.frame()).now).toBe(headStart + seconds(0.2))
})

test("a hidden tab's world sets no timer, and continues where it stopped @medium", async () => {
  const page = await playing()
  page.isHidden = true
  await page.advance()
  page.sleeps.length = 0
  await page.advance(60_000, 10_000)
  expect(await page.frame()).toMatchObject({ now: headStart, playing: true })
  expect(page.sleeps).toEqual([])
  page.isHidden = false
  await page.frame()
  await page.advance(1_000, 250)
  expect((await page.frame()).now).toBe(headStart + seconds(1))
})

test("a world boots in a hidden tab", async () => {
  const page = new FakePage(1)
  page.isHidden = true
  await page.boot()
  expect((await page.frame()).now).toBe(headStart)
})

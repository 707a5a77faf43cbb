// What the page does while nobody uses it. The tests count work per simulated second, so a slow machine does less.
import type { Page } from "@playwright/test"
import { expect, test } from "./support/fixtures.ts"
import { setTabHidden } from "./support/hidden-tab.ts"
import { returningVisitor } from "./support/chromium.ts"

test.use({ storageState: { cookies: [], origins: [] }, reducedMotion: "no-preference" })

interface Work {
  frames: number
  commits: number
  animationFrames: number
  /** The simulated seconds of the last frame. */
  now: number
}

declare const work: Work

/** Runs in the page before its own scripts. */
function countWork(): void {
  Object.assign(globalThis, {
    work: { frames: 0, commits: 0, animationFrames: 0, now: 0 },
    // React reports each commit to this hook, also in production.
    __REACT_DEVTOOLS_GLOBAL_HOOK__: { supportsFiber: true, inject: () => 1, onCommitFiberRoot: () => work.commits++ },
  })
  const request = requestAnimationFrame
  globalThis.requestAnimationFrame = (callback) => {
    work.animationFrames++
    return request(callback)
  }
  globalThis.Worker = class extends Worker {
    constructor(...parameters: ConstructorParameters<typeof Worker>) {
      super(...parameters)
      this.addEventListener("message", ({ data }: MessageEvent<{ type: string; now: number }>) => {
        if (data.type === "frame") Object.assign(work, { frames: work.frames + 1, now: data.now / 1e6 })
      })
    }
  }
}

/** The counts once the simulation has reached this time. */
async function workAt(page: Page, time: number): Promise<Work> {
  const counts = await page.waitForFunction((goal) => work.now >= goal && { ...work }, time, { polling: 100 })
  return (await counts.jsonValue()) as Work
}

test("a waiting lesson draws a few frames a second, and stops its clock in a hidden tab @long", async ({ page }) => {
  await page.addInitScript(countWork)
  await page.goto("/")
  await expect(page.getByTestId("suggested-action")).toBeVisible()
  const before = await workAt(page, (await workAt(page, 0)).now + 2)
  const after = await workAt(page, before.now + 4)
  const perSecond = (count: keyof Work): number => (after[count] - before[count]) / (after.now - before.now)
  expect(perSecond("frames")).toBeLessThan(8)
  expect(perSecond("commits")).toBeLessThan(12)
  expect(perSecond("animationFrames")).toBeLessThan(25)
  const endless = (): number =>
    document.getAnimations().filter(({ effect }) => effect?.getTiming().iterations === Infinity).length
  expect(await page.evaluate(endless)).toBe(0)

  // The worker's own tests cover the stopped clock.
  const lastReport = page
    .workers()[0]
    ?.evaluate(
      () =>
        new Promise((resolve) =>
          self.addEventListener("message", ({ data }) => data.type === "visibility" && resolve(data.hidden)),
        ),
    )
  await page.workers()[0]?.evaluate(() => undefined)
  await setTabHidden(page, true)
  expect(await lastReport).toBe(true)
  const hiddenAt = (await workAt(page, 0)).now
  await setTabHidden(page, false)
  await expect.poll(() => page.evaluate(() => work.now)).toBeGreaterThan(hiddenAt + 1)
})

test("the clock stops while the course home covers the cluster @slow", async ({ page, baseURL }) => {
  await page.context().setStorageState(returningVisitor(baseURL ?? ""))
  await page.addInitScript(countWork)
  await page.goto("/")
  await workAt(page, 61)
  await page.getByTestId("lessons").click()
  await expect(page.getByTestId("sandbox")).toBeVisible()
  const leftAt = (await workAt(page, 0)).now
  await page.waitForTimeout(6_000)
  expect((await workAt(page, 0)).now).toBeLessThan(leftAt + 3)
  await page.goBack()
  await workAt(page, leftAt + 3)
})

test("the clock stops behind a drill's start page @long", async ({ page }) => {
  await page.addInitScript(countWork)
  await page.goto("/?scenario=no-scheduler")
  await expect(page.getByTestId("play-scenario")).toBeVisible()
  await page.waitForTimeout(8_000)
  expect((await workAt(page, 0)).now).toBeLessThan(62)
})

test("an idle sandbox draws about one frame a second, with etcd's revision @slow", async ({ page, baseURL }) => {
  await page.context().setStorageState(returningVisitor(baseURL ?? ""))
  await page.setViewportSize({ width: 1920, height: 1080 })
  await page.addInitScript(countWork)
  await page.goto("/")
  const before = await workAt(page, 66)
  const revision = page.locator(".react-flow").getByText(/revision \d+/)
  const earlier = await revision.innerText()
  const after = await workAt(page, before.now + 6)
  expect((after.frames - before.frames) / (after.now - before.now)).toBeLessThan(2.5)
  await expect(revision).not.toHaveText(earlier)
})

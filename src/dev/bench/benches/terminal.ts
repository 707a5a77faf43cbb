import type { Page } from "playwright"
import type { Bench } from "../bench.ts"
import { median } from "../clusters.ts"
import { firstHeartbeat, withPage } from "./page.ts"

const typed = "kubectl get pods --all-namespaces -o wide "

/**
 * Types a text, and returns the milliseconds from each key press until its character is in the terminal's DOM. The
 * browser's paint is not included.
 */
async function keysOf(page: Page, text: string): Promise<readonly number[]> {
  await page.evaluate(() => {
    const millis: number[] = []
    let pressedAt: number | undefined
    document.addEventListener("keydown", ({ timeStamp }) => (pressedAt = timeStamp), { capture: true })
    const rows = document.querySelector(".xterm-rows")
    if (!rows) throw new Error("the terminal has no rows")
    new MutationObserver(() => {
      if (pressedAt !== undefined) millis.push(performance.now() - pressedAt)
      pressedAt = undefined
    }).observe(rows, { childList: true, characterData: true, subtree: true })
    Object.assign(window, { millis })
  })
  // The pace of a fast typist.
  await page.keyboard.type(text, { delay: 60 })
  return page.evaluate(() => (window as unknown as { readonly millis: readonly number[] }).millis)
}

const keyToScreen: Bench = {
  id: "terminal-key",
  title: "Terminal: from a key to the screen, median",
  unit: "ms",
  aim: { atMost: 16 },
  run: () =>
    withPage(async (page, _browser, url) => {
      await firstHeartbeat(page, url)
      await page.getByTestId("tab-terminal").click()
      await page.locator("[data-testid=terminal][data-ready=true]").waitFor({ timeout: 20_000 })
      await page.getByTestId("terminal-screen").click()
      await page.keyboard.type(typed)
      const millis = await keysOf(page, typed.repeat(3))
      if (millis.length < typed.length)
        throw new Error(`${millis.length} of ${typed.length * 3} keys were seen: the measurement is invalid`)
      return {
        value: median(millis),
        beside: {
          keys: millis.length,
          p95: millis.toSorted((a, b) => a - b)[Math.floor(millis.length * 0.95)] ?? Number.NaN,
        },
      }
    }),
}

export const terminal: readonly Bench[] = [keyToScreen]

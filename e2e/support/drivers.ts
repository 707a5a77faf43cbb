// Drives the system's browsers, because Playwright's own builds cannot be downloaded on every network.
import { spawn } from "node:child_process"
import { existsSync } from "node:fs"
import { delimiter, join } from "node:path"
import { expect, type Browser } from "@playwright/test"
import { freePort } from "./free-port.ts"
import { timeout } from "./timeout.ts"

/** What the smoke tests need from a browser. */
export interface Driver {
  open(url: string): Promise<unknown>
  evaluate(expression: string): Promise<unknown>
  click(selector: string): Promise<unknown>
  /** Types a line into a field and presses Enter. */
  enter(selector: string, line: string): Promise<unknown>
  /** Until the next `open`, the other methods act in the iframe that this expression returns. */
  enterFrame(expression: string): Promise<unknown>
  close(): Promise<unknown>
}

/** The path of the first of these programs that is installed. */
export function findProgram(...names: readonly string[]): string | undefined {
  const directories = (process.env["PATH"] ?? "").split(delimiter)
  return names.flatMap((name) => directories.map((directory) => join(directory, name))).find(existsSync)
}

/** Drives a browser that Playwright launched. */
export async function playwrightDriver(browser: Browser): Promise<Driver> {
  const page = await browser.newPage({ storageState: { cookies: [], origins: [] } })
  let frame = page.mainFrame()
  return {
    open: (url) => (frame = page.mainFrame()).goto(url),
    evaluate: (expression) => frame.evaluate(expression),
    click: (selector) => frame.locator(selector).click(),
    enter: (selector, line) => frame.locator(selector).pressSequentially(`${line}\n`),
    async enterFrame(expression) {
      const content = await (await frame.evaluateHandle<HTMLIFrameElement>(expression)).contentFrame()
      if (!content) throw new Error(`${expression} is not a frame`)
      frame = content
    },
    close: () => browser.close(),
  }
}

/** WebDriver's code for the Enter key. */
export const enterKey = "\uE007"

/** Starts WebKitGTK on a virtual display, over WebDriver. In this locale, it reports a language that `Intl` rejects. */
export async function startWebKit(): Promise<Driver> {
  const port = await freePort()
  const { pid } = spawn(
    "xvfb-run",
    ["-a", "-s", "-screen 0 1440x1000x24", "WebKitWebDriver", "--host=127.0.0.1", `--port=${port}`],
    {
      detached: true,
      stdio: "ignore",
      // Without a GPU, compositing takes most of the CPU.
      env: { ...process.env, LC_ALL: "C.UTF-8", WEBKIT_DISABLE_COMPOSITING_MODE: "1" },
    },
  )
  const close = async (): Promise<unknown> => pid !== undefined && process.kill(-pid)
  try {
    const server = `http://127.0.0.1:${port}`
    await expect(() => fetch(`${server}/status`)).toPass({ timeout: timeout(60) })
    const { sessionId } = (await post(`${server}/session`, { capabilities: {} })) as { sessionId: string }
    const session = `${server}/session/${sessionId}`
    const element = async (selector: string): Promise<string> => {
      const found = await post(`${session}/element`, { using: "css selector", value: selector })
      return `${session}/element/${Object.values(found as Record<string, string>).join()}`
    }
    const evaluate = (expression: string): Promise<unknown> =>
      post(`${session}/execute/sync`, { script: `return ${expression}`, args: [] })
    await post(`${session}/timeouts`, { implicit: timeout(40) })
    await post(`${session}/window/rect`, { width: 1440, height: 1000 })
    return {
      open: (url) => post(`${session}/url`, { url }),
      evaluate,
      enterFrame: async (expression) => post(`${session}/frame`, { id: await evaluate(expression) }),
      click: async (selector) => post(`${await element(selector)}/click`, {}),
      enter: async (selector, line) => post(`${await element(selector)}/value`, { text: line + enterKey }),
      close,
    }
  } catch (error) {
    await close()
    throw error
  }
}

async function post(url: string, body: object): Promise<unknown> {
  const response = await fetch(url, {
    method: "POST",
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(timeout(90)),
  })
  const { value } = (await response.json()) as { value: unknown }
  if (!response.ok) throw new Error(`WebDriver ${url}: ${JSON.stringify(value)}`)
  return value
}

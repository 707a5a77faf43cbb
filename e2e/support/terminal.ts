import { expect, type Locator, type Page } from "@playwright/test"
import type { EngineDriver } from "./engine-driver.ts"
import { expectFocusIn, press, typeText } from "./keyboard.ts"
import { showTool } from "./page.ts"

/** The terminal pane. With a driver, commands advance the paused cluster. Without one, the page must be playing. */
export class Terminal {
  readonly #page: Page
  readonly #cluster: EngineDriver | undefined
  readonly #pane: Locator
  readonly #screen: Locator

  constructor(page: Page, cluster?: EngineDriver) {
    this.#page = page
    this.#cluster = cluster
    this.#pane = page.getByTestId("terminal")
    this.#screen = page.getByTestId("terminal-screen")
  }

  /** Shows, enlarges and focuses the terminal. */
  async open(): Promise<this> {
    await showTool(this.#page, "terminal")
    await expect(this.#pane).toHaveAttribute("data-ready", "true")
    await this.#enlarge()
    await this.focus()
    return this
  }

  /** Drags the bottom panel up, if the layout has one, so that more output is visible. */
  async #enlarge(): Promise<void> {
    const page = this.#page
    const box = await page.getByTestId("tab-terminal").boundingBox()
    if (!box || box.y < 500 || (await page.locator("[data-layout=roomy]").count()) === 0) return
    await page.mouse.move(600, box.y - 1)
    await page.mouse.down()
    await page.mouse.move(600, 330, { steps: 2 })
    await page.mouse.up()
  }

  async focus(): Promise<void> {
    await expect(this.#pane).toHaveAttribute("data-ready", "true")
    await this.#screen.click()
    await expectFocusIn(this.#screen)
  }

  press(...keys: readonly string[]): Promise<void> {
    return press(this.#screen, ...keys)
  }

  /** Types the first characters key by key, and inserts the rest at once, which is faster. */
  async type(text: string): Promise<void> {
    await typeText(this.#screen, text.slice(0, 4))
    if (text.length > 4) await this.#page.keyboard.insertText(text.slice(4))
  }

  /** Types a line, or the rest of one, and presses Enter. */
  async submit(text: string): Promise<void> {
    await this.type(text)
    await this.press("Enter")
  }

  /** Submits a line at the prompt and lets it finish. */
  async run(text: string): Promise<void> {
    await this.expectPrompt()
    await this.submit(text)
    await this.finish()
  }

  /** Lets the running command finish. */
  async finish(): Promise<void> {
    await this.#cluster?.advanceUntil(this.#pane.and(this.#page.locator("[data-mode=ready]")), 2)
    await this.expectPrompt()
  }

  expectPrompt(): Promise<void> {
    return expect(this.#pane).toHaveAttribute("data-mode", "ready")
  }

  /** The visible lines. */
  async text(): Promise<string> {
    const rows = await this.#page.locator(".xterm-rows > div").allTextContents()
    return rows
      .map((row) => row.replaceAll("\u00a0", " ").trimEnd())
      .join("\n")
      .trimEnd()
  }

  /** Waits until the screen shows the text, without advancing simulated time. */
  expectText(text: string | RegExp): Promise<void> {
    return expect.poll(() => this.text(), { intervals: [20, 50, 100] }).toMatch(text)
  }

  /** Lets a running command continue until the screen shows the text. */
  async waitForOutput(pattern: RegExp): Promise<void> {
    await this.#cluster?.advanceUntil(async () => pattern.test(await this.text()))
    await this.expectText(pattern)
  }

  /** Presses Tab, and waits for the completed line. */
  async complete(completed: string | RegExp): Promise<void> {
    await this.press("Tab")
    await this.expectText(completed)
  }
}

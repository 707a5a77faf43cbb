// Short visits that any driver can make. Each fails if the page had an exception or used a fallback.
import { expect, test } from "@playwright/test"
import type { Driver } from "./drivers.ts"
import { timeout } from "./timeout.ts"
import type { WatchedSite } from "./watched-site.ts"

const testId = (id: string): string => `[data-testid=${id}]`
const find = (selector: string): string => `document.querySelector(${JSON.stringify(selector)})`

export class Journeys {
  readonly #driver: Driver
  readonly #site: WatchedSite

  constructor(driver: Driver, site: WatchedSite) {
    this.#driver = driver
    this.#site = site
  }

  essay(): Promise<void> {
    return this.#visit("the essay", `${this.#site.url}rollout/`, "none", async () => {
      const frame = `${find("orrery-cluster")}.shadowRoot.querySelector("iframe.on")`
      await this.#driver.evaluate(`${find("orrery-cluster")}.scrollIntoView()`)
      await this.#waitUntil(frame)
      await this.#driver.enterFrame(frame)
      await this.#click("input[type=radio]:not(:checked)")
      await this.#waitForText(testId("setting-line"), "RollingUpdate")
      await this.#waitUntil(find(`${testId("experiment")}[data-status=done] ${testId("run-chart")}`))
    })
  }

  embeds(): Promise<void> {
    return this.#visit("two embeds on another origin", this.#site.hostPageUrl, "shared", async () => {
      await this.#driver.evaluate(`void Promise.all(
        [...document.querySelectorAll("orrery-cluster")].map((embed, i) => embed.run("kubectl create namespace n" + i))
      ).then((results) => (document.title = results.map(({ stdout }) => stdout.trim()).join()))`)
      await this.#waitUntil(`document.title === "namespace/n0 created,namespace/n1 created"`)
    })
  }

  lesson(): Promise<void> {
    return this.#visit("a lesson", `${this.#site.url}?lesson=start`, "own", async () => {
      await this.#click(testId("suggested-action"))
      await this.#waitForText(testId("lesson-text"), "The shop is still up")
    })
  }

  incident(): Promise<void> {
    return this.#visit("an incident", `${this.#site.url}?scenario=incident-b2-48213`, "own", async () => {
      await this.#waitUntil(`${find("[data-alert]")} && ${find(".uplot canvas")}`)
      await this.#run("curl -sS http://localhost:1", "connect")
    })
  }

  sandbox(): Promise<void> {
    return this.#visit("an empty sandbox", `${this.#site.url}?sandbox`, "own", async () => {
      await this.#waitForText(".diagram-canvas", "workloads appear here.")
      const texts = `[...document.querySelectorAll(".diagram-canvas .truncate")]`
      await this.#waitUntil(
        `document.fonts.status === "loaded" && ${texts}.every((text) => text.scrollWidth <= text.clientWidth)`,
      )
    })
  }

  exam(): Promise<void> {
    return this.#visit("an exam", `${this.#site.url}?scenario=ckad-b7`, "own", async () => {
      await this.#click("form button[type=submit]")
      await this.#waitUntil(find("[role=timer]"))
      await this.#run("kubectl create namespace mine", "created")
    })
  }

  /** A second engine means that an embed gave up waiting for the shared one, or that the first was replaced. */
  #visit(name: string, url: string, engine: "shared" | "own" | "none", act: () => Promise<void>): Promise<void> {
    return test.step(name, async () => {
      const { engines, problems } = this.#site
      // Leaving the previous page cancels its downloads, which it may report.
      await this.#driver.open("about:blank")
      engines.length = problems.length = 0
      await this.#driver.open(url)
      await act()
      expect(engines, "the engines that were started").toEqual(engine === "none" ? [] : [engine])
      expect(problems).toEqual([])
    })
  }

  /** Firefox and WebKit render in software here, which is slow on a busy machine. */
  async #waitUntil(condition: string): Promise<void> {
    const isOver = async (): Promise<unknown> =>
      this.#site.problems.length > 0 || this.#driver.evaluate(`Boolean(${condition})`)
    try {
      await expect.poll(isOver, { intervals: [250], timeout: timeout(90) }).toBe(true)
    } catch (cause) {
      // These browsers leave no screenshot.
      const text = JSON.stringify(await this.#driver.evaluate("document.body.innerText"))
      throw new Error(`${condition} did not become true. The page says ${text}`, { cause })
    }
    expect(this.#site.problems).toEqual([])
  }

  #waitForText(selector: string, text: string): Promise<void> {
    return this.#waitUntil(`${find(selector)}?.textContent.includes(${JSON.stringify(text)})`)
  }

  async #click(selector: string): Promise<void> {
    await this.#waitUntil(find(`${selector}:enabled`))
    await this.#driver.click(selector)
  }

  async #run(line: string, output: string): Promise<void> {
    await this.#click(testId("tab-terminal"))
    await this.#waitUntil(find(`${testId("terminal")}[data-ready=true]`))
    await this.#driver.enter(".xterm textarea", line)
    await this.#waitForText(".xterm-rows", output)
  }
}

import { expect, type Page } from "@playwright/test"

/** What the page has given a screen reader to speak. */
export class Announcements {
  readonly all: string[] = []
  #checked = 0

  /** Call it before the page loads. */
  static async record(page: Page): Promise<Announcements> {
    const announcements = new Announcements()
    await page.exposeFunction("announced", (text: string) => announcements.all.push(text))
    await page.addInitScript(() => {
      const announced = Reflect.get(globalThis, "announced") as (text: string | null) => void
      new MutationObserver((records) => {
        for (const { target, addedNodes } of records)
          if (target instanceof Element && target.matches("[data-testid=announcer]"))
            for (const message of addedNodes) announced(message.textContent)
      }).observe(document, { subtree: true, childList: true })
    })
    return announcements
  }

  /** Waits for these texts, in any order, among the announcements since the last call. */
  async expect(...patterns: readonly RegExp[]): Promise<void> {
    for (const pattern of patterns) await expect.poll(() => this.all.slice(this.#checked).join("\n")).toMatch(pattern)
    this.#checked = this.all.length
  }
}

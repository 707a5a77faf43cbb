// Key presses that wait for the focus they depend on. Tests use these instead of `page.keyboard` and `locator.press`.
import { expect, type Locator, type Page } from "@playwright/test"

/**
 * Waits for focus changes that are already scheduled. Menus and dialogs move the focus in a zero-delay timer or in
 * the next animation frame, and the browser lets a key press overtake both.
 */
export const flushFocusChanges = (page: Page): Promise<void> =>
  page.evaluate(() => new Promise((resolve) => setTimeout(() => requestAnimationFrame(() => setTimeout(resolve)))))

/** Waits until the focus is on or inside `target`. */
export async function expectFocusIn(target: Locator): Promise<void> {
  await expect.poll(() => target.evaluate((element) => element.matches(":focus-within")), pollFor(target)).toBe(true)
}

const pollFor = (target: Locator) => ({ message: `the focus is in ${target.toString()}`, intervals: [20, 50, 100] })

/** Presses keys in `target`, waiting before each one until the page has put the focus there. */
export async function press(target: Locator, ...keys: readonly string[]): Promise<void> {
  for (const key of keys) {
    await expectFocusIn(target)
    await target.page().keyboard.press(key)
  }
}

/** Types key by key, once the page has put the focus in `target`. */
export async function typeText(target: Locator, text: string): Promise<void> {
  await expectFocusIn(target)
  await target.page().keyboard.type(text)
}

/** Moves the focus to `target`, as if by Tab, and presses keys there. */
export async function focusAndPress(target: Locator, ...keys: readonly string[]): Promise<void> {
  await expect(target).toBeEnabled()
  await flushFocusChanges(target.page())
  await target.focus()
  await press(target, ...keys)
}

/** Presses global shortcuts, once no menu, dialog or text field would take the keys. */
export async function pressShortcut(page: Page, ...keys: readonly string[]): Promise<void> {
  const takesKeys = page.locator("[role=menu], [role=dialog], textarea:focus, [role=textbox]:focus")
  for (const key of keys) {
    await expect(takesKeys).toHaveCount(0)
    await flushFocusChanges(page)
    // With the focus on nothing, a letter would go to the terminal.
    if (/^[a-z]$/.test(key))
      await page.evaluate(() => {
        if (document.activeElement === document.body) document.querySelector<HTMLElement>("header a[href]")?.focus()
      })
    await page.keyboard.press(key)
  }
}

/** Closes the open menu or dialog with Escape, and waits until it has returned the focus. */
export async function dismiss(page: Page): Promise<void> {
  const popup = page.locator("[role=menu], [role=dialog]")
  await expect(popup.last()).toBeVisible()
  // Its Escape handler is registered one render after it has taken the focus.
  await flushFocusChanges(page)
  await press(popup.and(page.locator(":focus-within")), "Escape")
  await expect(popup).toHaveCount(0)
  await flushFocusChanges(page)
}

/** Presses Tab until `target` has the focus, and fails after `pressesMax` presses. */
export async function tabTo(target: Locator, pressesMax: number): Promise<void> {
  const page = target.page()
  // Tab would skip an element that has not appeared yet, or is still disabled.
  await expect(target.last()).toBeVisible()
  await expect(target.last()).toBeEnabled()
  await flushFocusChanges(page)
  for (let presses = 0; presses < pressesMax; presses++) {
    await page.keyboard.press("Tab")
    if ((await target.and(page.locator(":focus")).count()) > 0) return
  }
  throw new Error(`${pressesMax} presses of Tab do not reach ${target.toString()}`)
}

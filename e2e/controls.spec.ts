// How much the course home and the sandbox show at first, and that the rest can still be found.
import type { Page } from "@playwright/test"
import { diagramViews } from "../src/teaching/lessons/contract.ts"
import { openCourseHome, skipStep } from "./support/course.ts"
import { EngineDriver } from "./support/engine-driver.ts"
import { expect, test } from "./support/fixtures.ts"
import { dismiss, focusAndPress } from "./support/keyboard.ts"
import {
  applyFirstExample,
  clickControl,
  diagramItem,
  download,
  expectAccessible,
  searchPalette,
} from "./support/page.ts"
import { selectors } from "./tour/controls.ts"

test.use({ viewport: { width: 1366, height: 700 } })

/** Counts the whole page outside the diagram, also below the fold. The screen reader's bar is above the page. */
async function expectControlsAtMost(page: Page, limit: number): Promise<void> {
  const names = await page.locator(selectors.control).evaluateAll((controls, diagram) => {
    const isVisible = (control: Element): boolean =>
      control.checkVisibility() && control.getBoundingClientRect().bottom > 0
    return controls
      .filter((control) => isVisible(control) && !control.closest(diagram))
      .map((control) => control.ariaLabel ?? control.textContent)
  }, selectors.diagram)
  expect(names.length, names.join(" | ")).toBeLessThanOrEqual(limit)
}

test("the course home has at most 60 controls, on a first visit and on the longest path @medium", async ({ page }) => {
  await page.goto("/?page=course")
  for (const id of ["course-continue", "course-search"]) await expect(page.getByTestId(id)).toBeInViewport({ ratio: 1 })
  await expectControlsAtMost(page, 60)

  await page.goto("/?page=course&topic=cka")
  await page.getByTestId("lesson-desired-state").click()
  await skipStep(page)
  await openCourseHome(page)
  await expect(page.getByTestId("course-continue")).toContainText("Continue")
  await expect(page.getByTestId("path-outline")).toContainText("CKA")
  await expectControlsAtMost(page, 60)
})

test("each page that the home leads to takes the focus, survives a reload, and Back returns @medium", async ({
  page,
}) => {
  await page.goto("/?page=course")
  const contents = { lessons: "Choose a goal", practice: "New CKAD exam", instructors: "Class sheet" }
  for (const [name, text] of Object.entries(contents)) {
    await focusAndPress(page.getByTestId(`open-${name}`), "Enter")
    await expect(page).toHaveURL(`/?page=${name}`)
    await expect(page.getByTestId("shelf")).toBeFocused()
    await page.reload()
    await expect(page.getByText(text)).toBeInViewport()
    await expectAccessible(page)
    await page.goBack()
  }
})

test("the sandbox opens with at most 25 controls outside the diagram, with the header's five links @medium", async ({
  page,
}) => {
  await page.goto("/?sandbox")
  for (const id of ["editor", "hint-apply", "terminal-options"]) await expect(page.getByTestId(id)).toBeVisible()
  await expect(page.getByTestId("terminal")).toHaveAttribute("data-ready", "true")
  await expectControlsAtMost(page, 25)
})

test("a view or tool appears with its content and stays, and the palette always has it @medium", async ({ page }) => {
  const cluster = await EngineDriver.open(page)
  const later = page.getByTestId(/^(view-application|view-history|tab-events|tab-traffic|toggle-browser)$/)
  await expect(later).toHaveCount(0)
  await searchPalette(page, "view:")
  await expect(page.getByTestId(/^palette-open-view-/)).toHaveCount(diagramViews.length)
  await dismiss(page)

  await applyFirstExample(cluster)
  await expect(later).toHaveCount(5)
  await expect(page.getByTestId("view-metrics")).toBeHidden()
  await cluster.run("kubectl delete deployment,service nginx", 60)
  await expect(later).toHaveCount(5)
})

test("menus are short, and the main menu names History, What if? and the backup @medium", async ({ page }) => {
  await EngineDriver.open(page)
  await diagramItem(page, "node-1").waitFor()
  for (const menu of ["main-menu", "diagram-options", "file-menu", "examples", "menu-node-1"]) {
    await clickControl(page, menu)
    await expect(page.getByRole("menu")).toBeVisible()
    expect(await page.locator("[role^=menuitem]").count(), menu).toBeLessThanOrEqual(8)
    await dismiss(page)
  }
  const choose = async (name: string): Promise<void> => {
    await clickControl(page, "main-menu")
    await focusAndPress(page.getByRole("menuitem", { name }), "Enter")
  }
  await choose("History")
  await expect(page.getByRole("tab", { name: "History", selected: true })).toBeVisible()
  await choose("What if?")
  await expect(page.getByRole("dialog", { name: "What if?" })).toBeVisible()
  await dismiss(page)
  await choose("backup")
  await download(page.getByRole("menuitem", { name: "Download a backup" }))
})

test("on a phone, nested menus stay in the window @medium", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 })
  await EngineDriver.open(page)
  for (const submenu of ["clusters", "knowledge-menu"]) {
    await clickControl(page, submenu)
    for (const menu of await page.getByRole("menu").all()) await expect(menu).toBeInViewport({ ratio: 0.99 })
    await dismiss(page)
  }
})

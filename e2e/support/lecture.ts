import type { Locator, Page } from "@playwright/test"
import { clickControl } from "./page.ts"

export async function chooseFromLectureMenu(page: Page, item: string): Promise<void> {
  await clickControl(page, "instructor-menu")
  await page.getByTestId(item).click()
}

/** Names the current time. `fill` sets more fields of the dialog. */
export async function addMoment(page: Page, name: string, fill?: (dialog: Locator) => Promise<void>): Promise<void> {
  await chooseFromLectureMenu(page, "add-moment")
  const dialog = page.getByTestId("moments")
  await dialog.getByLabel("Name", { exact: true }).fill(name)
  await fill?.(dialog)
  await dialog.getByRole("button", { name: "Done" }).click()
  await dialog.waitFor({ state: "hidden" })
}

import { join } from "node:path"
import { expect, test } from "@playwright/test"

const folder = join(import.meta.dirname, "inputs/authoring")

// A lesson controls the clock itself, so this test plays on the wall clock.
test("a Killercoda lab opens from its URL, says why a check fails, and is completed after a reload @slow", async ({
  page,
}) => {
  test.slow()
  await page
    .context()
    .route("/killercoda/**", (route) => route.fulfill({ path: join(folder, new URL(route.request().url()).pathname) }))
  await page.goto("/?lesson=/killercoda/index.json")
  await page.getByRole("button", { name: "Start", exact: true }).click()
  await page.getByTestId("check").click()
  await expect(page.getByTestId("why-not")).toContainText("= 3 ]")
  await page.reload()
  await page.getByText("Solution", { exact: true }).click()
  await page.getByRole("button", { name: "Run", exact: true }).click()
  await expect(page.locator(".xterm-rows:visible")).toContainText("root@controlplane:~# k scale")
  await expect(page.getByText(/3 wanted, 3 ready|3\/3 ready/).first()).toBeVisible()
  await page.getByTestId("check").click()
  await page.getByTestId("continue").click()
  await expect(page.getByTestId("earned")).toContainText("Lesson completed")
})

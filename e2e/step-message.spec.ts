import { expect, test } from "@playwright/test"
import { clickControl, savePicture, showTool } from "./support/page.ts"
import { timeout } from "./support/timeout.ts"

test("a mistake just before a change to a phone's layout gets its message, with the buttons in view @slow", async ({
  page,
}) => {
  await page.goto("./?lesson=services")
  await expect(page.getByTestId("standing")).toBeVisible()
  await showTool(page, "terminal")
  await page.locator("[data-testid=terminal][data-ready=true]").click()
  await page.keyboard.type("kubectl create service clusterip api --tcp=80:80\n")
  await page.setViewportSize({ width: 390, height: 800 })
  await expect(page.getByTestId("feedback-restart")).toBeVisible({ timeout: timeout(60) })
  await savePicture(page, "step-message-phone")
  for (const button of await page.getByTestId("why-not").getByRole("button").all())
    await expect(button).toBeInViewport({ ratio: 0.95 })
})

test("a restart resets the step's manifest, which can be undone @slow", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 800 })
  await page.goto("./?lesson=services")
  await expect(page.getByTestId("standing")).toBeVisible()
  const field = page.getByTestId("manifest").getByTestId("editor-field")
  await field.fill("kind: Mine")
  await clickControl(page, "restart-step")
  await expect(field).toHaveValue(/kind: Service/)
  await page.getByTestId("undo-reset").click()
  await expect(field).toHaveValue("kind: Mine")
})

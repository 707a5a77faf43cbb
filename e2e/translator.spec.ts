import { expect, test } from "@playwright/test"
import { imitateTranslator } from "./support/translator.ts"

test("translated text is updated, inserted and removed, and its neighbour keeps the focus @slow", async ({ page }) => {
  await imitateTranslator(page)
  await page.goto("/e2e/pages/translator.html")
  for (const paragraphs of [
    ["ónly 0", "hás 0 Póds", "nót réády", "Pód", "Pód", "pláín", "rún sleep 0", "0+"],
    ["ónly 1", "hás 1 Póds", "réády", "néw Pód", "Pód lóst", "bóld", "rún sleep 1", "1+"],
    ["ónly 2", "hás 2 Póds", "nót réády", "Pód", "Pód", "pláín", "rún sleep 2", "2+"],
  ]) {
    await expect(page.getByRole("paragraph")).toHaveText(paragraphs)
    await page.getByRole("button").click()
    await expect(page.getByRole("button")).toBeFocused()
  }
})

import { execFileSync } from "node:child_process"
import { copyFileSync, readFileSync, writeFileSync } from "node:fs"
import { pathToFileURL } from "node:url"
import { expect, test } from "@playwright/test"
import { expectAccessible, expectNoHorizontalOverflow } from "./support/page.ts"

const title = "Größe </script></title><!-- <b>&amp; $&"

test.use({ viewport: { width: 375, height: 700 } })

test("a figure in one file works from a disk, and keeps its values in the URL @slow", async ({ page }, info) => {
  const [source, out] = [info.outputPath("period.yaml"), info.outputPath("figure.html")]
  const text = readFileSync("public/rollout/period.yaml", "utf8")
  writeFileSync(
    source,
    text.replace(/title: .*/, () => `title: "${title}"`).replace("min: 1, max: 15", "min: 2, max: 10, step: 4"),
  )
  copyFileSync("public/rollout/period-app.yaml", info.outputPath("period-app.yaml"))
  execFileSync(process.execPath, ["src/cli/orrery.js", "experiment", "preview", source, "--out", out])

  const url = pathToFileURL(out).href
  const unexpected: string[] = []
  page.on("request", (request) => request.url().startsWith(url) || unexpected.push(request.url()))
  page.on("console", (message) => unexpected.push(message.text()))
  page.on("pageerror", ({ message }) => unexpected.push(message))
  await page.goto(url)
  await expect(page).toHaveTitle(title)
  await expect(page.getByRole("heading")).toHaveText(title)

  const slider = page.getByRole("slider", { name: "periodSeconds" })
  await slider.fill("2")
  await expect(page.getByTestId("result-point")).toHaveCount(3)
  await expect(page).toHaveURL(`${url}#period=2`)
  await page.reload()
  await expect(page.getByTestId("setting-line")).toContainText("periodSeconds: 2")
  await page.goto(`${url}#period=99`)
  await expect(slider).toHaveValue("10")
  await expect(page).toHaveURL(url)

  await page.emulateMedia({ colorScheme: "dark" })
  await expect(page.locator("html")).toHaveCSS("color-scheme", "dark")
  await page.getByText("Licences", { exact: true }).click()
  await expect(page.getByRole("contentinfo")).toContainText(/Apache License.*react-dom/s)
  expect(unexpected).toEqual([])
  await expectNoHorizontalOverflow(page)
  await expectAccessible(page)
})

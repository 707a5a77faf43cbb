import { readFileSync } from "node:fs"
import type { Page } from "@playwright/test"
import { expect, test } from "./support/fixtures.ts"
import { expectAccessible, expectNoHorizontalOverflow, showTool } from "./support/page.ts"

test.use({ permissions: ["clipboard-read", "clipboard-write"] })

const input = (name: string) => readFileSync(`e2e/inputs/pasted/${name}`, "utf8")
const verdict = (page: Page) => page.getByTestId("test-verdict")
const slowly = { timeout: 60_000 }

async function paste(page: Page, editor: string, text: string): Promise<void> {
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text)
  await page.getByTestId(editor).click({ position: { x: 150, y: 100 } })
  await page.keyboard.press("ControlOrMeta+a")
  await page.keyboard.press("ControlOrMeta+v")
}

test("a pasted manifest shows its fault, is corrected on that line and copied back, and is sent nowhere @slow", async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 800 })
  const sent: string[] = []
  page.on("request", (request) => sent.push(`${request.url()} ${request.postData()}`))
  await page.goto("/?page=test")
  await paste(page, "test-editor", input("ingress-port.yaml"))
  await expect(verdict(page)).toHaveText("1 fault in the text", slowly)
  await expect(page.getByTestId("path-sentence")).toHaveText("Service notes has no port 80, only: 8080.")
  await expectNoHorizontalOverflow(page)
  await expectAccessible(page)

  await page.getByTestId("path").getByRole("button", { name: "Line 42" }).click()
  await page.keyboard.press("Shift+End")
  await page.keyboard.insertText("port: {number: 8080}")
  await expect(page.getByTestId("path-sentence")).toContainText("has no ingressClassName", slowly)
  await page.getByRole("button", { name: "Copy", exact: true }).click()
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(
    input("ingress-port.yaml").replace("number: 80", "number: 8080"),
  )

  await page.getByRole("button", { name: "ImagePullBackOff" }).click()
  await page.getByRole("button", { name: "Withdraw" }).click()
  await expect(page.locator("[data-gate=image][data-state=stopped]")).toBeVisible(slowly)
  expect(sent.filter((request) => request.includes("someteam"))).toEqual([])
})

test("the sandbox's Apply fails as an empty cluster does, and offers the test @slow", async ({ page, cluster }) => {
  if (!(await page.getByTestId("editor").isVisible())) await showTool(page, "editor")
  await paste(page, "editor", input("get-yaml.yaml"))
  await page.getByTestId("apply").click()
  await cluster.run("true", 2)
  await page.getByTestId("test-offer").getByRole("button").click()
  await expect(page.getByTestId("test-observations")).toContainText("OOMKilled", slowly)
  await expect(page.getByRole("link", { name: "Read the answer" }).first()).toHaveAttribute("href", /oomkilled/)
  await expect(page.getByRole("button", { name: "OOMKilled" })).toHaveAttribute("aria-pressed", "true")
})

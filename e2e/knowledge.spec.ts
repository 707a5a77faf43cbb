import { expect, test } from "./support/fixtures.ts"
import { clickControl, savePicture, showTool } from "./support/page.ts"

test("the page can show only what commands have shown, and reveals more on request @slow", async ({
  page,
  cluster,
  terminal,
}) => {
  await terminal.run("kubectl run web --image=nginx:1.28")
  await cluster.advance(20)
  const diagram = page.getByTestId("diagram-view")
  await expect(diagram).toContainText("web")

  await clickControl(page, "knowledge-Commands")
  await expect(diagram).not.toContainText(/web|kubelet/)

  await terminal.focus()
  await terminal.run("kubectl get pods -o wide")
  await expect(diagram).toContainText("web")
  await cluster.advance(31)
  await showTool(page, "outline")
  await page.getByTestId("outline").getByRole("button", { name: /web/ }).first().click()
  await expect(page.getByTestId("details").getByTestId("seen")).toHaveAttribute("data-stale", "true")

  await page.getByTestId("close-drawer").click()
  await page.getByTestId("reveal-more").click()
  await expect(page.getByTestId("knowledge")).toHaveAttribute("data-level", "API")
  await page.getByTestId("reveal-more").click()
  await expect(page.getByTestId("knowledge")).toBeHidden()
})

test('"Why?" leads with the cause in plain words @long', async ({ page, cluster, terminal }) => {
  await terminal.run("kubectl run web --image=nginx:nope")
  await cluster.advance(10)
  await showTool(page, "outline")
  await page.getByTestId("outline").getByRole("button", { name: /web/ }).first().click()
  await page.getByTestId("ask-why").first().click()
  await expect(page.getByTestId("path-sentence")).toHaveText(
    "The registry has no image nginx:nope. Check its name and tag.",
  )
  await savePicture(page, "why-cause")
})

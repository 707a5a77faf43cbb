import { loadExample, monaco, openEditor, pasteText } from "./support/editor.ts"
import { expect, test } from "./support/fixtures.ts"
import { press } from "./support/keyboard.ts"
import { clickControl, diagramItem, savePicture } from "./support/page.ts"

test.use({ viewport: { width: 1366, height: 700 } })

const manifest = `apiVersion: v1
kind: Endpoints
metadata: {name: deprecated}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: lost, namespace: nope}
`
const reason = 'namespaces "nope" not found'

test("a refusal is readable above the inspector until another text is loaded @slow", async ({ page, cluster }) => {
  const [problems, result] = [page.getByTestId("problems"), page.getByTestId("result")]
  const inspector = page.locator("[data-pane=drawer]")
  const inspectorHeight = async () => (await inspector.boundingBox())?.height
  await openEditor(page)
  await pasteText(page, manifest)
  await diagramItem(page, "node-1").click()
  await expect.poll(inspectorHeight).toBeGreaterThan(350)
  await page.getByTestId("apply").click()
  await cluster.advanceUntil(result)
  await expect(page.getByTestId("coach")).toContainText("There is no Namespace")
  await expect(problems.getByText(reason)).toBeInViewport({ ratio: 1 })
  await expect(result.getByText("1 warning")).toBeInViewport()
  await expect(result).not.toContainText(reason)
  await expect.poll(async () => (await monaco(page).boundingBox())?.height).toBeGreaterThan(150)
  await savePicture(page, "refused-apply")

  await inspector.click({ position: { x: 200, y: 10 } })
  await expect.poll(inspectorHeight).toBeGreaterThan(350)
  await monaco(page).click()
  await press(monaco(page), "Control+End", "#")
  await expect(problems).toHaveText(/^Changed since the last Apply/)
  await expect(result.getByText(reason)).toBeInViewport({ ratio: 1 })

  await loadExample(page, "web")
  await expect(result).toBeHidden()
  await expect(page.getByTestId("coach")).toBeHidden()
})

test("a refusal causes no other error while part of the cluster is hidden @slow", async ({ page, cluster }) => {
  await clickControl(page, "knowledge-API")
  await openEditor(page)
  await pasteText(page, manifest.slice(manifest.indexOf("---")))
  await page.getByTestId("apply").click()
  await cluster.advanceUntil(page.getByTestId("problems").getByText(reason))
  expect(await page.getByText("Action failed").count()).toBe(0)
})

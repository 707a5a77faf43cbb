import { expect, test } from "@playwright/test"
import { openEditor, pasteText } from "./support/editor.ts"
import { EngineDriver } from "./support/engine-driver.ts"
import { savePicture } from "./support/page.ts"

test.use({ viewport: { width: 390, height: 664 } })

const partlyValid = `apiVersion: v1
kind: ConfigMap
metadata: {name: valid}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: wbe}}
    spec:
      containers: [{name: Web_1, image: nginx}]
`

test("the errors of an Apply leave room for the manifest @slow", async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 480 })
  const cluster = await EngineDriver.open(page)
  await openEditor(page)
  await pasteText(page, partlyValid)
  await page.getByTestId("apply").click()
  const result = page.getByTestId("result")
  await cluster.advanceUntil(result)
  await expect(result.getByText("configmap/valid created")).toBeVisible()
  await expect(result.getByText("is invalid")).toBeHidden()
  await savePicture(page, "small-editor-errors")
  await result.getByRole("button", { name: "Show output" }).click()
  await expect(result.getByText("is invalid")).toBeInViewport()
  expect((await page.getByTestId("plain-editor").boundingBox())?.height).toBeGreaterThan(50)
})

test("a partly refused Apply still shows its warnings @slow", async ({ page }) => {
  const cluster = await EngineDriver.open(page)
  await openEditor(page)
  await pasteText(page, partlyValid.replace("ConfigMap", "Endpoints"))
  await page.getByTestId("apply").click()
  const result = page.getByTestId("result")
  await cluster.advanceUntil(result)
  await expect(result.getByText("Warning: v1 Endpoints is deprecated")).toBeVisible()
  await expect(result.getByText("is invalid")).toBeHidden()
  await savePicture(page, "small-editor-warning")
})

test("the offer to undo an Apply does not cover the editor @slow", async ({ page }) => {
  const cluster = await EngineDriver.open(page)
  await openEditor(page)
  await pasteText(page, partlyValid)
  const toast = page.getByTestId("undo-toast")
  await page.getByTestId("apply").click()
  await cluster.advanceUntil(toast)
  await expect(toast).toBeInViewport()
  const editorBottom = await page.getByTestId("editor").evaluate((editor) => editor.getBoundingClientRect().bottom)
  await expect.poll(async () => (await toast.boundingBox())?.y).toBeGreaterThanOrEqual(editorBottom)
})

const lesson = `---
id: refused
title: A refused manifest
minutes: 1
cluster: {nodes: 1}
start: []
goals:
- id: web
  expect: exists('Deployment', 'web')
  unless: [{when: "true", say: The Deployment does not exist.}]
---
:::check{goal="web"}
Correct the manifest, and apply it.

\`\`\`yaml example
${partlyValid}\`\`\`
:::
`

test("a task's message is about the manifest as it is now, and leaves the task in view @slow", async ({ page }) => {
  await page
    .context()
    .route("/refused/**", (route) =>
      route.fulfill(route.request().url().endsWith("lesson.md") ? { body: lesson } : { status: 404 }),
    )
  await page.goto("/?lesson=/refused/lesson.md")
  const [message, field] = [page.getByTestId("message"), page.getByTestId("editor-field")]
  await page.getByTestId("check").click()
  await expect(message).toBeInViewport()
  await field.fill(partlyValid.replace("Web_1", "web"))
  await page.getByTestId("apply").click()
  await expect(message).toContainText("Line 11: Every label in spec.selector")
  await expect(page.getByText("Correct the manifest")).toBeInViewport()
  await expect(page.locator(".error-tint")).toBeInViewport()
  await savePicture(page, "small-editor-feedback")
  await field.fill(partlyValid.replace("Web_1", "web").replace("wbe", "web"))
  await expect(message).toContainText("You have not applied")
})

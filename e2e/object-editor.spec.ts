import { join } from "node:path"
import { expect, test, type Locator, type Page } from "@playwright/test"
import { press, typeText } from "./support/keyboard.ts"
import { copyAll, focusText, makeChange, paste } from "./support/object-editor.ts"
import { clickControl, savePicture, showTool } from "./support/page.ts"
import { viewports } from "./support/sample.ts"
import { Terminal } from "./support/terminal.ts"

const folder = join(import.meta.dirname, "inputs")

async function openTask(page: Page): Promise<Locator> {
  await page
    .context()
    .route("/edit-lesson/**", (route) => route.fulfill({ path: join(folder, new URL(route.request().url()).pathname) }))
  await page.goto("/?lesson=/edit-lesson/lesson.md")
  const editor = page.getByTestId("object-editor")
  await expect(editor.locator(".field-tint").first()).toBeInViewport()
  return editor
}

async function apply(editor: Locator, output: RegExp): Promise<void> {
  await editor.getByTestId("apply").click()
  await expect(editor.getByTestId("result")).toContainText(output)
}

for (const size of ["desktop", "phone"] as const)
  test(`a pasted hint is applied, and again after a reload and a restart of the step: ${size} @slow`, async ({
    page,
  }) => {
    await page.setViewportSize(viewports[size])
    const editor = await openTask(page)
    await focusText(editor)
    await press(editor, "Control+End", "ArrowLeft")
    await paste(editor, "readinessProbe:\n  httpGet: {path: /, port: 80}")
    await expect(page.getByTestId("go-on")).toBeVisible()
    await apply(editor, /web patched\s*$/)
    await savePicture(page, `object-editor-${size}`)
    await page.reload()
    await expect(editor.getByTestId("reset-manifest")).toBeVisible()
    await expect(page.getByTestId("standing")).toBeVisible()
    await clickControl(page, "restart-step")
    await expect(editor.getByTestId("undo-reset")).toBeVisible()
    expect(await copyAll(editor)).not.toContain("readinessProbe")
    await editor.getByTestId("undo-reset").click()
    await apply(editor, /web patched\s*$/)
  })

for (const size of ["desktop", "phone"] as const)
  test(`a field that Enter has put too deep is named and moved: ${size} @slow`, async ({ page }) => {
    await page.setViewportSize(viewports[size])
    const editor = await openTask(page)
    await focusText(editor)
    await press(editor, "Control+End", "ArrowLeft")
    await typeText(editor, "\nresources:\nrequests:\ncpu: 100m\nlimits:\ncpu: 1")
    await expect(page.getByTestId("message")).toHaveText(/^Line \d+: limits belongs beside requests/)
    await page.getByTestId("quick-fix").click()
    await expect(page.getByTestId("message")).toBeHidden()
    await apply(editor, /web patched\s*$/)
  })

test("a refused edit stays until Reset, and a finished task has no editor @slow", async ({ page }) => {
  const editor = await openTask(page)
  await makeChange(editor, ["spec", "selector", "matchLabels"], "app: other")
  await editor.getByTestId("apply").click()
  await page.getByRole("button", { name: "Details" }).click()
  await expect(page.getByTestId("message-details")).toContainText("field is immutable")
  expect(await copyAll(editor)).toContain("app: other")
  await editor.getByTestId("reset-manifest").click()
  await makeChange(editor, ["spec"], "replicas: 5")
  await editor.getByTestId("apply").click()
  await expect(page.getByTestId("continue")).toBeVisible()
  await expect(editor).toBeHidden()
})

test("kubectl edit opens beside the task with ordinary keys, and offers an edit that was rewound @slow", async ({
  page,
}) => {
  const inline = await openTask(page)
  const editor = page.getByTestId("editor")
  const edit = async (): Promise<void> => {
    await showTool(page, "terminal")
    const terminal = new Terminal(page)
    await terminal.expectPrompt()
    await terminal.focus()
    await terminal.submit("kubectl edit deploy web")
    await expect(editor.locator(".field-tint").first()).toBeInViewport()
  }
  await edit()
  await expect(page.getByTestId("toggle-vim")).toHaveText("Use Vim keys")
  await expect(page.locator("[data-region=task]").getByTestId("editor")).toHaveCount(0)
  await savePicture(page, "kubectl-edit")
  await paste(editor, (await copyAll(editor)).replace("image: nginx:1.27", "image: nginx:1.28"))
  await page.getByTestId("task-save").click()
  await expect(inline).toContainText("nginx:1.28")
  await clickControl(page, "restart-step")
  await expect(inline).toContainText("nginx:1.27")
  await edit()
  await page.getByTestId("restore-edit").click()
  await page.getByTestId("task-save").click()
  await expect(inline).toContainText("nginx:1.28")

  await edit()
  await paste(editor, (await copyAll(editor)).replace("image: nginx:1.28", "image: nginx:unsaved"))
  await clickControl(page, "restart-step")
  await expect(page.getByTestId("task-save")).toBeHidden()
  expect(await copyAll(editor)).toContain("nginx:unsaved")
})

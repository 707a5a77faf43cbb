import { expectDraft, loadExample, monaco, openEditor, pasteText, savedDraft } from "./support/editor.ts"
import { EngineDriver } from "./support/engine-driver.ts"
import { expect, shareCluster, test } from "./support/fixtures.ts"
import { dismiss, press, typeText } from "./support/keyboard.ts"
import { clickControl, expectAccessible, holdRequests, showTool } from "./support/page.ts"
import { colorSchemes, sample } from "./support/sample.ts"

test("a text area works before Monaco has loaded, and Monaco keeps its text and cursor @slow", async ({ page }) => {
  const releaseMonaco = await holdRequests(page, "**/monaco-editor-*.js")
  await EngineDriver.open(page)
  const field = page.getByTestId("editor-field")
  await expect(field).toHaveValue(/kind: Deployment/)
  await field.clear()
  await typeText(field, "kind: Pod\nmetadata:\nname: web")
  await expect(field).toHaveValue("kind: Pod\nmetadata:\n  name: web")
  await press(field, process.platform === "darwin" ? "Meta+ArrowLeft" : "Home")
  releaseMonaco()
  await expect(monaco(page).locator(".view-line").first()).toBeVisible()
  await typeText(monaco(page), "  ")
  await expectDraft(page, "kind: Pod\nmetadata:\n    name: web")
})

test.describe("Monaco @slow", () => {
  const cluster = shareCluster()
  test.beforeEach(() => openEditor(cluster().page))

  test("completes and documents fields from the Kubernetes schema", async () => {
    const { page } = cluster()
    await pasteText(page, "apiVersion: apps/v1\nkind: Deployment\nspec:\n  ")
    await press(monaco(page), "Control+Space")
    await expect(page.locator(".suggest-widget")).toContainText("progressDeadlineSeconds")
    await press(monaco(page), "Escape")
    await typeText(monaco(page), "replicas: 3")
    await page.locator(".view-line span", { hasText: "replicas" }).last().hover()
    await expect(page.locator(".monaco-hover", { hasText: "Number of desired pods" })).toBeVisible()
  })

  test("Enter after a value starts a new line, whatever is suggested", async () => {
    const { page } = cluster()
    await pasteText(page, "apiVersion: apps/v1\nkind: Deployment\nspec:\n  strategy:\n    type: Re")
    await press(monaco(page), "Control+Space")
    await expect(page.locator(".suggest-widget")).toContainText("Recreate")
    await press(monaco(page), "Enter")
    await expectDraft(page, "apiVersion: apps/v1\nkind: Deployment\nspec:\n  strategy:\n    type: Re\n    ")
  })

  test("completes a scenario that has an empty key", async () => {
    const { page } = cluster()
    await pasteText(page, "apiVersion: orrery.dev/v1alpha1\nkind: Scenario\nspec:\n  title: a\n: \n")
    await press(monaco(page), "Control+Space")
    await expect(page.locator(".suggest-widget")).toContainText("metadata")
    expect((await page.consoleMessages()).filter((message) => message.type() === "error").map(String)).toEqual([])
  })

  test("indents with Tab, and lets Tab move the focus after Escape, as its hint says", async () => {
    const { page } = cluster()
    await pasteText(page, "kind: Mine")
    await press(monaco(page), "ControlOrMeta+a", "Delete", "Tab")
    await expectDraft(page, "  ")
    await expect(page.getByTestId("editor").getByTestId("way-out")).toContainText("to exit")
    await press(monaco(page), "Escape", "Tab")
    await expect(monaco(page).locator(":focus")).toHaveCount(0)
    await expectDraft(page, "  ")
  })

  test("rejects a paste that is too large, and keeps its text", async () => {
    const { page } = cluster()
    await pasteText(page, "kind: Mine\n")
    await pasteText(page, `a: ${"x".repeat(10_000_000)}`)
    await expect(page.getByTestId("too-much")).toHaveText(
      /The input is 10\.0 MB, and the limit is 1 MB\. Your text is unchanged\./,
    )
    await expectDraft(page, "kind: Mine\n")
    await page.getByRole("button", { name: "OK", exact: true }).click()
    await pasteText(page, "a: 1\n---\n".repeat(300))
    await expect(page.getByTestId("too-much")).toContainText("The input has 301 documents")
    await expectDraft(page, "kind: Mine\n")
  })
})

test("the editor accepts a custom kind once its definition exists @slow", async ({ page, cluster }) => {
  await openEditor(page)
  await pasteText(page, "{apiVersion: example.com/v1, kind: Widget, metadata: {name: a}}")
  const problem = page.getByTestId("problems").getByText(/no matches for kind/)
  await expect(problem).toBeVisible()
  await cluster.apply(`
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Widget, plural: widgets}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
`)
  await expect(problem).toBeHidden()
})

test("the draft survives closing the editor and a reload, and can be restored after loading an example @long", async ({
  page,
  cluster,
}) => {
  await openEditor(page)
  await pasteText(page, "kind: Mine")
  await page.getByTestId("close-editor").click()
  await openEditor(page)
  await expectDraft(page, "kind: Mine")
  await cluster.reload()
  await openEditor(page)
  await expectDraft(page, "kind: Mine")
  await loadExample(page, "web")
  await expect.poll(() => savedDraft(page)).toContain("kind: Deployment")
  await page.getByRole("button", { name: "Restore previous text" }).click()
  await expectDraft(page, "kind: Mine")
})

for (const colorScheme of sample(colorSchemes))
  test(`the editor, object list and terminal are accessible: ${colorScheme} @slow`, async ({ page }) => {
    await page.emulateMedia({ colorScheme })
    await EngineDriver.open(page)
    await openEditor(page)
    await loadExample(page, "web")
    await expectAccessible(page)
    await showTool(page, "objects")
    await page.getByTestId("tab-terminal").click()
    await expect(page.locator("[data-testid=terminal][data-ready=true]")).toBeVisible()
    await expectAccessible(page)
    await page.getByTestId("namespaces").click()
    await expect(page.getByRole("menu")).toBeVisible()
    // Skip axe's "region" rule, because a menu is rendered outside the page's landmarks.
    await expectAccessible(page, "region")
    await dismiss(page)
    await clickControl(page, "fresh-cluster")
    await expect(page.getByRole("dialog")).toBeVisible()
    await expectAccessible(page)
  })

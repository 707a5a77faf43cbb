import type { Page } from "@playwright/test"
import { loadExample, monaco, openEditor, pasteText } from "./support/editor.ts"
import { EngineDriver } from "./support/engine-driver.ts"
import { expect, test } from "./support/fixtures.ts"
import { press, typeText } from "./support/keyboard.ts"
import { viewports } from "./support/sample.ts"
import { showTool } from "./support/page.ts"

/** The rows of the object list whose keys start with `prefix`. */
const rows = (page: Page, prefix: string) => page.locator(`[data-testid^="row-${prefix}"]`)

/** Clicks Apply and lets kubectl finish. */
async function apply(cluster: EngineDriver): Promise<void> {
  const button = cluster.page.getByTestId("apply")
  await button.click()
  await expect(button).not.toHaveText("Apply")
  await cluster.advanceUntil(button.filter({ hasText: /^Apply$/ }))
}

test("apply a Deployment and a Service, delete a Pod, then diagnose and fix a mistyped image @slow", async ({
  page,
  cluster,
}) => {
  await openEditor(page)
  await loadExample(page, "web")
  await expect(page.getByTestId("judgement")).toContainText("2 objects, no errors")
  await apply(cluster)
  await expect(page.getByTestId("result")).toContainText("deployment.apps/nginx created")
  await expect(page.getByTestId("result")).toContainText("service/nginx created")

  await showTool(page, "objects")
  const readyDeployment = rows(page, "deployments/default/nginx").filter({ hasText: "3/3 ready" })
  await cluster.advanceUntil(readyDeployment, 10)
  await expect(rows(page, "pods/default/nginx-").filter({ hasText: "Running" })).toHaveCount(3)
  await rows(page, "services/default/nginx").click()
  await expect(page.getByTestId("endpoints").getByRole("listitem")).toHaveText([/ready$/, /ready$/, /ready$/])

  await showTool(page, "objects")
  const rowId = (await rows(page, "pods/default/nginx-").first().getAttribute("data-testid")) ?? ""
  const podName = rowId.split("/")[2]
  await page.getByTestId(rowId).click()
  await expect(page.getByTestId("told")).toContainText("Started")
  await page.getByTestId("command-delete").click()
  await expect(page.getByTestId("command-line")).toHaveText(`$ kubectl delete pod/${podName}`)
  await page.getByTestId("sure").click()
  await cluster.advanceUntil(page.getByTestId("command-toast").filter({ hasText: `pod "${podName}" deleted` }), 5)
  await cluster.advanceUntil(page.getByTestId("gone"), 5)
  await showTool(page, "objects")
  await cluster.advanceUntil(readyDeployment, 10)
  await expect(page.getByTestId(rowId)).toHaveCount(0)

  await openEditor(page)
  await loadExample(page, "bad-image")
  await apply(cluster)
  await showTool(page, "objects")
  const failingPod = rows(page, "pods/default/typo-").first()
  await cluster.advanceUntil(failingPod.filter({ hasText: /ErrImagePull|ImagePullBackOff/ }), 5)
  await failingPod.click()
  await expect(page.getByTestId("containers")).toContainText("ngnix")
  await page.getByTestId("view-describe").click()
  await expect(page.getByTestId("describe")).toContainText("ngnix:1.27")
  await page.getByTestId("close-drawer").click()
  await openEditor(page)
  await loadExample(page, "web")
  await loadExample(page, "bad-image")
  await fixImageName(page)
  await apply(cluster)
  await showTool(page, "objects")
  await cluster.advanceUntil(rows(page, "deployments/default/typo").filter({ hasText: "1/1 ready" }), 10)
})

/** Retypes the image name key by key. */
async function fixImageName(page: Page): Promise<void> {
  await page.locator(".view-line", { hasText: "image: ngnix:1.27" }).click()
  await press(monaco(page), "End", ...Array<string>("ngnix:1.27".length).fill("Backspace"))
  await typeText(monaco(page), "nginx:1.27")
  await press(monaco(page), "Escape")
}

const pod = (spec: string, name = "a"): string =>
  `apiVersion: v1\nkind: Pod\nmetadata:\n  name: ${name}\nspec:\n${spec}\n`
const aliasBomb = [
  "a: &a [x,x,x,x,x,x,x,x,x]",
  ..."bcdefghi".split("").map((letter, i) => `${letter}: &${letter} [${`*${"abcdefghi"[i]},`.repeat(9)}]`),
].join("\n")

test("errors are reported at their line before and after applying, and the text is kept @slow", async ({
  page,
  cluster,
}) => {
  await openEditor(page)
  const problem = page.getByTestId("problems").getByRole("listitem")
  for (const [text, line, message] of [
    ["apiVersion: v1\nkind: Pod\n - b: c\n", 3, /did not find|not allowed/],
    [aliasBomb, 1, /values|aliases/],
    [pod("  containers: []").replace("Pod", "Pods"), 2, 'no matches for kind "Pods" in version "v1"'],
    [
      pod("  containers:\n  - name: a\n    image: nginx\n    ports:\n    - containerPort: many"),
      10,
      /cannot unmarshal string/,
    ],
    [pod("  containers:\n  - name: a\n    imag: nginx"), 8, 'unknown field "spec.containers[0].imag"'],
    [pod("  containers:\n  - name: a\n    image: nginx", "x".repeat(254)), 4, "must be no more than 253"],
  ] as const) {
    await pasteText(page, text)
    await expect(problem.filter({ hasText: message }).first()).toContainText(`line ${line}`)
    await expect(page.locator(".squiggly-error").first()).toBeVisible()
  }
  await apply(cluster)
  await expect(page.getByTestId("result")).toHaveAttribute("data-exit", "1")
  await page.getByRole("button", { name: "Show output" }).click()
  await expect(page.getByTestId("result")).toContainText("must be no more than 253")
  await expect(problem.filter({ hasText: "must be no more than 253" })).toHaveCount(1)
  await problem.first().click()
  await press(monaco(page), "ArrowRight", "y")
  await expect(page.locator(".view-line", { hasText: "xy" })).toBeVisible()
})

test("on a phone, the plain text area marks errors and applies a manifest @slow", async ({ page }) => {
  await page.setViewportSize(viewports.phone)
  const cluster = await EngineDriver.open(page)
  await openEditor(page)
  await pasteText(page, pod("  containers:\n  - name: a\n    imag: nginx"))
  await expect(page.getByTestId("problems")).toContainText('unknown field "spec.containers[0].imag"')
  await expect(page.getByTestId("plain-editor").locator("[data-severity=error]").first()).toBeVisible()
  await pasteText(page, pod("  containers:\n  - name: a\n    image: nginx"))
  await expect(page.getByTestId("judgement")).toContainText("1 object, no errors")
  await press(page.getByTestId("editor-field"), "Control+Enter")
  await cluster.advanceUntil(page.getByTestId("result"))
  await expect(page.getByTestId("result")).toContainText("pod/a created")
})

test("a changed ConfigMap reaches the container that mounts it, without a restart @long", async ({ page, cluster }) => {
  await openEditor(page)
  await loadExample(page, "config-map-volume")
  await apply(cluster)
  await showTool(page, "objects")
  await cluster.advanceUntil(rows(page, "pods/default/paper").filter({ hasText: "Running" }), 10)
  await rows(page, "pods/default/paper").click()
  await page.getByTestId("view-logs").click()
  await cluster.advanceUntil(page.getByTestId("logs").filter({ hasText: "The first edition." }), 5)
  await openEditor(page)
  await page.locator(".view-line", { hasText: "The first edition." }).click()
  await press(monaco(page), "End")
  await typeText(monaco(page), " The second edition.")
  await apply(cluster)
  await expect(page.getByTestId("result")).toContainText("configmap/page configured")
  await page.getByTestId("tab-details").click()
  await page.getByTestId("view-logs").click()
  await cluster.advanceUntil(page.getByTestId("logs").filter({ hasText: "The second edition." }), 30)
  await page.getByTestId("view-summary").click()
  await expect(page.getByTestId("summary")).toContainText("Restarts0")
})

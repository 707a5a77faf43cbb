import { readFileSync } from "node:fs"
import { expect, test } from "@playwright/test"
import { skipSlowMotion } from "./support/engine-driver.ts"
import { frameOf, manifest, openDocumentation, podsIn } from "./support/host-page.ts"
import { typeText } from "./support/keyboard.ts"
import { timeout } from "./support/timeout.ts"

test.beforeEach(({ page }) => skipSlowMotion(page))

const countReady =
  'for (const cluster of document.querySelectorAll("orrery-cluster")) cluster.addEventListener("ready", ({ detail }) => { cluster.dataset.ready = "seed " + detail.seed; cluster.dataset.count = Number(cluster.dataset.count ?? 0) + 1 })'

test("an embed far outside the viewport is unloaded, and returns with its cluster, terminal and editor @long", async ({
  page,
  baseURL,
}) => {
  const server = await openDocumentation(
    page,
    baseURL ?? "",
    `<script src="${baseURL}/embed.js"></script><orrery-cluster id="far" seed="7" load="visible" manifest="web.yaml" panes="terminal editor"></orrery-cluster>${"<p>Text</p>".repeat(100)}<p id="end">End</p><script src="page.js"></script>`,
    countReady,
  )
  const before = await frameOf(page, "far")
  const pods = await podsIn(before)
  await before.locator(".xterm-screen").click()
  await typeText(before.locator(".xterm"), "name=note; kubectl create configmap $name\n")
  await expect(before.locator(".xterm-screen")).toContainText("configmap/note created")
  // An embed stays loaded while a command runs, and out of sight its clock stops, so the command would never end.
  await expect(before.getByTestId("terminal")).toHaveAttribute("data-mode", "ready")

  await page.locator("#end").scrollIntoViewIfNeeded()
  await expect(page.locator("#far iframe")).toHaveCount(0)
  await page.locator("#far").scrollIntoViewIfNeeded()
  await page.locator("#far iframe.on").waitFor()

  const after = await frameOf(page, "far")
  expect(await podsIn(after)).toEqual(pods)
  await expect(after.locator(".xterm-screen")).toContainText("configmap/note created")
  await after.locator(".xterm-screen").click()
  await typeText(after.locator(".xterm"), "kubectl delete configmap $name\n")
  await expect(after.locator(".xterm-screen")).toContainText('configmap "note" deleted')
  await after.getByTestId("tab-editor").click()
  await expect(after.getByText("kind: Deployment").first()).toBeAttached()
  await expect(page.locator("#far")).toHaveAttribute("data-count", "1")
  server.close()
})

test("a looping embed shows only the diagram, starts over at the end, and can be paused @long", async ({
  page,
  baseURL,
}) => {
  // One round takes 20 seconds on the wall clock.
  test.slow()
  await page.emulateMedia({ reducedMotion: "no-preference" })
  const link = readFileSync(new URL("compat/ab32519/link-delete-pod.txt", import.meta.url), "utf8").trim()
  const server = await openDocumentation(
    page,
    baseURL ?? "",
    `<script src="${baseURL}/embed.js"></script><orrery-cluster loop link="${link}"></orrery-cluster>`,
  )
  const frame = page.locator("iframe.on").contentFrame()
  const position = async () => Number(await frame.getByRole("progressbar").getAttribute("value"))
  const pods = frame.locator('[data-card^="pods/default/"]')
  await expect.poll(position).toBeLessThan(50)
  await expect.poll(position, { intervals: [250], timeout: timeout(90) }).toBeGreaterThan(90)
  await expect(pods).toHaveCount(3)
  await expect.poll(position, { intervals: [250] }).toBeLessThan(50)
  await expect(frame.getByRole("tab")).toHaveCount(0)
  await frame.getByRole("button", { name: "Pause" }).click()
  await expect(frame.getByRole("button", { name: "Play" })).toBeVisible()
  server.close()
})

test("Run buttons read highlighted code without its line numbers @slow", async ({ page, baseURL }) => {
  const lines = manifest.split("\n").map((line, index) => `<span><span class="ln">${index}</span>${line}<br></span>`)
  const server = await openDocumentation(
    page,
    baseURL ?? "",
    `<script src="${baseURL}/embed.js"></script><orrery-cluster id="run" seed="7" run="article"></orrery-cluster><pre>${manifest}</pre><article><pre>replicas: 3</pre><pre><code>${lines.join("")}</code></pre></article><script src="page.js"></script>`,
    countReady,
  )
  await page.getByRole("button", { name: "Run" }).click()
  expect(await podsIn(await frameOf(page, "run"))).toHaveLength(3)
  server.close()
})

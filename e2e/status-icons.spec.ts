import { readFile } from "node:fs/promises"
import { expect, test } from "@playwright/test"
import { dismiss, focusAndPress, press, pressShortcut } from "./support/keyboard.ts"
import { clickControl, expectAccessible, openMockEngine, savePicture, waitForStableRendering } from "./support/page.ts"
import { sample } from "./support/sample.ts"

for (const [name, media] of sample(
  Object.entries({
    light: { colorScheme: "light" },
    dark: { colorScheme: "dark" },
    contrast: { colorScheme: "dark", forcedColors: "active" },
  } as const),
))
  test(`every status icon is visible, and the menus and dialogs are accessible: ${name} @long`, async ({ page }) => {
    await page.emulateMedia({ ...media, reducedMotion: "no-preference" })
    await openMockEngine(page)
    await waitForStableRendering(page)
    await savePicture(page, `status-icons-${name}`)
    for (const status of ["ready", "unknown", "notReady", "starting", "failed", "terminating"])
      await expect(
        page.getByRole("region", { name: "Cluster diagram" }).locator(`[data-status=${status}]`).first(),
      ).toBeVisible()
    await expect(page.getByTestId("machine-node-2")).toHaveText("machine off")
    await expect(page.getByTestId("machine-node-3")).toHaveText("machine frozen")
    await expect(page.getByTestId("machine-node-4")).toHaveText("partitioned")
    await expectAccessible(page)
    for (const [key, dialog] of [
      ["?", "help-dialog"],
      ["Control+k", "palette"],
    ] as const) {
      await pressShortcut(page, key)
      await expect(page.getByTestId(dialog)).toBeVisible()
      await expectAccessible(page)
      await dismiss(page)
    }
    for (const opener of ["card-node-1", "diagram-options", "display", "main-menu", "fresh-cluster", "namespaces"]) {
      if (opener === "namespaces") await clickControl(page, "menu-objects")
      if (opener.startsWith("card")) await page.getByTestId(opener).click({ button: "right" })
      else await clickControl(page, opener)
      await expect(page.locator("[role=menu], [role=dialog]").first()).toBeVisible()
      // A menu is rendered outside the landmarks.
      await expectAccessible(page, "region")
      await dismiss(page)
    }
  })

const statuses = ["ready", "starting", "notReady", "failed", "unknown", "terminating", "completed"] as const

test("each Pod status has its own shape @slow", async ({ page }) => {
  await openMockEngine(page)
  const shapes = await Promise.all(
    statuses.map((status) => page.locator(`[data-look=${status}] [data-status=${status}]`).first().innerHTML()),
  )
  expect(new Set(shapes).size).toBe(statuses.length)
})

test("pointing at a Service fades other wires, and hidden namespaces can be shown @long", async ({ page }) => {
  await openMockEngine(page)
  const pod = page.getByTestId("card-pods/default/web-5d7f8c9b4f-x2k4q")
  await expect(pod).toHaveAccessibleName("Pod web-5d7f8c9b4f-x2k4q in default: Running 1/1. On node-1.")

  await page.getByTestId("card-services/default/web").hover()
  await expect(page.locator('[data-from="services/default/shop"]').first()).toHaveAttribute("opacity", "0.55")
  const proxy = page.getByTestId("card-pods/kube-system/kube-proxy-a2x9d")
  await expect(proxy).toBeHidden()

  await clickControl(page, "display-namespaces")
  await page.getByRole("menuitemcheckbox", { name: /kube-system/ }).click()
  await dismiss(page)
  await expect(proxy).toBeVisible()
})

test("arrow keys move from a node to its Pods, on to the next node's, and back @long", async ({ page }) => {
  await openMockEngine(page)
  await pressShortcut(page, "d")
  await focusAndPress(page.getByTestId("card-node-1"), "ArrowDown")
  const focusedPod = page.locator("[data-card^='pods/default/']:focus")
  await press(focusedPod, "ArrowRight", "m")
  await expect(page.getByRole("menu")).toContainText("kubectl delete pod/")
  await dismiss(page)
  await press(focusedPod, "ArrowUp")
  await expect(page.locator("[data-card^='node-']:focus")).toHaveCount(1)
})

test("a menu offers only the actions that apply @long", async ({ page }) => {
  await openMockEngine(page)
  const offered = async (name: string): Promise<string[]> => {
    await page.getByTestId(`menu-${name}`).click()
    await expect(page.getByRole("menuitem").first()).toBeVisible()
    const items = await page
      .getByRole("menuitem")
      .evaluateAll((all) => all.map((item) => (item as HTMLElement).dataset["testid"]?.replace("action-", "") ?? ""))
    await dismiss(page)
    return items
  }
  const nodeActions = ["manage-node"]
  expect(await offered("node-2")).toEqual(["host/restart", "link/partition", ...nodeActions])
  expect(await offered("node-3")).toEqual([
    "host/resume",
    "host/crash",
    "host/restart",
    "link/partition",
    ...nodeActions,
  ])
  expect(await offered("node-4")).toContain("link/heal")
  expect(await offered("control-plane/kube-scheduler")).toEqual(["process/start"])
})

test("a failed simulation shows its error, and offers its recording @slow", async ({ page }) => {
  await openMockEngine(page)
  await page.evaluate(() => postMessage("fail"))
  await expect(page.getByTestId("failure")).toContainText("the queue went backwards")
  await expect(page.getByTestId("failure")).toContainText("21034")
  const download = page.waitForEvent("download")
  await page.getByRole("button", { name: "Download recording" }).click()
  const file = await download
  expect(file.suggestedFilename()).toBe("orrery-1-21034.json")
  expect(JSON.parse(await readFile(await file.path(), "utf8"))).toEqual({ recording: { version: 1, seed: 1 }, now: 0 })
})

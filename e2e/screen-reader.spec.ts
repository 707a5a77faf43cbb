import type { Page } from "@playwright/test"
import { Announcements } from "./support/announcements.ts"
import { EngineDriver } from "./support/engine-driver.ts"
import { expect, test } from "./support/fixtures.ts"
import { expectAccessible, savePicture, showTool } from "./support/page.ts"

async function turnOnMode(page: Page): Promise<void> {
  const firstStop = page.locator("#root").locator("a[href], button, input, [tabindex='0']").first()
  await expect(firstStop).toHaveAccessibleName("Screen reader mode")
  await firstStop.focus()
  await expect(firstStop).toBeInViewport()
  await page.keyboard.press("Space")
  await expect(page.getByRole("radio", { name: "Users only" })).toBeVisible()
}

const commandLine = (page: Page) => page.locator("[data-command-line]")

async function enter(page: Page, line: string): Promise<void> {
  await expect(page.getByTestId("terminal")).toHaveAttribute("data-mode", "ready")
  await commandLine(page).fill(line)
  await commandLine(page).press("Enter")
}

test("a lesson speaks its steps, its commands' output and what the diagram draws @medium", async ({ page }) => {
  const announcements = await Announcements.record(page)
  await page.goto("/?lesson=desired-state")
  await expect(page.getByTestId("current-step")).toContainText("A sale starts tonight")
  await turnOnMode(page)
  await announcements.expect(/Choice: Three Pods, one with a new name/, /F9 goes to the answer/)
  await page.keyboard.press("F9")
  await expect(page.getByTestId("current-step").getByRole("radio").first()).toBeFocused()
  await page.getByRole("radio", { name: "Three Pods, one with a new name" }).press("Space")
  await page.getByRole("button", { name: "Submit answer" }).press("Enter")
  await announcements.expect(/Note the Pods' names and IP addresses/)
  await expect(page.getByRole("group", { name: "Step 2 of 7" })).toBeFocused()
  await expect(page.getByRole("button", { name: /^Pod web-.* IP 10\./ })).toHaveCount(3)

  await page.getByTestId("take-hint").click()
  await announcements.expect(/Hint 1\. Tab completes names/)
  await enter(page, "kubectl get pods -o wide")
  await announcements.expect(/web-\S+, ready 1\/1, status Running, restarts 0, age \w+, ip 10\./)
  await page.keyboard.press("Shift+F9")
  await announcements.expect(/Note the Pods' names and IP addresses.*Hint 1/)
  await expect(commandLine(page)).toBeFocused()
  await page.keyboard.press("Shift+Tab")
  await expect(page.getByRole("heading", { name: "kubectl get pods -o wide" })).toBeFocused()
  await expect(page.getByTestId("transcript").getByRole("rowheader")).toHaveCount(3)
  await expectAccessible(page)
  await savePicture(page, "screen-reader-mode")

  await enter(page, "kubectl delete $(kubectl get pods -o name | head -n 1)")
  await announcements.expect(
    /deleted/,
    /A new Pod of web/,
    /Task completed/,
    /The Deployment's ReplicaSet had 2 of 3 Pods/,
  )
  await page.keyboard.press("Shift+F9")
  await announcements.expect(/Note the Pods' names.*Task completed.*ReplicaSet had 2 of 3 Pods/)
  await page.keyboard.press("F9")
  await expect(page.getByRole("button", { name: "Continue" })).toBeFocused()
  await page.keyboard.press("Shift+F8")
  await announcements.expect(/Deployment web: \d\/3 ready/)
  expect(announcements.all.join("\n")).not.toMatch(/kube-system|csi-node|kindnet|Goal \w+ passed/)
})

test("a lesson's set-up is not narrated @slow", async ({ page }) => {
  const announcements = await Announcements.record(page)
  await page.addInitScript(() => localStorage.setItem("orrery.settings", '{"screenReader":true}'))
  // Without its prebuilt opening, the lesson is set up in the page.
  await page.route("**/openings/**", (route) => route.abort())
  await page.goto("/?lesson=start")
  await announcements.expect(/Can you take the shop down/, /F9 goes to the button Delete Pod/)
  expect(announcements.all.join("\n")).not.toMatch(/control plane component|Pods? of shop/)
})

test("a short outage is spoken, although the narrator has just spoken of Pods @slow", async ({ page }) => {
  const announcements = await Announcements.record(page)
  await page.goto("/?lesson=start")
  const task = page.locator("[data-task-actions]")
  await task.getByRole("button", { name: "Delete Pod" }).click()
  await page.getByTestId("continue").click()
  await page.getByTestId("choice-a").check()
  await page.getByTestId("guess").click()
  await task.getByRole("button", { name: "Delete all Pods" }).click()
  await announcements.expect(/Stargazer is down/, /Stargazer is up again/)
})

test("the terminal speaks prompts and watches, and kubectl edit opens a text area @slow", async ({ page }) => {
  const announcements = await Announcements.record(page)
  await page.goto("/?sandbox")
  await turnOnMode(page)
  await enter(page, "kubectl create configmap note --from-literal=a=one")
  await announcements.expect(/configmap\/note created/)
  await enter(page, "kubectl edit configmap note")
  const editor = page.getByRole("textbox", { name: /^Editing .*Ctrl\+Enter/ })
  await expect(editor).toBeFocused()
  await editor.fill((await editor.inputValue()).replace("a: one", "a: two"))
  await editor.press("Control+Enter")
  await announcements.expect(/configmap\/note edited/)
  await expect(commandLine(page)).toBeFocused()

  await enter(page, "kubectl get configmap note -w")
  await announcements.expect(/note, data 1/, /Still running/)
  await page.keyboard.press("Control+c")
  await announcements.expect(/Stopped/)
  await enter(page, "ssh node-1")
  await announcements.expect(/Prompt: root@node-1:~#/)
  await expect(commandLine(page)).toHaveAccessibleName("root@node-1:~#")

  await page.getByRole("checkbox", { name: "Screen reader mode" }).press("Space")
  await expect(page.locator(".xterm-rows")).toContainText("root@node-1:~#")
})

test("F6 moves between the panes, and no letter is a shortcut once they are off @slow", async ({ page }) => {
  await EngineDriver.open(page, "/?lesson=from-scratch")
  await expect(page.locator(".xterm")).toBeVisible()
  await page.getByRole("button", { name: "Editor", exact: true }).click()
  const step = page.getByTestId("current-step")
  await step.focus()
  for (const pane of ["editor", "diagram", "dock", "task"]) {
    await page.keyboard.press("F6")
    await expect(page.locator(`[data-pane=${pane}]:focus-within`)).toBeVisible()
  }
  await page.keyboard.press("?")
  await page.getByLabel("Single-key shortcuts").uncheck()
  await page.keyboard.press("Escape")
  await step.focus()
  await page.keyboard.press("k")
  await expect(step).toBeFocused()
})

test("Check answers every press, F9 works in the Browser pane, and a replay is silent @slow", async ({ page }) => {
  const announcements = await Announcements.record(page)
  await page.goto("/?lesson=images")
  await turnOnMode(page)
  await enter(page, "docker pull busybox:1.37")
  await announcements.expect(/Downloaded newer image/)
  await page.getByTestId("check").press("Enter")
  await expect(page.getByTestId("message")).toContainText("shop:1")
  await announcements.expect(/shop:1/)
  await page.getByTestId("check").press("Enter")
  await announcements.expect(/shop:1/)

  await page.reload()
  await announcements.expect(/Your team has rewritten/)
  await enter(page, "echo restored")
  await announcements.expect(/restored/)
  expect(announcements.all.join("\n")).not.toMatch(/You ran|You are in the past/)

  await page.goto("/?lesson=start")
  await page.frameLocator("[data-testid=browser-page]").getByRole("link").first().press("F9")
  await expect(page.locator("[data-task-actions] :focus")).toBeVisible()
})

test("a refused manifest is spoken once, and its repair is not interrupted @slow", async ({ page }) => {
  const announcements = await Announcements.record(page)
  await page.goto("/?lesson=config")
  await turnOnMode(page)
  await enter(page, "kubectl create configmap shop --from-literal=banner='Summer sale'")
  await page.getByTestId("continue").press("Enter")
  await announcements.expect(/Add this entry/)
  await expect(commandLine(page)).toBeVisible()
  const editor = page.getByTestId("object-editor")
  await expect(editor.locator(".field-tint").first()).toBeVisible()
  await editor.getByRole("textbox").focus()
  for (const key of ["ArrowDown", "ArrowDown", "End"]) await page.keyboard.press(key)
  await announcements.expect(/Indent 8/)
  await page.keyboard.type("\n- name: BANNER\nvalueFrom:\nconfigMapKeyRef: {name: shop, key: banner")
  await page.keyboard.press("Control+Enter")
  await announcements.expect(/Line \d+/)
  await page.keyboard.type("}")
  await expect(page.getByTestId("message")).toHaveAttribute("data-source", "unapplied")
  await expect(page.getByTestId("why-not")).not.toHaveAttribute("data-feedback", "urgent")
  await page.keyboard.press("Control+Enter")
  await announcements.expect(/Task completed/)
  expect(announcements.all.filter((text) => /Line \d+|error/.test(text))).toHaveLength(1)

  await page.getByTestId("continue").focus()
  await page.keyboard.type("kubectl")
  await expect(commandLine(page)).toHaveValue("kubectl")
})

test("without the mode too, Start exam moves the focus to the exam @slow", async ({ page }) => {
  await page.goto("/?scenario=ckad")
  await page.getByRole("button", { name: "Start exam" }).press("Enter")
  await expect(page.getByTestId("exam-layout").getByTestId("exam")).toBeFocused()
})

test("an incident begins with its goals, and an exam with its time and first task @slow", async ({ page }) => {
  test.slow()
  const announcements = await Announcements.record(page)
  await page.goto("/?scenario=ckad-b7")
  await turnOnMode(page)
  await page.getByRole("button", { name: "Start exam" }).press("Enter")
  await expect(page.getByRole("timer")).toHaveAccessibleName("120 minutes left", { timeout: 120_000 })
  await announcements.expect(/120 minutes left/, /Task 1: Give containers default resources/)
  await page.getByRole("heading", { name: /^2\. / }).click()
  await announcements.expect(/Task 2: /)
  await page.keyboard.press("F9")
  await expect(page.getByRole("button", { name: "Finish exam" })).toBeFocused()

  await page.goto("/?scenario=incident-b2-111718")
  await expect(page.getByTestId("live-alerts")).toBeVisible({ timeout: 120_000 })
  await announcements.expect(/see old data\. Goal, within 25 minutes: Publish fresh data\./)
  await page.keyboard.press("F8")
  await announcements.expect(/The alert DataStale is firing/)
  await page.keyboard.press("Shift+F9")
  await announcements.expect(/Goal, within \d+ minutes: Publish fresh data\..*DataStale/)

  const summary = page.getByTestId("figure-summary").first()
  const graph = summary.locator("+ [role=slider]")
  await graph.focus()
  const held = await summary.innerText()
  await expect(graph).not.toHaveAttribute("aria-valuemax", (await graph.getAttribute("aria-valuemax")) ?? "")
  await expect(summary).toHaveText(held)
  await page.keyboard.press("F9")
  await expect(summary).not.toHaveText(held)
})

test("a page that refreshes keeps the focus of a screen reader @slow", async ({ page }) => {
  await page.goto("/?lesson=start")
  await turnOnMode(page)
  const link = page.frameLocator("[data-testid=browser-page]").getByRole("link").last()
  await link.focus()
  const clock = page.getByTestId("clock")
  for (let tick = 0; tick < 8; tick++) await clock.filter({ hasNotText: await clock.innerText() }).waitFor()
  await expect(link).toBeFocused()
})

test("an outage replaces a page only once a screen reader has left it @slow", async ({ page, cluster }) => {
  await turnOnMode(page)
  await cluster.run("kubectl apply -f shop.yaml", 40)
  await showTool(page, "browser")
  await cluster.act({ type: "browser/open", url: "http://node-1:30080/" }, 2)
  await cluster.act({ type: "browser/auto-refresh", on: true }, 2)
  const shop = page.frameLocator("[data-testid=browser-page]")
  // The response to the reader's own request is shown at once.
  await shop.getByRole("button", { name: "Add to cart: Moon lamp" }).press("Enter")
  await cluster.advanceUntil(shop.getByRole("cell", { name: "Moon lamp" }))
  const link = shop.getByRole("link", { name: "Stargazer" })
  await link.focus()

  await cluster.run("kubectl scale deployment shop-web --replicas=0")
  await expect(page.getByTestId("browser")).toContainText("No answer")
  await expect(link).toBeFocused()
  await page.keyboard.press("F6")
  await expect(page.getByTestId("browser-page")).toBeHidden()
})

test("after a rewind, a finished scenario's goal is not repeated as open @long", async ({ page }) => {
  const announcements = await Announcements.record(page)
  await page.route("/silence.yaml", (route) =>
    route.fulfill({
      body: `apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: silence}
spec:
  title: A silent node
  timeline: [{name: crash, at: 2s, fault: {kind: NodeCrash, target: {names: [node-2]}}}]
  goals: [{name: noticed, within: 3m, expect: "node('node-2').ready == 'Unknown'", points: 3}]
`,
    }),
  )
  await page.goto("/?scenario=/silence.yaml")
  await turnOnMode(page)
  await page.getByRole("button", { name: "Run scenario" }).press("Enter")
  await announcements.expect(/Goal, within 3 minutes/)
  await page.getByTestId("decide").press("Enter")
  await expect(page.getByTestId("verdict")).toHaveAttribute("data-verdict", "passed")
  await page.getByTestId("causes").getByTestId("moment").press("Enter")
  await expect(page.getByTestId("elapsed")).toHaveText(/^12:01:02/)
  await page.keyboard.press("Shift+F9")
  await announcements.expect(/3 of 3 points.*The scenario crashed node-2/)
  expect(announcements.all.at(-1)).not.toContain("Goal, within")
})

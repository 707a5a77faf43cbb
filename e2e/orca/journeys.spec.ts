// @long
import { cpSync, writeFileSync } from "node:fs"
import { expect, test as base, type Page } from "@playwright/test"
import { Announcements } from "../support/announcements.ts"
import { missingPrograms, Orca } from "./orca.ts"

const test = base.extend<{ reader: { orca: Orca; open: (url: string) => Promise<Page> } }>({
  reader: async ({ baseURL }, provide, testInfo) => {
    const orca = new Orca()
    try {
      const page = await orca.start(baseURL ?? "")
      const announcements = await Announcements.record(page)
      await page.addInitScript(() => localStorage.setItem("orrery.settings", '{"screenReader":true}'))
      const open = async (url: string): Promise<Page> => {
        await page.goto(url)
        // A new window has the focus in its address bar.
        await page.bringToFront()
        return page
      }
      await provide({ orca, open })
      // These tell whether the page or Orca lost a message.
      if (testInfo.status !== testInfo.expectedStatus) {
        writeFileSync(testInfo.outputPath("announced.txt"), announcements.all.join("\n"))
        cpSync(orca.logPath, testInfo.outputPath("orca.log"))
      }
    } finally {
      await orca.stop()
    }
  },
})

// Orca allows one instance for each user.
test.describe.configure({ mode: "default", timeout: 400_000 })
// These programs are large and run only on Linux, so the README's commands do not install them.
test.skip(() => missingPrograms().length > 0, "needs Orca, Chromium, Xvfb, xdotool and Openbox")

async function enter(orca: Orca, page: Page, line: string): Promise<void> {
  await page.locator("[data-command-line]").fill(line)
  orca.press("Return")
}

test("the first lesson tells of the shop's outage (needs Orca)", async ({ reader: { orca, open } }) => {
  const page = await open("/?lesson=start")
  await orca.expectSpeech(/Can you take the shop down/)
  // A listener acts only after the step has been read. What changes while the engine starts is not narrated.
  const clock = page.getByTestId("clock")
  for (let tick = 0; tick < 4; tick++) await clock.filter({ hasNotText: await clock.innerText() }).waitFor()
  const task = page.locator("[data-task-actions]")
  await task.getByRole("button", { name: "Delete Pod" }).press("Enter")
  await orca.expectSpeech(/A new Pod of shop/, /Task completed/, /Two Pods served its visitors/)
  await page.getByRole("button", { name: "Continue" }).press("Enter")
  await orca.expectSpeech(/Step 2 of/)
  await page.getByTestId("choice-a").press("Space")
  await page.getByTestId("guess").press("Enter")
  await task.getByRole("button", { name: /^Delete/ }).press("Enter")
  await orca.expectSpeech(/Stargazer is down/, /Stargazer is up again/)
})

test("a manifest in a lesson is read, edited and applied (needs Orca)", async ({ reader: { orca, open } }) => {
  const page = await open("/?lesson=desired-state")
  await page.getByTestId("choice-c").press("Space")
  await page.getByTestId("guess").press("Enter")
  await orca.expectSpeech(/Note the Pods' names and IP addresses/)
  await enter(orca, page, "kubectl get pods -o wide")
  await orca.expectSpeech(/status Running.* ip 10/)
  await enter(orca, page, "kubectl delete $(kubectl get pods -o name | head -n 1)")
  await orca.expectSpeech(/is called reconciling/)
  await page.getByRole("button", { name: "Continue" }).press("Enter")
  await orca.expectSpeech(/The sale needs five web servers/)
  await page.getByTestId("current-step").getByTestId("editor-field").focus()
  await orca.expectSpeech(/Manifest or file contents/)
  orca.press("ctrl+Home", "Down", "Down", "Down", "Down", "Down")
  await orca.expectSpeech(/replicas( colon|:) 3/, /Indent 2/)
  orca.press("End", "BackSpace", "5", "ctrl+Return")
  await orca.expectSpeech(/configured/, /Task completed/)
})

test("a list gets a new entry, and each mistake is spoken once (needs Orca)", async ({ reader: { orca, open } }) => {
  const page = await open("/?lesson=config")
  await orca.expectSpeech(/Create a ConfigMap with one key/)
  await enter(orca, page, "kubectl craete configmap shop")
  await orca.expectSpeech(/has no command craete/)
  await enter(orca, page, "kubectl create configmap shop --from-literal=banner='Summer sale'")
  await orca.expectSpeech(/Task completed/)
  await page.getByRole("button", { name: "Continue" }).press("Enter")
  await orca.expectSpeech(/Add this entry/)
  orca.press("Tab", "Tab")
  await orca.expectSpeech(/Manifest or file contents.*name( colon|:) web/, /Indent 6/)
  orca.press("Down", "Down", "End")
  orca.type("\n- name: BANNER\nvalueFrom:\nconfigMapKeyRef: {name: shop, key: banner")
  orca.press("ctrl+Return")
  await orca.expectSpeech(/Line \d+/)
  orca.press("braceright", "ctrl+Return")
  await orca.expectSpeech(/patched/, /Task completed/)
  for (const message of [/has no command/g, /Line \d+/g]) expect(orca.spoken().join(" ").match(message)).toHaveLength(1)
})

test("an incident's graph tells when the errors began (needs Orca)", async ({ reader: { orca, open } }) => {
  const page = await open("/?scenario=incident-b2-48213")
  const graph = page.getByRole("slider", { name: "Errors" })
  await expect(graph).toHaveAccessibleDescription(/commits/, { timeout: 200_000 })
  await graph.focus()
  await orca.expectSpeech(/then rose to/, /commits are marked/)
  orca.press("Home")
  // The graph begins before the first scrape.
  await orca.expectSpeech(/12:01:\d\d\. no value/)
})

test("an exam says that its clock runs, and kubectl edit can be used (needs Orca)", async ({
  reader: { orca, open },
}) => {
  const page = await open("/?scenario=ckad-b7")
  await page.getByRole("button", { name: "Start exam" }).waitFor()
  orca.press("F9")
  await orca.expectSpeech(/Start exam/)
  orca.press("Return")
  await orca.expectSpeech(/The clock is running/)
  await expect(page.getByTestId("tasks").getByRole("heading")).toHaveCount(16)
  await enter(orca, page, "kubectl edit namespace default")
  await orca.expectSpeech(/Editing .* for a terminal command/)
  orca.press("ctrl+End")
  await orca.expectSpeech(/phase( colon|:) Active/)
  orca.press("ctrl+Return")
  await orca.expectSpeech(/Edit cancelled, no changes made/)
  orca.press("Escape", "Tab")
  await expect(page.getByTestId("tasks").getByRole("group", { name: /^1\. / })).toBeFocused()
})

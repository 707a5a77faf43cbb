import { expect, test, type Page } from "@playwright/test"
import { openCourseHome } from "./support/course.ts"
import { downloadText, expectAccessible, savePicture } from "./support/page.ts"
import { Terminal } from "./support/terminal.ts"

const scenario = `apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: quiz}
spec:
  title: A node is not ready
  description: Find the node that has stopped reporting, and cordon it.
  timeline: [{name: stop, at: 0s, fault: {kind: KubeletDown, target: {names: [node-2]}}}]
  goals: [{name: node-cordoned, within: 10m, points: 5, expect: "has(get('node', 'node-2').spec.unschedulable)"}]
  hints: [{cost: 1, text: Check each kubelet.}]
`

async function drop(page: Page, files: Readonly<Record<string, string>>): Promise<void> {
  const dataTransfer = await page.evaluateHandle((entries) => {
    const transfer = new DataTransfer()
    for (const [name, text] of entries) transfer.items.add(new File([text], name))
    return transfer
  }, Object.entries(files))
  await page.dispatchEvent("body", "drop", { dataTransfer })
}

test("a student takes an exam from a link, and the instructor grades it and opens the run @medium", async ({
  page,
  context,
}) => {
  await context.route(
    ({ pathname }) => pathname === "/quiz.yaml",
    (route) => route.fulfill({ body: scenario }),
  )
  // An exam cannot be advanced, so this test plays on the wall clock.
  const terminal = new Terminal(page)
  await page.goto("/?scenario=/quiz.yaml&exam")
  await page.getByLabel("Your name or code").fill("Student A")
  // Delays the new cluster, as a slow machine would, so that a command is typed before it exists.
  await page.evaluate(() => {
    const post = Reflect.get(Worker.prototype, "postMessage") as (this: Worker, message: unknown) => void
    Worker.prototype.postMessage = function (this: Worker, message: { readonly type: string }) {
      if (message.type === "boot") addEventListener("boot", () => post.call(this, message))
      else post.call(this, message)
      if (message.type === "boot") document.body.dataset["boot"] = "held"
    }
  })
  await page.getByRole("button", { name: "Start exam" }).click()
  await expect(page.locator("body")).toHaveAttribute("data-boot", "held")
  await terminal.focus()
  await terminal.submit("kubectl create namespace early")
  await page.evaluate(() => dispatchEvent(new Event("boot")))
  await terminal.expectText("namespace/early created")
  await page.getByTestId("hint-0").click()
  await page.getByTestId("node-shells").click()
  await page.getByRole("menuitem", { name: "node-2" }).click()
  await terminal.expectText("root@node-2")
  await terminal.run("systemctl is-active kubelet")
  await terminal.expectText("inactive")
  await expect(page.getByTestId("timeline")).toHaveCount(0)
  await expectAccessible(page)

  // Opening the link again and giving the same name offers the attempt so far.
  await page.goto("/?scenario=/quiz.yaml&exam")
  await page.getByLabel("Your name or code").fill("student  a")
  await page.getByRole("button", { name: "Start exam" }).click()
  await page.getByRole("button", { name: "Continue that attempt" }).click()
  await expect(page.getByTestId("exam-layout")).toContainText("Check each kubelet.")

  await page.reload()
  await expect(page.getByTestId("exam-layout")).toContainText("Check each kubelet.")
  await terminal.expectText("inactive")
  await page.getByTestId("place-laptop").click()
  await terminal.focus()
  await terminal.run("kubectl cordon node-2")
  await expect(page.getByTestId("exam")).toContainText("The exam has ended")
  const result = await downloadText(page.getByRole("button", { name: "Download result" }))

  await page.goto("/?grade")
  await expect(page.getByTestId("grading")).toBeVisible()
  await drop(page, { "a.json": result, "b.json": result.replaceAll("Student A", "=1+1"), "c.json": "{" })
  await drop(page, { "quiz.yaml": scenario })
  await expect(page.getByTestId("grading").locator("tbody tr")).toHaveText([
    /Student A.*4\/5.*OK.*Self-reported: attempt 1, .* pause/,
    /=1\+1.*Flagged.*seed does not belong/,
    /c\.json.*Not graded/,
  ])
  expect(await downloadText(page.getByRole("button", { name: "Download CSV" }))).toContain("\n'=1+1,b.json,flagged,")
  await page.getByRole("button", { name: "Open run: Student A" }).click()
  await expect(page.getByText("Last opened: Student A")).toBeVisible()
  await expect(page.getByTestId("verdict")).toHaveAttribute("data-verdict", "passed")
  await expect(page.getByTestId("causes")).toContainText("kubelet on node-2")
})

test("a student hands in a lesson, and the class sheet counts only what its replay confirms @long", async ({
  page,
}) => {
  const terminal = new Terminal(page)
  await page.goto("/?lesson=desired-state")
  await page.getByText("Three Pods, with the same names").click()
  await page.getByTestId("guess").click()
  await terminal.focus()
  await terminal.run("kubectl delete $(kubectl get pods -o name | head -1)")
  await expect(page.getByTestId("verdict-deleted")).toBeVisible({ timeout: 30_000 })
  await openCourseHome(page)
  await page.getByTestId("hand-in").click()
  await page.getByLabel("Your name or code").fill("Zoë")
  await expectAccessible(page)
  const file = await downloadText(page.getByRole("button", { name: "Download file" }))

  await page.goto("/?grade")
  const sheet = page.getByTestId("grading")
  await expect(sheet).toBeVisible()
  await drop(page, { "a.json": file })
  await expect(sheet.locator("tbody tr")).toHaveText([/Zoë.*1\/4/])
  await expect(sheet).toContainText("Flagged (0)")
  await drop(page, { "b.json": file.replace("Zoë", "Bo").replace('"attempts":', '"doneAt":1,"attempts":') })
  await expect(sheet.locator("tbody tr")).toHaveText([/Bo.*1\/4/, /Zoë.*1\/4/], { timeout: 60_000 })
  await sheet.getByRole("button", { name: "1/4" }).first().click()
  await expect(sheet).toContainText(/replay does not confirm.*handed in by Zoë/)
  await expectAccessible(page)
  await sheet.getByRole("button", { name: "Open run" }).click()
  await expect(page.getByRole("banner")).toContainText(/desired state/i)
  await expect(page.getByTestId("editor")).toBeHidden()
  await savePicture(page, "class-sheet-run")
  await page.getByRole("button", { name: "Back to the class sheet" }).click()
  await sheet.getByRole("button", { name: "Wrong predictions" }).click()
  await expect(sheet.locator("tbody tr")).toHaveText([/2 of 2.*Three Pods, with the same names/])
  expect(await downloadText(sheet.getByRole("button", { name: "Download CSV" }))).toMatch(/^\uFEFFstudent,.*\nZoë,/s)
})

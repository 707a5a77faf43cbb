import { expect, test } from "@playwright/test"
import { loadBank } from "../src/cli/tasks/bank.ts"
import { nameOf } from "../src/teaching/practice/tasks/code.ts"
import { generateTaskSet } from "../src/teaching/practice/tasks/generate.ts"
import { expectAccessible } from "./support/page.ts"
import { Terminal } from "./support/terminal.ts"

const { tasks } = generateTaskSet(loadBank(1), {
  kind: "practice",
  ids: ["quota-create", "canary"],
  edition: 1,
  seed: 7,
})
const { namespace, fields } = tasks[0]!

test("a task is entered with ssh and needs sudo, and half an answer earns points and a lesson @slow", async ({
  page,
}) => {
  test.slow()
  const code = { kind: "practice", ids: ["user-signing-requests"], edition: 3, seed: 7 } as const
  const [approval] = generateTaskSet(loadBank(3), code).tasks[0]!.fields.solution
  await page.goto(`/?scenario=${nameOf(code)}`)
  await page.getByRole("button", { name: "Start practice" }).click()
  const task = page.getByTestId("task-user-signing-requests")
  await expect(task).toContainText("Host: ssh client", { timeout: 60_000 })
  await expect(page.getByTestId("node-shells")).toBeHidden()

  const terminal = new Terminal(page)
  await terminal.focus()
  for (const [line, printed] of [
    ["kubectl get nodes", "kubectl: command not found"],
    ["ssh node-1", "learner@node-1:~$"],
    ["systemctl restart kubelet", "Interactive authentication required."],
    ["sudo -i", "root@node-1:~#"],
    [approval!.line, "approved"],
  ] as const) {
    await terminal.submit(line)
    await expect(page.locator(".xterm:visible")).toContainText(printed, { timeout: 30_000 })
  }
  await page.getByRole("button", { name: "Finish practice" }).click()
  await page.getByRole("button", { name: "Submit" }).click()
  await expect(task).toContainText("3/5", { timeout: 60_000 })
  await expect(task.getByTestId("task-lesson")).toHaveText("Lesson: Users and certificates")
})

test("tasks open from their link, and each one's result is recorded for daily practice @slow", async ({ page }) => {
  test.slow()
  // An exam cannot be advanced, so this test plays on the wall clock.
  await page.goto("/?scenario=practice-a7_quota-create_canary")
  await page.getByRole("button", { name: "Start practice" }).click()
  const task = page.getByTestId("task-quota-create")
  await expect(task).toContainText(`kubectl config use-context ${namespace}`, { timeout: 60_000 })
  await expect(task.getByRole("link")).toHaveAttribute("href", fields.docs[0]!)

  const terminal = new Terminal(page)
  await terminal.focus()
  await terminal.submit(`kubectl config use-context ${namespace} && ${fields.solution[0]!.line}`)
  await page.getByRole("button", { name: "Finish practice" }).click()
  await page.getByRole("button", { name: "Submit" }).click()
  await expect(task).toContainText("5/5", { timeout: 60_000 })
  await expect(page.getByTestId("task-canary")).toContainText("0/5")

  await page.getByTestId("task-canary").locator("summary").click()
  await page.getByRole("button", { name: "Try again with hints" }).click()
  await expect(page.getByTestId("practice-pane")).toContainText(tasks[1]!.namespace, { timeout: 60_000 })
  await page.getByTestId("task-menu").click()
  await page.getByRole("menuitem", { name: "Back to results" }).click()
  await expect(task).toContainText("5/5", { timeout: 60_000 })

  await page.getByRole("button", { name: "Leave practice" }).click()
  await page.getByTestId("open-practice").click()
  await expect(page.getByTestId("practice")).toContainText("Tasks solved at the last attempt: 1 of 2")
  await expectAccessible(page)
  await page.getByRole("button", { name: "New CKAD exam" }).click()
  await expect(page.getByText(/\?scenario=ckad-c\d+/)).toBeVisible()

  await page.getByTestId("lessons").click()
  await page.getByTestId("open-practice").click()
  await page.getByRole("link", { name: /^Daily practice/ }).click()
  await expect(page.getByTestId("check")).toBeVisible({ timeout: 60_000 })
})

test("daily practice says what is missing, helps, and lets the learner try again @slow", async ({ page }) => {
  await page.goto("/?scenario=task-1-practice-a7_quota-create_canary")
  await page.getByTestId("check").click({ timeout: 60_000 })
  await expect(page.getByTestId("check-results")).toContainText("Expected: A quota", { timeout: 60_000 })
  await page.getByTestId("take-hint").click()
  await expect(page.getByTestId("hint-text")).toBeVisible()
  await page.getByTestId("show-solution").click()
  await expect(page.getByTestId("solution")).toContainText(fields.solution[0]!.line)
  await expectAccessible(page)

  const terminal = new Terminal(page)
  await terminal.focus()
  await terminal.submit(fields.solution[0]!.line)
  await page.getByTestId("check").click()
  await page.getByRole("button", { name: "Next task" }).click({ timeout: 60_000 })
  await expect(page.getByText("Task 2 of 2")).toBeVisible()

  await page.getByTestId("task-menu").click({ timeout: 60_000 })
  await page.getByRole("menuitem", { name: "Finish practice" }).click()
  await expect(page.getByTestId("practice-summary").getByRole("listitem")).toHaveText([/Not solved/, /Skipped/])
  await expectAccessible(page)
})

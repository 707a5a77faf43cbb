import { monaco } from "./support/editor.ts"
import { expect, test } from "./support/fixtures.ts"
import { clickControl } from "./support/page.ts"
import { Terminal } from "./support/terminal.ts"

test("a reload during an edit keeps the shell's directory, variables and aliases @slow", async ({
  page,
  cluster,
  terminal,
}) => {
  await terminal.submit("mkdir w; cd w; export A=1; alias kg='kubectl get'; vi answer.yaml")
  await cluster.advance(1)
  await monaco(page).locator(".view-lines").click()
  await page.keyboard.type("ihalf")
  await cluster.reload()
  await terminal.open()
  await terminal.expectText(/answer.yaml was interrupted[^]*:~\/w\$$/)
  await terminal.run("echo $A $(pwd); kg nodes")
  await terminal.expectText(/1 \/home\/learner\/w\nNAME/)
})

test("a reload of a playing cluster interrupts the command of every terminal @long", async ({ page }) => {
  await page.goto("/?sandbox")
  const terminal = await new Terminal(page).open()
  await terminal.submit("while true; do echo tick | tee ~/ticks; sleep 1; done")
  await terminal.expectText(/^tick/m)
  await clickControl(page, "more-shells")
  await terminal.focus()
  await terminal.submit("cd /tmp; A=2; ssh node-1")
  await terminal.expectText("root@node-1")
  await page.reload()
  await terminal.open()
  await terminal.expectText(/\^C\nlearner@laptop:\/tmp\$$/)
  await terminal.run("rm ~/ticks; sleep 2; test -e ~/ticks || echo stopped $A")
  await terminal.expectText("stopped 2")
})

test("a reload keeps History open @long", async ({ page }) => {
  await page.goto("/?sandbox")
  const terminal = await new Terminal(page).open()
  await terminal.submit("kubectl run web --image=nginx")
  await terminal.expectText("pod/web created")
  await page.getByRole("tab", { name: "History" }).click()
  await page.reload()
  await expect(page.getByRole("tab", { name: "History", selected: true })).toBeVisible()
})

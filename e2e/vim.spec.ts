import type { Page } from "@playwright/test"
import { expect, test } from "./support/fixtures.ts"
import { expectFocusIn } from "./support/keyboard.ts"
import { Terminal } from "./support/terminal.ts"

/** Types keys. Those in angle brackets are named, as in `<Escape>`. */
async function keys(page: Page, text: string): Promise<void> {
  for (const [i, part] of text.split(/<([A-Z][\w+]+)>/).entries())
    await (i % 2 === 0 ? page.keyboard.type(part) : page.keyboard.press(part))
}

test("vi is Vim: it reads ~/.vimrc, writes, refuses to lose changes and returns the focus @slow", async ({
  page,
  cluster,
  terminal,
}) => {
  const status = page.getByTestId("vim-status")
  const edit = async (line: string): Promise<void> => {
    await terminal.submit(line)
    await cluster.advanceUntil(page.getByTestId("task"))
    await expectFocusIn(page.getByTestId("vim"))
  }
  await terminal.run("echo 'set et sw=3 ai nu hlsearch' > ~/.vimrc")
  await edit("vi notes")
  await expect(status).toContainText("hlsearch")
  await keys(page, "ione<Enter>two<Escape>>>othree<Escape>:q<Enter>")
  await expect(status).toContainText("E37: No write since last change")
  await keys(page, ":w<Enter>")
  await expect(status).toContainText('"notes" 3L, 20B written')
  await keys(page, "ggdd:q!<Enter>")
  await terminal.finish()
  await expectFocusIn(page.getByTestId("terminal"))
  await edit("vim notes")
  await keys(page, ":1d<Enter>GA!<Escape>ggA?<Escape>uI<Tab><Escape>ZZ")
  await terminal.finish()
  await terminal.run("tr ' \\n' '_/' < notes")
  await terminal.expectText("______two/___three!/")

  await edit("KUBE_EDITOR=vim kubectl edit namespace default")
  await keys(page, ":set paste<Enter>:set nopaste<Enter>/labels:<Enter>A<Enter>  team: shop<Escape>:wq<Enter>")
  await terminal.waitForOutput(/namespace\/default edited/)
})

test("nano saves with Ctrl-O and asks before it leaves with Ctrl-X @long", async ({ page, cluster, terminal }) => {
  await terminal.submit("nano notes")
  await cluster.advanceUntil(page.getByTestId("task"))
  await expectFocusIn(page.getByTestId("editor"))
  await keys(page, "kept<Control+o><Enter> lost<Control+x>")
  await expect(page.getByTestId("task")).toContainText("Save modified buffer?")
  await keys(page, "n")
  await terminal.finish()
  await terminal.run('echo "[$(cat notes)]"')
  await terminal.expectText("[kept]")
})

test("the editor neither completes nor validates during an exam @slow", async ({ page }) => {
  await page.goto("/?scenario=no-endpoints&exam")
  await page.getByLabel("Your name or code").fill("Student A")
  await page.keyboard.press("Enter")
  await expect(page.getByText("Alert: requests to the shop are failing.").first()).toBeVisible()
  const terminal = new Terminal(page)
  await terminal.expectPrompt()
  await page.getByTestId("terminal-screen").click()
  await terminal.submit("nano pod.yaml")
  await expectFocusIn(page.getByTestId("monaco"))
  await keys(page, "apiVersion: v1<Enter>kind: Pod<Enter>spe<Control+Space>")
  await expect(page.locator(".suggest-widget")).toHaveText("No suggestions.", { useInnerText: true })
  await expect(page.locator(".squiggly-error, [data-testid=problems]")).toHaveCount(0)
})

import { readFileSync } from "node:fs"
import { decodeLink } from "../src/worker/history/link.ts"
import { expect, test } from "./support/fixtures.ts"
import { dismiss } from "./support/keyboard.ts"
import { download, downloadText, expectAccessible, openSubmenuByKeyboard, shareLink, showView } from "./support/page.ts"

const manifest = readFileSync("e2e/inputs/test/repeated-password/app.yaml", "utf8")
const password = "example-password-1"
const textOf = async (link: string) => JSON.stringify(await decodeLink(link))

test("a link and a file have a password only after the user includes it @slow", async ({ page, cluster }) => {
  await cluster.apply(manifest)
  expect(await textOf(await shareLink(page))).toContain("postgres://app:hidden1@db/app")
  await expect(page.getByTestId("share-secrets")).toContainText("Placeholders replace the private values in Secret db")
  await expect(page.getByTestId("share-differs")).toBeHidden()
  expect(await downloadText(page.getByTestId("save-file"))).not.toContain(password)
  await expectAccessible(page)

  await page.getByLabel("Include the real values").check()
  await expect.poll(async () => textOf(await page.getByTestId("share-link").inputValue())).toContain(password)
  expect(await downloadText(page.getByTestId("save-file"))).toContain(password)

  await dismiss(page)
  expect(await textOf(await shareLink(page))).not.toContain(password)
})

test("an exported image has dots for a password that its view shows @slow", async ({ page, cluster }) => {
  await cluster.apply(manifest)
  await cluster.run(`kubectl run client --image=nginx:${password}`)
  await showView(page, "cluster")
  await expect(page.locator("#diagram-view")).toContainText(password)
  await openSubmenuByKeyboard(page, "diagram-options", "export")
  const image = readFileSync(await download(page.getByTestId("export-svg")), "utf8")
  expect([image.includes("example-pass"), image.includes("••••")]).toEqual([false, true])
})

import { expect, test } from "./support/fixtures.ts"
import { expectAccessible } from "./support/page.ts"

test("the terminal offers a request's path, which the keyboard steps through, also after a reload @slow", async ({
  page,
  cluster,
  terminal,
}) => {
  await cluster.run("kubectl create service nodeport web --tcp 80 --node-port 30080", 5)
  await terminal.run("curl node-1:30080")
  await page.getByTestId("path-offer").click()
  await expect(page.getByTestId("path-sentence")).toContainText("No Pod in default matches the selector of web")
  await page.getByTestId("toggle-hops").click()
  const hop = page.getByTestId("path-hop")
  await expect(hop).toContainText("Rejected by a rule on node-1")
  await expect(hop).toContainText("default/web:80 has no endpoints")
  await expect(page.getByTestId("path-current")).toHaveText("iptables")
  await expect(page.getByTestId("request-path")).toBeFocused()
  await page.keyboard.press("Home")
  await page.keyboard.press("ArrowRight")
  await expect(hop).toContainText("The packet travels from laptop to node-1.")
  await expectAccessible(page)

  await cluster.reload()
  await page.getByTestId("view-path").click()
  await page.getByRole("button", { name: "All requests" }).click()
  await page.getByRole("button", { name: /^GET .*:30080/ }).click()
  await page.getByTestId("toggle-hops").click()
  await page.getByRole("button", { name: "List of hops" }).click()
  await expect(page.getByRole("list", { name: "Hops" }).getByRole("listitem").last()).toContainText(
    "Rejected by a rule",
  )
})

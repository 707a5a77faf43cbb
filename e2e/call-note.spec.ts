// The note beside the visitors' counts, for a cluster whose requests do not depend on all its workloads.
import { expect, test } from "./support/fixtures.ts"
import { expectAccessible, showTool } from "./support/page.ts"

test("an earlier cluster offers a copy, which says what nothing calls @slow", async ({ page, cluster }) => {
  await cluster.boot({ profile: 6, nodes: 1 })
  for (const name of ["front", "orders"]) {
    await cluster.run(`kubectl create deployment ${name} --image=ghcr.io/acme/${name}:1 --port=80`, 1)
    await cluster.run(`kubectl expose deployment ${name}`, 20)
  }
  await cluster.sendTraffic("front", 2)
  const note = page.getByTestId("call-note").first()
  await expect(note).toContainText("Stand-ins call nothing on this older cluster")

  await note.getByRole("button", { name: "Open a copy with calls" }).click()
  await expect(note).toBeHidden()
  await cluster.advanceUntil(page.getByText("service/orders created"))
  await cluster.advance(30)
  await cluster.sendTraffic("front", 2)
  await expect(note).toContainText("Nothing calls orders")
  await showTool(page, "traffic")
  await expect(page.getByTestId("call-note")).toHaveCount(2)

  await page.getByRole("button", { name: "Add a call" }).click()
  const bar = page.getByTestId("map-bar")
  await expect(bar).toContainText("Nothing calls orders")
  await bar.getByTestId("add-call").click()
  await expectAccessible(page)
  await bar.getByRole("button", { name: "Add", exact: true }).click()
  await cluster.advanceUntil(bar.getByText("Each arrow is a call"))
  await expect(page.getByTestId("call-note")).toHaveCount(0)
})

// @long
// Git, Argo CD and monitoring together, in the page.
import { readFileSync } from "node:fs"
import { application } from "../src/dev/testing/argocd.ts"
import { EngineDriver } from "./support/engine-driver.ts"
import { expect, test } from "./support/fixtures.ts"
import { frameOf, openDocumentation } from "./support/host-page.ts"
import { elapsedSeconds, expectAccessible, showView } from "./support/page.ts"
import { Terminal } from "./support/terminal.ts"

const shop = readFileSync("lessons/examples/shop.yaml", "utf8")

test("a bad commit is deployed, raises an alert, is found in a graph and is reverted", async ({ page }) => {
  test.slow()
  const cluster = await EngineDriver.open(page)
  await cluster.boot({
    addons: ["argocd", "monitoring"],
    repositories: [{ name: "store", files: { "shop.yaml": shop }, clone: true }],
  })
  await cluster.apply(JSON.stringify(application("store", { destination: { namespace: "default" } })), 40)
  await cluster.sendTraffic("shop-web", 3)
  await cluster.advance(60)
  await page.getByTestId("view-application").click()
  const stage = page.getByTestId("diagram-view")
  const terminal = new Terminal(page, cluster)
  await terminal.focus()
  await terminal.run('cd store; sed -i s/api:1.0/api:2.2/ shop.yaml; git commit -am "Cache the prices"; git push')
  await terminal.expectText("main -> main")
  const commit = /\.\.(\w{7}) +main/.exec(await terminal.text())?.[1] ?? "no commit"
  await cluster.advance(180)
  await expect(stage).toContainText(`Synced to ${commit}`)

  await page.getByTestId("firing-alerts").click()
  const alert = page.locator("[data-alert=HighErrorRate]")
  await expect(alert).toContainText("of the requests to default/shop-api fail")
  await alert.getByRole("button", { name: "Graphs" }).first().click()
  const errors = page.getByTestId("signal-errors")
  await expect(errors.getByTestId("current")).toHaveText(/^[1-5]\d(\.\d)?%$/)
  await expect(page.getByTestId("releases")).toContainText(`${commit} Cache the prices`)
  await expectAccessible(page)

  // The axis spans ten minutes, and the release came shortly before the third.
  const plot = errors.locator(".u-over")
  await plot.click({ position: { x: ((await plot.boundingBox())?.width ?? 0) * 0.27, y: 20 } })
  await expect.poll(async () => Math.abs((await elapsedSeconds(page)) - 162)).toBeLessThan(8)
  await expect(errors.getByTestId("current")).toHaveText("0%")
  await expect(page.getByTestId("firing-alerts")).toBeHidden()
  await page.getByTestId("to-present").click()
  await expect(page.getByTestId("firing-alerts")).toBeVisible()

  await page.getByTestId("view-cluster").click()
  await page.locator('[data-card^="pods/default/shop-api-"]').first().press("Enter")
  await page
    .getByRole("button", { name: /^Why is shop-api-/ })
    .first()
    .click()
  await expect(page.getByTestId("why")).toContainText("Cache the prices")

  await terminal.focus()
  await terminal.run("git revert --no-edit HEAD; git push")
  await cluster.advance(130)
  await page.getByTestId("view-metrics").click()
  await expect(page.getByTestId("releases")).toContainText('Revert "Cache the prices"')
  await expect(errors.getByTestId("current")).toHaveText("0%")
  await expect(page.getByTestId("firing-alerts")).toBeHidden()
})

test("the Metrics view installs monitoring, and completes, runs and saves a query @long", async ({ page }) => {
  const cluster = await EngineDriver.open(page)
  await showView(page, "metrics")
  await page.getByRole("button", { name: "Install monitoring" }).click()
  await cluster.advanceUntil(page.getByTestId("metrics"), 30)
  await cluster.advance(90)
  await page.getByTestId("metrics-query").click()
  const query = page.getByTestId("query")
  await query.fill("count(kube_node_inf")
  await expect(page.getByRole("option", { name: "kube_node_info" })).toBeVisible()
  await query.press("Tab")
  await query.press("Enter")
  await expect(page.getByTestId("metrics").getByRole("alert")).toContainText("parse error")
  await query.press(")")
  await query.press("Enter")
  await expect(page.getByTestId("query-result").getByRole("cell").last()).toHaveText("4")
  await page.getByRole("button", { name: "Save this query" }).click()
  await page.getByRole("button", { name: "Clear, and list" }).click()
  await expect(page.getByRole("region", { name: "Saved queries" })).toContainText("count(kube_node_info)")
  await page.getByTestId("metrics-targets").click()
  await expect(page.getByTestId("targets")).toContainText("kube-state-metrics")
  await expectAccessible(page)
})

for (const sandbox of ["", "sandbox"])
  test(`an embed loads Prometheus on demand, and shows its author's query ${sandbox} @long`, async ({
    page,
    baseURL,
  }) => {
    const attributes = `id="graph" seed="7" load="eager" view="metrics" metrics="query" query="vector(6) * 7" ${sandbox}`
    const server = await openDocumentation(
      page,
      baseURL ?? "",
      `<script src="${baseURL}/embed.js"></script><orrery-cluster ${attributes}></orrery-cluster><script src="page.js"></script>`,
    )
    const frame = await frameOf(page, "graph")
    await page
      .locator("#graph")
      .evaluate((cluster: HTMLElementTagNameMap["orrery-cluster"]) =>
        cluster.run(
          "kubectl apply -f /opt/addons/monitoring.yaml; kubectl wait -n monitoring deploy --all --for=condition=Available",
        ),
      )
    await expect(frame.getByTestId("query-result").getByRole("cell").last()).toHaveText("42")
    server.close()
  })

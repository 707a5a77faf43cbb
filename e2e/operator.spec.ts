import { expect, test } from "@playwright/test"
import { EngineDriver } from "./support/engine-driver.ts"
import { Terminal } from "./support/terminal.ts"
import { clickControl, showTool } from "./support/page.ts"

test("an operator survives a failed download, reconciles, and crashes only its Pod in an endless loop @long", async ({
  page,
  context,
}) => {
  await context.route("**/*.wasm", (route) => route.fulfill({ body: "<p>Sign in to the network" }), { times: 1 })
  const cluster = await EngineDriver.open(page)
  const terminal = await new Terminal(page, cluster).open()
  await terminal.run(
    "kubectl create rolebinding mirror --clusterrole=edit --serviceaccount=default:config-mirror; " +
      "kubectl create configmap sky --from-literal=color=blue; kubectl label configmap sky mirror=true",
  )
  await clickControl(page, "operator-example")
  await page.getByRole("button", { name: /^Deploy/ }).click()
  // The engine stops when the download fails, and would not answer the driver.
  await page.getByTestId("play").click()
  await expect(page.getByTestId("failure")).toContainText("Check your connection")
  await page.getByRole("button", { name: "Try again" }).click()
  await showTool(page, "objects")
  await expect(page.getByRole("button", { name: /^sky-copy/ })).toBeVisible()

  await terminal.focus()
  await terminal.run(
    "sed -i 's/await client.apply/for (;;); &/' config-mirror.js; " +
      "operator manifests config-mirror.js | kubectl apply -f -; " +
      "until kubectl logs deployment/config-mirror --previous 2>&1 | grep steps; do sleep 1; done; " +
      "kubectl get --raw /readyz && echo ' from the API server'",
  )
  await terminal.expectText(/20 million steps[^]*ok from the API server/)
  expect(await page.pageErrors()).toEqual([])
})

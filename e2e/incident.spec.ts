import { loadCatalogue } from "../src/cli/incident/catalogue.ts"
import { scenarioNameOf } from "../src/teaching/practice/incidents/code.ts"
import { generateIncident } from "../src/teaching/practice/incidents/generate.ts"
import { planIncident } from "../src/teaching/practice/incidents/plan.ts"
import { EngineDriver } from "./support/engine-driver.ts"
import { expect, test } from "./support/fixtures.ts"
import { expectAccessible } from "./support/page.ts"
import { Terminal } from "./support/terminal.ts"
import { latestEdition } from "../src/teaching/practice/editions.ts"

const catalogue = loadCatalogue()
const plans = Array.from({ length: 2_000 }, (_, seed) =>
  planIncident(catalogue, { edition: latestEdition, level: 1, seed }),
)
const plan = plans.find(({ causes, application }) => causes[0]?.id === "target-port" && application.id === "teams")!
const { incident } = generateIncident(catalogue, plan)
const [cause] = incident.causes

test("an incident opens from its link, hides its cause, passes when repaired, and is debriefed @content", async ({
  page,
}) => {
  test.slow()
  const cluster = await EngineDriver.open(page, `/?scenario=${scenarioNameOf(plan.code)}`)
  const pane = page.getByTestId("scenario-pane")
  await expect(pane).toContainText("Alert: nearly all requests", { timeout: 60_000 })
  await expect(page.getByTestId("knowledge")).toHaveAttribute("data-level", "Commands")
  await expect(page.locator("body")).not.toContainText(/targetPort|Reveal/)

  await pane.getByTestId("why-not").click()
  const terminal = await new Terminal(page, cluster).open()
  await terminal.run(cause!.evidence[0]!.run)
  const { kind, name, namespace } = incident.target
  await terminal.run(`kubectl -n ${namespace} set env ${kind}/${name} FALLBACK=ok`)
  await terminal.run(cause!.repair.trim())
  await cluster.advanceUntil(pane.getByText("has the new variable FALLBACK"), 5)
  await terminal.run(`kubectl -n ${namespace} set env ${kind}/${name} FALLBACK-`)
  await cluster.advanceUntil(page.getByTestId("verdict"), 5)
  await expect(page.getByTestId("verdict")).toHaveAttribute("data-verdict", "passed")
  await expect(pane).not.toContainText("Debrief")

  await pane.getByLabel(cause!.title).check()
  await pane.getByRole("button", { name: "Submit" }).click()
  await expect(pane).toContainText(/Correct\..*Users lost \d+ of \d+ requests/)
  await expect(page.getByTestId("diagnostic-path")).toContainText(`was ${cause!.evidence[0]!.run}`)
  await expect(page.getByTestId("knowledge")).toBeHidden()
  await expectAccessible(page)

  await page.reload()
  await expect(page.getByTestId("incident-debrief")).toBeVisible({ timeout: 60_000 })

  await page.getByTestId("lessons").click()
  await page.getByText("Your record: 1 of 1 resolved").click()
  await expect(page.getByRole("row", { name: /Services and routing 1 of 1/ })).toBeVisible()
})

import { loadCatalogue } from "../src/cli/incident/catalogue.ts"
import { scenarioNameOf, type Level } from "../src/teaching/practice/incidents/code.ts"
import type { Incident } from "../src/teaching/practice/incidents/incident.ts"
import { generateIncident } from "../src/teaching/practice/incidents/generate.ts"
import { planIncident } from "../src/teaching/practice/incidents/plan.ts"
import { EngineDriver } from "./support/engine-driver.ts"
import { expect, test } from "./support/fixtures.ts"
import { expectAccessible } from "./support/page.ts"
import { Terminal } from "./support/terminal.ts"

/** The first incident with that cause, and its address. */
function findIncident(edition: number, level: Level, cause: string): Incident & { readonly url: string } {
  const catalogue = loadCatalogue(edition)
  for (let seed = 0; seed < 5_000; seed++) {
    const plan = planIncident(catalogue, { edition, level, seed })
    if (plan.causes[0]?.id === cause && plan.application.id === "teams")
      return { ...generateIncident(catalogue, plan).incident, url: `/?scenario=${scenarioNameOf(plan.code)}` }
  }
  throw new Error(`no incident has the cause ${cause}`)
}

test("the learner reads the alert and the graphs, rolls back, reverts the commit and gets a post-mortem @slow", async ({
  page,
}) => {
  test.slow()
  const { url, product, target } = findIncident(2, 2, "bad-canary")
  const canary = `${target.name}-next`
  const cluster = await EngineDriver.open(page, url)
  await page.setViewportSize({ width: 1366, height: 700 })
  const pane = page.getByTestId("scenario-pane")
  const alert = pane.locator("[data-alert]").first()
  await expect(alert).toContainText(/\d%.*first fired at 12:\d\d:\d\d/, { timeout: 120_000 })
  await expect(pane.getByTestId("goal-resolved")).toBeInViewport({ ratio: 1 })
  await expect(page.getByTestId("legend")).toContainText("/search")
  await expect(page.getByTestId("workload-health").getByRole("row", { name: canary })).toContainText(/[1-9][\d.]*%/)
  await expectAccessible(page)

  const release = page.getByTestId("releases").getByRole("button", { name: canary })
  const commit = await release.locator("code").innerText()
  await release.click()
  await expect(page.getByTestId("terminal-edge")).toContainText("Commands can read this moment, but not change it.")
  const terminal = await new Terminal(page, cluster).open()
  await terminal.submit(`kubectl -n ${target.namespace} get deployment ${canary}`)
  await terminal.expectText(new RegExp(`# As of 12:\\d\\d:\\d\\d\\nNAME.*\\n${canary}`))
  await terminal.submit(`kubectl -n ${target.namespace} delete deployment ${canary}`)
  await terminal.expectText("you can read it but not change it")
  await page.getByTestId("history").getByRole("button", { name: "What changed?" }).click()
  await page.getByRole("slider", { name: "From" }).press("Home")
  const change = page.getByTestId("changes-view").locator("[data-change=commit]", { hasText: commit })
  await expect(change.getByRole("button")).toHaveText(`Read it with git show ${commit}`)
  await expectAccessible(page)
  await page.getByTestId("to-present").click()
  await expect(page.getByTestId("history")).toBeHidden()

  await terminal.open()
  await terminal.run(`kubectl -n ${target.namespace} rollout undo deployment/${canary}`)
  await cluster.advanceUntil(pane.locator("[data-testid=goal-mitigated][data-state=passed]"), 10)
  await pane.getByTestId("why-not").click()
  await cluster.advanceUntil(pane.getByTestId("goal-feedback").filter({ hasText: "Git" }), 10)
  await cluster.advanceUntil(alert.filter({ hasText: "Resolved" }), 10)
  await terminal.open()
  await terminal.run(`cd ~/${product} && git revert --no-edit ${commit} && git push`)
  await cluster.send({ type: "pace", playing: true, speed: 100 })
  await expect(page.getByTestId("verdict")).toContainText("10 of 10 points", { timeout: 120_000 })

  const culprit = pane.getByTestId("culprit")
  await culprit.selectOption({ label: await culprit.getByRole("option", { name: commit }).innerText() })
  await pane.getByRole("button", { name: "Submit" }).click()
  await expect(page.getByTestId("verdict")).toContainText("Diagnosed")
  await expect(pane.getByTestId("incident-story")).toContainText(new RegExp(`${commit}.*image:.*fired`))
  await expect(page.getByTestId("diagram-view")).toContainText("At fault")
  await expect(page.getByTestId("diagram-view")).toHaveAttribute("data-view", "application")
  await expect(page.getByTestId("history-strip")).toContainText(/Threshold: [\d.]+%/)
  await expect(pane.getByTestId("prevention")).toBeVisible()
  const postMortem = pane.getByTestId("post-mortem")
  await expect(postMortem).toContainText(/Time to mitigate\d.*Time to fix\d.*Points lost to outages0/)
  await expect(postMortem).toContainText(/Release .*fired.*rollout undo.*Mitigated.*git revert.*Fixed/)
  await expect(postMortem.getByTestId("metrics-chart")).toBeVisible()
  await expect(page.getByTestId("branches")).toBeHidden()
  await expectAccessible(page)
})

for (const { about, scenario, view } of [
  { about: "users' requests", scenario: "incident-c1-31", view: "application" },
  { about: "a node", scenario: "incident-c2-98", view: "cluster" },
])
  test(`the last hint opens the view that suits an alert about ${about} @long`, async ({ page }) => {
    test.slow()
    const cluster = await EngineDriver.open(page, `/?scenario=${scenario}`)
    const diagram = page.getByTestId("diagram-view")
    await expect(diagram).toHaveAttribute("data-view", "metrics", { timeout: 120_000 })
    for (const hint of [0, 1, 2, 3]) {
      await cluster.advanceUntil(page.getByTestId(`hint-${hint}`), 10)
      await expect(diagram).toHaveAttribute("data-view", "metrics")
      await page.getByTestId(`hint-${hint}`).click()
    }
    await cluster.advanceUntil(page.getByText("The diagram now shows the whole cluster"), 1)
    await expect(diagram).toHaveAttribute("data-view", view)
  })

test("an incident of edition 1 hides its cause, passes when repaired, and is debriefed @long", async ({ page }) => {
  test.slow()
  const incident = findIncident(1, 1, "target-port")
  const [cause] = incident.causes
  const cluster = await EngineDriver.open(page, incident.url)
  const pane = page.getByTestId("scenario-pane")
  await expect(pane).toContainText("Alert: nearly all requests", { timeout: 60_000 })
  await expect(page.getByTestId("knowledge")).toHaveAttribute("data-level", "Commands")
  await expect(page.locator("body")).not.toContainText(/targetPort|Reveal/)

  await pane.getByTestId("why-not").click()
  const terminal = await new Terminal(page, cluster).open()
  await terminal.run(cause!.evidence[0]!.run)
  const { kind, name, namespace } = incident.target
  await terminal.run(`kubectl -n ${namespace} set env ${kind}/${name} FALLBACK=ok`)
  await terminal.run(cause!.repair!.trim())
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
  await pane.getByRole("button", { name: "Run again" }).click()
  await expect(pane.getByTestId("play-clock")).toBeVisible({ timeout: 60_000 })
  await expect(pane).toContainText("Alert: nearly all requests")

  await page.getByTestId("lessons").click()
  await page.getByTestId("open-practice").click()
  await page.getByText("Your record: 1 of 1 resolved").click()
  await expect(page.getByRole("row", { name: /Services and routing 1 of 1/ })).toBeVisible()
})

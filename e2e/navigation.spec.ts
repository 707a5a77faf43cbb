// No order of clicks, links and slow downloads loses a cluster.
import { readFileSync } from "node:fs"
import type { Page } from "@playwright/test"
import { skipStep } from "./support/course.ts"
import { expect, test } from "./support/fixtures.ts"
import { dismiss } from "./support/keyboard.ts"
import { clickControl, expectAccessible, holdRequests } from "./support/page.ts"
import { Terminal } from "./support/terminal.ts"
import type { EngineDriver } from "./support/engine-driver.ts"

const input = (name: string): string => `e2e/inputs/links/${name}`

const openers = {
  link: (page: Page, name: string): Promise<unknown> =>
    page.evaluate((link) => (location.hash = link), readFileSync(input(`${name}-link.txt`), "utf8").trim()),
  file: (page: Page, name: string): Promise<void> => page.getByTestId("file").setInputFiles(input(`${name}.json`)),
}

/** Blocks the engine in the download of Git. Returns the function that lets it continue. */
async function blockEngine(page: Page, cluster: EngineDriver, terminal: Terminal): Promise<() => void> {
  const release = await holdRequests(page, /engine-part-git/)
  const requested = page.waitForRequest(/engine-part-git/)
  await terminal.submit("git --version")
  await cluster.send({ type: "pace", playing: true, speed: 1 })
  await requested
  return release
}

async function expectSaved(page: Page, ...names: readonly string[]): Promise<void> {
  await clickControl(page, "clusters")
  for (const name of names) await expect(page.getByTestId("kept").filter({ hasText: name })).toHaveCount(1)
  await expect(page.getByTestId("kept")).toHaveCount(names.length)
  await expect(page.getByText("Cannot be opened")).toBeHidden()
  await dismiss(page)
}

for (const [kind, tier] of [
  ["link", " @medium"],
  ["file", " @long"],
] as const)
  test(`a cut-off ${kind} and then the whole one leave both clusters saved${tier}`, async ({
    page,
    cluster,
    terminal,
  }) => {
    await terminal.run("echo mine")
    const release = await blockEngine(page, cluster, terminal)
    for (const name of ["cut", "whole"]) await openers[kind](page, name)
    release()
    await expect(page.getByTestId("keep-notice")).toContainText("version of Orrery")
    await terminal.focus()
    await expectSaved(page, "echo mine", "echo MARK")
    await expect(page.getByTestId("refused")).toBeHidden()
  })

test("a saved cluster that is chosen together with a cut-off link opens, and only the link is refused @long", async ({
  page,
  cluster,
  terminal,
}) => {
  await terminal.run("echo chosen")
  await clickControl(page, "fresh-cluster")
  await page.getByTestId("fresh-cluster-yes").click()
  await expect.poll(() => terminal.text()).not.toContain("chosen")
  await terminal.focus()
  await terminal.run("echo mine")
  const release = await blockEngine(page, cluster, terminal)
  await clickControl(page, "clusters")
  await page.getByTestId("kept").filter({ hasText: "echo chosen" }).click()
  await openers.link(page, "cut")
  release()
  await expect(page.getByTestId("keep-notice")).toContainText("Cannot open this recording")
  await terminal.expectText("echo chosen")
  await expectSaved(page, "echo chosen", "echo mine")
})

test("a second tab takes a lesson over at its step, and the first can take it back @long", async ({
  page,
  context,
}) => {
  await page.goto("/?lesson=rbac")
  await skipStep(page)
  const second = await context.newPage()
  await second.goto("/?lesson=rbac")
  await expect(second.getByTestId("other-tab")).toContainText("one tab at a time")
  await expectAccessible(second)
  for (const [from, to, step] of [
    [page, second, 1],
    [second, page, 2],
  ] as const) {
    await to.getByRole("button", { name: "Continue here" }).click()
    await expect(from.getByTestId("other-tab")).toContainText("You continued this work in another tab")
    await expect(to.getByTestId(`step-${step}`)).toHaveAttribute("data-status", "skipped")
    await skipStep(to)
  }
  await expectSaved(page, "RBAC")
})

test("a second tab on a running drill's address takes it over with its shell @long", async ({ page, context }) => {
  await page.goto("/?scenario=no-scheduler")
  await page.getByTestId("play-scenario").click()
  await expect(page.getByRole("button", { name: "Run to the end" })).toBeVisible()
  const first = await new Terminal(page).open()
  await first.submit("cd /tmp; A=1; echo started; sleep 1000")
  await first.expectText(/^started/m)
  const second = await context.newPage()
  await second.goto(page.url())
  await second.getByRole("button", { name: "Continue here" }).click()
  await expect(second.getByRole("button", { name: "Run to the end" })).toBeVisible()
  await expect(second).toHaveURL(/scenario=drill-/)
  await expect(page.getByTestId("other-tab")).toBeVisible()
  const terminal = await new Terminal(second).open()
  await terminal.submit("echo $A $(pwd)")
  await terminal.expectText("1 /tmp")
})

test("a second tab offers to take an exam over, not to start it again @long", async ({ page, context }) => {
  const address = "/?scenario=no-scheduler&exam"
  await page.goto(address)
  await page.getByLabel("Your name or code").fill("Student A")
  await page.getByRole("button", { name: "Start exam" }).click()
  await expect(page.getByRole("button", { name: "Leave exam" })).toBeVisible()
  const first = await new Terminal(page).open()
  await first.submit("kubectl create namespace mine")
  await first.expectText("namespace/mine created")
  const second = await context.newPage()
  await second.goto(address)
  await second.getByRole("button", { name: "Continue here" }).click()
  await expect(page.getByTestId("other-tab")).toBeVisible()
  await expect(second.getByRole("button", { name: "Leave exam" })).toBeVisible()
  const terminal = await new Terminal(second).open()
  await terminal.submit("kubectl get namespace mine")
  await terminal.expectText(/mine +Active/)
})

test("an exam's address ignores the same drill in another tab @long", async ({ page, context }) => {
  await page.goto("/?scenario=no-scheduler")
  await page.getByTestId("play-scenario").click()
  await expect(page.getByRole("button", { name: "Run to the end" })).toBeVisible()
  const second = await context.newPage()
  await second.goto("/?scenario=no-scheduler&exam")
  await expect(second.getByRole("button", { name: "Start exam" })).toBeVisible()
})

test("when two tabs ask for a drill at once, one of them gets it and keeps it playing @long", async ({
  page,
  context,
}) => {
  await page.goto("/?scenario=no-scheduler")
  await page.getByTestId("play-scenario").click()
  await expect(page.getByRole("button", { name: "Run to the end" })).toBeVisible()
  const others = [await context.newPage(), await context.newPage()]
  const offers = others.map((tab) => tab.getByRole("button", { name: "Continue here" }))
  for (const tab of others) await tab.goto(page.url())
  for (const offer of offers) await expect(offer).toBeVisible()
  await Promise.all(offers.map((offer) => offer.dispatchEvent("click")))
  await expect(page.getByTestId("other-tab")).toBeVisible()
  const stateOf = async (tab: Page): Promise<string> => {
    if (await tab.getByRole("button", { name: "Continue here" }).isVisible()) return "offered"
    return (await tab.getByRole("button", { name: "Pause", exact: true }).isVisible()) ? "playing" : "waiting"
  }
  await expect.poll(async () => (await Promise.all(others.map(stateOf))).toSorted()).toEqual(["offered", "playing"])
})

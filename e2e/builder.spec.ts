import { readFileSync } from "node:fs"
import type { Locator, Page } from "@playwright/test"
import { skipSlowMotion } from "./support/engine-driver.ts"
import { expect, test } from "./support/fixtures.ts"
import { Terminal } from "./support/terminal.ts"
import { clickControl } from "./support/page.ts"

const button = (page: Page, name: string | RegExp): Locator => page.getByRole("button", { name }).first()
const field = (page: Page, name: string): Locator => page.getByRole("textbox", { name, exact: true })
const yaml = (page: Page): Locator => page.getByTestId("builder").getByTestId("editor-field")
const openTab = (page: Page, name: string): Promise<void> =>
  page.getByRole("navigation", { name: "Steps" }).getByRole("link", { name }).click()

/** Three web servers, a release that crashes, and the goal that they are ready again. */
async function scriptBadRelease(page: Page): Promise<void> {
  await button(page, "From an example").click()
  await page.getByTestId("example-web").click()
  await expect(yaml(page)).toHaveValue(/manifests: \[web.yaml\]/)
  await openTab(page, "Faults")
  await button(page, "Ship a bad release").click()
  await page.getByLabel("Defect of the new image").selectOption("")
  await field(page, "New image").fill("busybox:1.37")
  await openTab(page, "Goals")
  await button(page, "A workload runs the right image").click()
  await field(page, "Within").fill("90")
}

test("forms, the timeline and the YAML edit one draft, which survives invalid text and a reload @slow", async ({
  page,
}) => {
  await page.goto("./?page=builder")
  await scriptBadRelease(page)
  const commented = (await yaml(page).inputValue()).replace("at: 30s", "at: 30s # after the warm-up")
  await yaml(page).fill(commented)
  await button(page, /^release, starts at 30s/).press("ArrowRight")
  const moved = commented.replace("at: 30s", "at: 35s")
  await expect(yaml(page)).toHaveValue(moved)

  await yaml(page).fill(`${moved}  oops: [`)
  await expect(page.getByRole("alert")).toContainText("The forms are paused")
  await page.reload()
  await expect(yaml(page)).toHaveValue(`${moved}  oops: [`)
  await yaml(page).fill(moved.replace("within: 90s", "within: 2m"))
  await expect(button(page, /^Nginx runs the right image, starts at 35s, lasts 2m/)).toBeVisible()

  await expect(yaml(page)).toHaveValue(/failOn4xx: true/)
  await openTab(page, "Text")
  await button(page, "Add hint").click()
  await expect(field(page, "Hint 1")).toBeFocused()
  await expect(button(page, "the hint has no text")).toBeVisible()
  await openTab(page, "Solution")
  await button(page, "Add a command").click()
  await page.keyboard.type("kubectl get pods")
  await expect(page.locator(":focus")).toHaveValue("kubectl get pods")
})

test("a recorded solution passes the check, and the link opens the scenario without it @long", async ({ page }) => {
  await skipSlowMotion(page)
  await page.goto("./?sandbox")
  await clickControl(page, "menu-instructors")
  await page.getByRole("main").getByRole("link", { name: "Scenario builder" }).click()
  await scriptBadRelease(page)
  await field(page, "Within").fill("5m")
  await openTab(page, "Solution")
  await button(page, "Record in the terminal").click()
  await expect(page.getByTestId("play-clock")).toBeVisible()
  const terminal = await new Terminal(page).open()
  await terminal.run("kubectl set image deployment/nginx nginx=nginx:1.27")
  await button(page, "Save as the solution").click()
  await expect(field(page, "Command 1")).toHaveValue("kubectl set image deployment/nginx nginx=nginx:1.27")
  await field(page, "At").fill("1m")
  await openTab(page, "Check")
  await expect(page.getByTestId("check-summary")).toContainText("Doing nothing fails and the solution passes.", {
    timeout: 60_000,
  })
  await expect(page.getByTestId("run-finding")).toContainText("Ready Pods stayed at 3 in each run")

  await openTab(page, "Share")
  const download = page.waitForEvent("download")
  await button(page, "Download the students' file").click()
  expect(readFileSync(await (await download).path(), "utf8")).not.toContain("nginx=nginx:1.27")
  const link = await page.getByTestId("share-link").inputValue()
  await page.goto(link)
  await expect(page.getByTestId("front")).toContainText("Nginx runs the right image")
  await page.goto(link.slice(0, -40))
  await expect(page.getByTestId("course-error")).toContainText("damaged or incomplete")
})

test("the manual's incident with commits passes the check @long", async ({ page }) => {
  test.slow()
  await page.goto("./?page=builder")
  for (const name of ["Shop: web, API, cache and database", "Shop: Ingress"]) {
    await button(page, "From an example").click()
    await page.getByRole("menuitem", { name }).click()
  }
  await page.getByLabel("Users send requests to").selectOption({ label: "Ingress shop" })
  await button(page, "Deploy from Git").click()
  await openTab(page, "Faults")
  await button(page, "A commit is pushed").click()
  await field(page, "Starts at").fill("90s")
  await field(page, "Replace with").fill("orrery.dev/shop/web:2.1")
  await openTab(page, "Incident")
  await button(page, "Requests fail").click()
  await page.getByLabel("Cost of an own outage").fill("1")
  await openTab(page, "Goals")
  await button(page, "A Service answers 99% of requests again").click()
  await page.getByLabel("Stage of an incident").selectOption("Mitigation")
  await button(page, "Add goal").click()
  await button(page, "The fix is in Git").click()
  await openTab(page, "Solution")
  await button(page, "Add a command").click()
  await field(page, "Command 1").fill("cd app && git pull && git revert --no-edit HEAD && git push")
  await openTab(page, "Check")
  await expect(page.getByTestId("check-summary")).toContainText("Doing nothing fails and the solution passes.", {
    timeout: 300_000,
  })
})

test("forms start a fault on a condition and aim it at the node of some Pods @slow", async ({ page }) => {
  await page.goto("./?page=builder")
  await scriptBadRelease(page)
  await button(page, "Add fault").click()
  await button(page, "Power is cut").click()
  await page.getByLabel("Trigger").selectOption("On a condition")
  await page.getByLabel("Condition", { exact: true }).selectOption("A workload has gained ready replicas")
  await field(page, "More than").fill("4")
  await page.getByLabel("Target").selectOption("The node of these Pods")
  await field(page, "Label selector").fill("tier=web")
  await expect(yaml(page)).toHaveValue(/when: workload\('Deployment', 'nginx', 'default'\).ready > 4/)
  await expect(yaml(page)).toHaveValue(/\{\{ pods\('tier=web'\)\[0\].node \}\}/)
  await expect(button(page, /the node of tier=web/)).toBeVisible()
  await page.getByLabel("Trigger").selectOption("After another step")
  await expect(yaml(page)).toHaveValue(/after: release/)
  await expect(yaml(page)).not.toHaveValue(/when: workload/)
})

test("the check warns of a lazy repair, and names a command that does not end @long", async ({ page }) => {
  await page.goto("./?page=builder")
  await button(page, "From an example").click()
  await page.getByTestId("example-web").click()
  await openTab(page, "Faults")
  await button(page, "Run a command").click()
  await field(page, "Command").fill("kubectl set image deployment/nginx nginx=nginx:0.0; kubectl delete rs --all")
  await openTab(page, "Goals")
  await button(page, "A condition of your own").click()
  await yaml(page).fill(
    (await yaml(page).inputValue()).replace(
      /goals:[^]*/,
      'goals:\n  - {name: quiet, since: change, within: 1m, stable: 10s, expect: "pods().all(p, p.ready)"}\n',
    ),
  )
  await openTab(page, "Check")
  await expect(page.getByTestId("lazy-repairs")).toContainText("Scaling down to zero passes.", { timeout: 60_000 })
  await yaml(page).fill((await yaml(page).inputValue()).replace("kubectl set image", "yes; kubectl set image"))
  await expect(page.getByTestId("check-summary")).toContainText(/finish. this command did not end.*: yes;/i, {
    timeout: 60_000,
  })
})

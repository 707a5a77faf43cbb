import { join } from "node:path"
import { expect, test } from "@playwright/test"
import { clickInStep, reachInStep } from "./support/course.ts"
import { Terminal } from "./support/terminal.ts"

const folder = join(import.meta.dirname, "inputs/authoring")

// A lesson controls the clock itself, so this test plays on the wall clock.
test("a project's requirements are met in any order, and a failed attack is undone and repeated @long", async ({
  page,
}) => {
  test.slow()
  await page
    .context()
    .route("/project/**", (route) => route.fulfill({ path: join(folder, new URL(route.request().url()).pathname) }))
  await page.goto("/?lesson=/project/lesson.md")
  await expect(page.getByTestId("requirements-met")).toContainText("0 of 2")
  await page.getByTestId("requirement-exposed").getByTestId("check").click()
  await expect(page.getByTestId("why-not")).toContainText("No Service web")
  const terminal = await new Terminal(page).open()
  await terminal.run("kubectl create configmap owner")
  await expect(page.getByTestId("requirement-described")).toHaveAttribute("data-state", "met")
  await page.reload()
  await expect(page.getByTestId("requirements-met")).toContainText("1 of 2")
  await (await new Terminal(page).open()).run("kubectl expose deployment web --port=80")

  await clickInStep(page, "start-attack")
  await expect(page.getByTestId("attack-report")).toHaveText("1 of 2 tests passed.")
  await expect(page.getByTestId("attack-serves")).toContainText("The only Pod was killed")
  await page.getByTestId("try-again").click()
  await expect(page.getByTestId("start-attack")).toHaveText("Test again")
  await expect(page.getByTestId("attack-serves")).toHaveAttribute("data-state", "failed")
  await terminal.focus()
  await terminal.run("kubectl scale deployment web --replicas=3 && kubectl rollout status deployment web")
  await page.getByTestId("start-attack").click()
  await expect(await reachInStep(page.getByTestId("earned"))).toContainText("3 of 3")
})

test("a race ends on its picture, and a link replays it @slow", async ({ page }) => {
  await page
    .context()
    .route("/race/**", (route) => route.fulfill({ path: join(folder, new URL(route.request().url()).pathname) }))
  await page.goto("/?lesson=/race/lesson.md")
  await clickInStep(page, "start-attack")
  await expect(page.getByTestId("attack-report")).toHaveText("1 of 1 tests passed.")
  await expect(page.getByTestId("diagram-view")).toHaveAttribute("data-view", "cluster")
  await expect(page.getByTestId("served-users:large")).toBeVisible()
  const lost = await page.getByTestId("lost-users").innerText()
  expect(lost).not.toMatch(/^0 /)
  await page.getByTestId("share-replay").click()
  await expect(page.getByTestId("share-link")).toHaveValue(/#orrery/)
  const link = await page.getByTestId("share-link").inputValue()

  const other = await page.context().newPage()
  await page.close()
  await other.goto(link)
  // With reduced motion, the replay waits at its start.
  await expect(other.getByTestId("card-users")).toHaveAccessibleName(/none yet/)
  await expect(other.locator('[data-box="node-1"]')).toHaveCount(0)
  await other.getByTestId("play").click()
  await expect(other.getByTestId("lost-users")).toHaveText(lost)
})

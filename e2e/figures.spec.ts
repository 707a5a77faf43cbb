import { expect, test } from "./support/fixtures.ts"
import { chooseAction, expectAccessible } from "./support/page.ts"

test("an incident's graph tells its shape, has a table, and is read and rewound by keyboard @slow", async ({
  page,
}) => {
  await page.goto("/?scenario=incident-b2-48213")
  const graph = page.getByRole("slider", { name: "Errors" })
  await expect(graph).toHaveAccessibleDescription(
    /All 3 series.* 0% until 12:04:0\d, then rose to .*3 commits are marked/,
    { timeout: 60_000 },
  )
  await expect(page.getByRole("table", { name: "Errors, as a table" }).getByRole("columnheader")).toHaveText([
    "Time",
    "/",
    "/account",
    "/search",
  ])
  for (const key of ["Home", "PageUp", "PageUp", "PageUp", "ArrowDown", "ArrowDown"]) await graph.press(key)
  await expect(graph).toHaveAttribute("aria-valuetext", /^12:0[23]:\d\d\. \/account 0%/)
  await expect(page.getByTestId("readout")).toContainText("/account0%")
  const time = await page.getByTestId("readout").locator("strong").innerText()
  await graph.press("Enter")
  await expect(page.getByTestId("clock")).toHaveText(time)
  await graph.press("Escape")
  await expect(page.getByTestId("readout")).toBeHidden()
  await expectAccessible(page)

  await page.emulateMedia({ forcedColors: "active" })
  const swatches = page.getByTestId("legend").locator("path")
  const dashes = await swatches.evaluateAll((paths) => paths.map((path) => getComputedStyle(path).strokeDasharray))
  expect(dashes.length).toBeGreaterThanOrEqual(3)
  expect(new Set(dashes).size).toBe(dashes.length)
  // Otherwise the browser paints the page's background behind the letter, which has the same colour.
  await expect(page.getByTestId("releases").getByText("A", { exact: true })).toHaveCSS("forced-color-adjust", "none")
})

test("an experiment announces its outcome, and its history is read by keyboard @slow", async ({ page }) => {
  await page.goto("/?page=course")
  await page.getByTestId("scenario-file").setInputFiles("lessons/50-probes/period.yaml")
  const run = page.getByTestId("experiment")
  await expect(run).toHaveAttribute("data-status", "done")
  const outcome = page.getByTestId("experiment-outcome")
  await expect(outcome).toBeEmpty()
  const region = await outcome.elementHandle()
  await page.getByRole("slider", { name: "periodSeconds" }).press("ArrowLeft")
  await expect.poll(() => region?.textContent()).toMatch(/^\d+ requests fail with periodSeconds 9\./)

  await run.getByRole("button", { name: "All charts" }).click()
  const chart = run.getByRole("slider", { name: "This run" })
  await expect(chart).toHaveAccessibleDescription(/A Pod breaks at 5 s.*Ready until \d+ s, then Not ready/)
  await expect(run.getByRole("rowheader")).toHaveCount(3)
  await chart.press("ArrowRight")
  await expect(chart).toHaveAttribute("aria-valuetext", "5 s. Actions. A Pod breaks")
  for (const key of ["ArrowDown", "ArrowRight"]) await chart.press(key)
  await expect(page.getByTestId("readout")).toContainText(/Requests\d+ failures/)

  await page.emulateMedia({ forcedColors: "active" })
  await expect(run.locator(".history-edge[data-look=notReady]").first()).toHaveCSS("stroke-dasharray", "6px, 3px")
  await expect(run.locator(".history-edge[data-look=ready]")).toHaveCount(0)
})

test("in the History view, Enter rewinds, plus zooms in, and Enter on a mark asks why @slow", async ({
  page,
  cluster,
}) => {
  await chooseAction(page, "node-2", "host/crash")
  await cluster.advance(70)
  await page.getByTestId("view-history").click()
  const chart = page.getByTestId("history-view").getByRole("slider")
  await expect(chart).toHaveAccessibleDescription(/Node node-2: Ready until .*, then Unknown/)
  for (const key of ["ArrowRight", "Enter", "+"]) await chart.press(key)
  await expect(page.getByTestId("history-playhead")).toBeAttached()
  await page.getByRole("button", { name: "Reset zoom" }).click()
  await expect(chart).toHaveAccessibleDescription(/then Unknown/)
  for (const key of ["ArrowDown", "ArrowDown", "End", "ArrowLeft", "ArrowLeft"]) await chart.press(key)
  await expect(chart).toHaveAttribute("aria-valuetext", /Node node-2.*Heartbeat overdue.*Press Enter to ask why/)
  await chart.press("Enter")
  await expect(page.getByTestId("why")).toBeVisible()
})

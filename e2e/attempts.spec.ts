import { mkdirSync, readFileSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test, type Page } from "@playwright/test"
import { previewSite } from "../src/cli/site/preview.ts"
import { readSite, type SiteFiles } from "../src/tooling/site/files.ts"
import { skipSlowMotion } from "./support/engine-driver.ts"
import { closeServers, serve } from "./support/hosting.ts"
import { expectAccessible } from "./support/page.ts"
import { Terminal } from "./support/terminal.ts"

test.beforeEach(({ page }) => skipSlowMotion(page))
test.afterEach(closeServers)

let site: SiteFiles

function publish(directory: string): void {
  site = previewSite(readSite("e2e/output/site"), directory, () => undefined)()
}

async function openCourse(page: Page, directory: string): Promise<string> {
  publish(directory)
  const url = await serve(() => site)
  await page.goto(url)
  await page.getByTestId("student-name").fill("Zoë Müller")
  await page.getByTestId("student-name").press("Enter")
  return url
}

async function run(page: Page, line: string): Promise<void> {
  await expect(page.getByTestId("play-clock")).toBeVisible()
  await (await new Terminal(page).open()).submit(line)
}

async function pressTwice(page: Page, name: string): Promise<void> {
  await page.getByRole("button", { name }).click()
  await page.getByRole("button", { name }).click()
}

/** Starts a drill that is running in another tab. */
async function startSeparateRun(page: Page, url: string, id: string): Promise<void> {
  await skipSlowMotion(page)
  await page.goto(`${url}?page=course`)
  await page.getByTestId(`assignment-${id}`).click()
  await page.getByRole("button", { name: "Start a separate run" }).click()
  await page.getByTestId("play-scenario").click()
}

/** Hands in from the course home, and adds the file to the class sheet. */
async function handInAndGrade(page: Page, url: string): Promise<void> {
  await page.getByTestId("syllabus").getByTestId("hand-in").click()
  const download = page.waitForEvent("download")
  await page.getByRole("button", { name: "Download file" }).click()
  const file = test.info().outputPath("zoe.hand-in.json")
  await (await download).saveAs(file)
  await page.goto(`${url}?grade`)
  await page.getByTestId("grading").locator("input[type=file]").setInputFiles(file)
}

test("the palette offers faults in the sandbox, but not on a course's site @long", async ({ page }) => {
  const searchIn = async (url: string) => {
    await page.goto(`${url}?sandbox`)
    await page.getByTestId("card-node-1").waitFor()
    await page.keyboard.press("Control+k")
    await page.getByTestId("palette-query").fill("inject faults")
    return page.getByRole("option", { name: "Inject faults" })
  }
  await expect(await searchIn("/")).toBeVisible()
  await expect(await searchIn(await openCourse(page, "e2e/inputs/graded-drill"))).toBeHidden()
})

test("an assigned drill has no preview, and a run after its debrief is practice @slow", async ({ page }) => {
  const url = await openCourse(page, "e2e/inputs/graded-drill")
  const [note, item] = [page.getByTestId("attempt-note"), page.getByTestId("assignment-no-endpoints")]
  await item.click()
  await expect(note).toContainText("Attempt 1: counts")
  await expect(page.getByTestId("front").getByRole("button")).toHaveCount(1)
  await expect(page.getByTestId("front")).toContainText(/Time limit: \d+ minutes/)
  await page.getByTestId("play-scenario").click()
  await expect(page.getByTestId("play-clock")).toBeVisible()
  for (const control of ["instructor", "reveal", "rehearse"]) await expect(page.getByTestId(control)).toBeHidden()
  await pressTwice(page, "Give up")
  await expect(page.getByTestId("drill-debrief")).toContainText("The Service had two errors")
  await page.getByRole("button", { name: "Run again as practice" }).click()
  await expect(note).toContainText("Practice: does not count for your course You have already seen the answer.")
  await run(page, "sleep 5; kubectl delete service web; kubectl expose deployment web --port=80 --target-port=8080")
  await new Terminal(page).expectText("exposed")
  await page.getByTestId("decide").click()
  await expect(page.getByTestId("verdict")).toContainText("10 of 10")
  await page.getByTestId("lessons").click()
  await expect(item).toContainText(/Further runs are practice.*0\/10/)
  await handInAndGrade(page, url)
  await page.getByRole("button", { name: "0/10" }).click({ timeout: 90_000 })
  await expect(page.getByRole("region", { name: "Details" })).toContainText("10 of 10 does not count")
})

test("a run is practice if another tab showed the answer while its question was open @slow", async ({
  page,
  context,
}) => {
  const url = await openCourse(page, "e2e/inputs/graded-drill")
  await page.getByTestId("assignment-no-endpoints").click()
  await page.getByTestId("play-scenario").click()
  await expect(page.getByTestId("play-clock")).toBeVisible()
  const other = await context.newPage()
  await startSeparateRun(other, url, "no-endpoints")
  await expect(other.getByText("End your unfinished attempt?")).toBeVisible()
  await pressTwice(page, "Give up")
  await expect(page.getByTestId("drill-debrief")).toContainText("The Service had two errors")
  await other.getByRole("button", { name: "Start a new run" }).click()
  await expect(other.getByTestId("attempt-note")).toContainText("You have already seen the answer.")
})

const drill = `apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: spaces}
spec:
  title: Namespaces
  cluster: {profile: 3, zones: 1, nodes: 1}
  goals:
  - {name: a, within: 10m, stable: 1s, points: 2, expect: "exists('Namespace', 'a')"}
  - {name: b, within: 10m, stable: 1s, points: 2, expect: "exists('Namespace', 'b')"}
  hints: [{cost: 1, text: Create a.}]
  debrief: Both were missing.
`

/** Writes a course that assigns the drill on these terms, and returns its folder. */
function courseWith(terms: string, scenario = drill): string {
  const directory = test.info().outputPath("course")
  mkdirSync(directory, { recursive: true })
  writeFileSync(join(directory, "spaces.yaml"), scenario)
  writeFileSync(join(directory, "index.yaml"), `{id: c, tracks: [{title: A, items: [{path: spaces.yaml, ${terms}}]}]}`)
  return directory
}

test("a new run asks before it replaces the points of the last attempt @slow", async ({ page }) => {
  await openCourse(page, courseWith("attempts: 2, counts: last"))
  await page.getByTestId("assignment-spaces").click()
  await page.getByTestId("play-scenario").click()
  await run(page, "sleep 2; kubectl create namespace a; kubectl create namespace b")
  await page.getByRole("button", { name: "Start attempt 2" }).click()
  await page.getByRole("button", { name: "Keep my points" }).click()
  await expect(page.getByTestId("verdict")).toContainText("4 of 4")
  await page.getByTestId("lessons").click()
  await expect(page.getByTestId("assignment-spaces")).toContainText(/1 attempt left.*4\/4/)
})

test("giving up while viewing the past keeps the points of the present @slow", async ({ page }) => {
  await openCourse(page, courseWith("weight: 1", `${drill}  timeline: [{name: hello, at: 0s, do: {say: Hello}}]\n`))
  await page.getByTestId("assignment-spaces").click()
  await page.getByTestId("play-scenario").click()
  await run(page, "sleep 2; kubectl create namespace a")
  await expect(page.getByTestId("goal-a")).toHaveAttribute("data-state", "passed")
  await page.getByRole("listitem").filter({ hasText: "Hello" }).getByRole("button").click()
  await expect(page.getByTestId("to-present")).toBeVisible()
  await pressTwice(page, "Give up")
  await expect(page.getByTestId("attempt-note")).toContainText("It earned 2 of 4 points")
})

test("the course home tells a finished attempt from a rewind and from practice @slow", async ({ page }) => {
  await openCourse(page, courseWith("weight: 1", `${drill}  timeline: [{name: hello, at: 0s, do: {say: Hello}}]\n`))
  const row = page.getByTestId("assignment-spaces")
  await row.click()
  await page.getByTestId("play-scenario").click()
  await run(page, "sleep 2; kubectl create namespace a")
  await expect(page.getByTestId("goal-a")).toHaveAttribute("data-state", "passed")
  await pressTwice(page, "Give up")
  await expect(page.getByTestId("attempt-note")).toContainText("It earned 2 of 4 points")
  await page.getByRole("listitem").filter({ hasText: "Hello" }).getByRole("button").first().click()
  await expect(page.getByTestId("to-present")).toBeVisible()
  await page.getByTestId("lessons").click()
  await expect(row).toContainText("2/4")
  await expect(row).not.toContainText("resume")

  await row.click()
  await page.getByTestId("play-scenario").click()
  await expect(page.getByTestId("attempt-note")).toContainText("Practice")
  await page.getByTestId("lessons").click()
  await expect(row).toContainText("Practice run: resume")
  await row.click()
  await run(page, "sleep 2; kubectl create namespace a; kubectl create namespace b")
  await expect(page.getByTestId("verdict")).toContainText("4 of 4")
  await page.getByTestId("lessons").click()
  await expect(row).toContainText("2/4")
})

test("an exam asks too, and declining uses no attempt @slow", async ({ page }) => {
  await openCourse(page, courseWith("attempts: 2, counts: last", `${drill}  exam: {}\n`))
  await page.getByTestId("assignment-spaces").click()
  await page.getByRole("button", { name: "Start exam" }).click()
  await expect(page.getByRole("button", { name: "Fast-forward" })).toBeVisible()
  await (await new Terminal(page).open()).submit("sleep 2; kubectl create namespace a; kubectl create namespace b")
  await expect(page.getByTestId("attempt-note")).toContainText("It earned 4 of 4 points")
  await expect(page.getByTestId("exam")).toContainText("choose Hand in on the course home")
  await page.goto(new URL("?scenario=spaces", page.url()).href)
  // The finished attempt is not offered for continuing.
  await page.getByRole("button", { name: "Start exam" }).click()
  await page.getByRole("button", { name: "Keep my points" }).click()
  await page.goto(new URL("?page=course", page.url()).href)
  await expect(page.getByTestId("assignment-spaces")).toContainText(/1 attempt left.*4\/4/)
})

test("the end of an abandoned run shows no debrief until the next attempt has ended @slow", async ({
  page,
  context,
}) => {
  const url = await openCourse(page, courseWith("weight: 1"))
  await page.getByTestId("assignment-spaces").click()
  await page.getByTestId("play-scenario").click()
  await expect(page.getByTestId("play-clock")).toBeVisible()
  const other = await context.newPage()
  await startSeparateRun(other, url, "spaces")
  await other.getByRole("button", { name: "Start a new run" }).click()
  await expect(page.getByTestId("attempt-note")).toContainText("Attempt 1 is over")
  await pressTwice(page, "Give up")
  await expect(page.getByTestId("attempt-note")).toContainText("The debrief stays closed")
  await page.reload()
  await expect(page.getByTestId("attempt-note")).toContainText("The debrief stays closed")
  await run(other, "sleep 2; kubectl create namespace a; kubectl create namespace b")
  await expect(other.getByTestId("attempt-note")).toContainText("Attempt 2 is over It earned 4 of 4 points")
  await expect(page.getByTestId("drill-debrief")).toContainText("Both were missing.")
})

test("the debrief waits for the last attempt, a rewind earns nothing, and the points reach a gradebook @slow", async ({
  page,
}) => {
  const directory = courseWith("attempts: 3")
  const url = await openCourse(page, directory)
  const [note, item] = [page.getByTestId("attempt-note"), page.getByTestId("assignment-spaces")]
  await item.click()
  await page.getByTestId("play-scenario").click()
  await page.getByTestId("hint-0").click()
  await pressTwice(page, "Give up")
  await expect(note).toContainText("Attempt 1 is over")
  await page.reload()
  await expect(note).toContainText("The debrief opens after your last attempt")
  await expect(page.getByText("Both were missing")).toBeHidden()
  await expectAccessible(page)

  await page.getByRole("button", { name: "Start attempt 2" }).click()
  await expect(note).toContainText(/Attempt 2 of 3.*cost 1 point here too/)
  await expect(page.getByTestId("hint-0")).toHaveText("Show hint")
  await run(page, "sleep 2; kubectl create namespace a")
  await expect(page.getByTestId("goal-a")).toHaveAttribute("data-state", "passed")
  await pressTwice(page, "Give up")
  await pressTwice(page, "Show the debrief")
  await expect(page.getByText("Both were missing")).toBeVisible()
  await page.getByTestId("to-beginning").click()
  await (await new Terminal(page).open()).submit("sleep 2; kubectl create namespace a; kubectl create namespace b")
  await page.getByTestId("go-on").click()
  await expect(page.getByTestId("verdict")).toContainText("3 of 4")
  await expect(note).toContainText("It earned 1 of 4 points")
  await page.getByTestId("lessons").click()
  await expect(item).toContainText("1/4")
  await expect(item).not.toContainText("may change")
  await page.goto("about:blank")
  writeFileSync(join(directory, "spaces.yaml"), drill.replace("'b'", "'c'"))
  publish(directory)
  await page.goto(`${url}?page=course`)
  await expect(item).toContainText("your points may change")

  await handInAndGrade(page, url)
  await expect(page.getByRole("button", { name: /^1\/4/ })).toBeVisible({ timeout: 90_000 })
  await page
    .getByTestId("grading")
    .locator("input[type=file]")
    .setInputFiles("src/worker/fixtures/gradebooks/canvas.csv")
  await expect(page.getByTestId("gradebook")).toContainText("Students who got one: 1 of 5")
  await expectAccessible(page)
  const download = page.waitForEvent("download")
  await page.getByRole("button", { name: "Download the filled gradebook" }).click()
  expect(readFileSync(await (await download).path(), "utf8")).toContain("Section A,17.50,1.25,12.50,87.50")

  const german =
    "Vorname;Nachname;Aufgabe: spaces (Punktwert);Test: spaces (Punktwert)\nBo;Li;-;-\nZoë Ida;Müller;-;9,00\n"
  const gradebook = page.getByTestId("gradebook")
  const save = gradebook.getByRole("button", { name: "Download the filled gradebook" })
  await gradebook
    .locator("input[type=file]")
    .setInputFiles({ name: "de.csv", mimeType: "text/csv", buffer: Buffer.from(german) })
  for (const heading of ["Vorname", "Nachname"])
    await gradebook.getByLabel(`Fill in ${heading} with`).selectOption("Has the student's name")
  await expect(gradebook.getByRole("status")).toContainText("cannot tell from the name alone")
  await expect(save).toBeDisabled()
  await gradebook.getByLabel("Fill in Aufgabe").selectOption("spaces")
  await gradebook.getByLabel("Maximum grade of Aufgabe").fill("10")
  for (const name of [/^Flagged/, /^Gradebook/]) await page.getByRole("button", { name }).click()
  await gradebook.getByLabel("Row of Zoë Müller").selectOption("Zoë Ida Müller")
  await expectAccessible(page)
  await gradebook.getByRole("button", { name: "Pair Zoë Müller" }).click()
  const [paired] = await Promise.all([page.waitForEvent("download"), save.click()])
  expect(readFileSync(await paired.path(), "utf8")).toBe(german.replace("-;9", "2,50;9"))
  const stored = (): Promise<string> =>
    page.evaluate(() => localStorage.getItem("orrery.course/c/gradebook-pairings") ?? "")
  expect(await stored()).toContain("Zoë Ida Müller")
  await gradebook.getByRole("button", { name: "Undo the pairing of Zoë Müller" }).click()
  await expect(gradebook).toContainText("Students who got one: 0 of 2")
  expect(await stored()).toBe("[]")
})

import { mkdirSync, readFileSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { expect, test, type FrameLocator, type Page } from "@playwright/test"
import { inflateSync, strFromU8, zipSync } from "fflate"
import { fingerprint } from "../src/core/base/hash.ts"
import { readCourse } from "../src/cli/site/course.ts"
import { previewSite } from "../src/cli/site/preview.ts"
import { readSite } from "../src/tooling/site/files.ts"
import { skipSlowMotion } from "./support/engine-driver.ts"
import { clickControl, expectAccessible } from "./support/page.ts"
import { Terminal } from "./support/terminal.ts"
import { closeServers, openPackage, serve } from "./support/hosting.ts"
import { timeout } from "./support/timeout.ts"
import { createCourse } from "../src/cli/course/new-course.ts"

test.beforeEach(({ page }) => skipSlowMotion(page))

const course = {
  "notes/lesson.md": `---
id: notes
title: Notes
minutes: 2
start: [note.yaml]
goals:
- {id: first, expect: "exists('ConfigMap', 'note')"}
- id: second
  since: begun
  expect: exists('ConfigMap', 'second')
  unless:
  - {when: "exists('ConfigMap', 'note')", say: The note exists.}
  - {when: "true", say: The note is gone.}
---
![A square](square.svg)

:::check{goal="first"}
Wait for the note.
:::
:::mark{#begun}
:::
:::check{goal="second"}
Create a second ConfigMap.
:::
:::hint
Use kubectl create.
:::
:::predict{#stays answer="a"}
Does it stay?
- a: It stays
- b: It expires
:::
:::run{until="true"}
Watch.
:::
:::explain{for="stays"}
It stays.
:::
:::debrief
Done.
:::
`,
  "notes/square.svg": '<svg xmlns="http://www.w3.org/2000/svg" width="9" height="9"/>',
  "notes/start/note.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: note}}",
  "shop.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: own-shop}}",
  "tidy.yaml": `apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: tidy}
spec:
  title: Tidy up
  minutes: 3
  manifests: [shop.yaml]
  goals: [{name: gone, expect: "!exists('ConfigMap', 'own-shop')"}]
  debrief: The ConfigMap was **unused**.
`,
}

let directory = ""

test.beforeEach(() => {
  directory = test.info().outputPath("course")
  for (const [path, text] of Object.entries(course)) {
    mkdirSync(dirname(join(directory, path)), { recursive: true })
    writeFileSync(join(directory, path), text)
  }
})

test.afterEach(closeServers)

async function run(page: Page, line: string): Promise<void> {
  await (await new Terminal(page).open()).submit(line)
}

/** The first task passes by itself. */
async function expectSecondTask(page: Page | FrameLocator): Promise<void> {
  const [task, proceed] = [page.getByText("Create a second ConfigMap."), page.getByTestId("continue")]
  await expect(task.or(proceed)).toBeVisible()
  if (await proceed.isVisible()) await proceed.click()
  await expect(task).toBeVisible()
}

test("a lesson from a folder survives a reload, and restarting a step resets text and cluster @slow", async ({
  page,
}) => {
  await page.goto("/?scenario=typo")
  await expect(page.getByTestId("course-error")).toContainText("no lesson or drill named typo")
  await page.getByTestId("course-folder").setInputFiles(directory)
  await expect(page.getByTestId("scenario-tidy")).toContainText("3 min")
  await expectAccessible(page)
  await page.getByTestId("course-search").fill("notes")
  await page.getByRole("list", { name: "Search results" }).locator('[href$="lesson=notes"]').click()
  await expectSecondTask(page)
  await run(page, "kubectl delete configmap note")
  await new Terminal(page).expectText('configmap "note" deleted')
  await page.getByRole("button", { name: "Show hint" }).click()
  await page.getByTestId("check").click()
  await expect(page.getByTestId("why-not")).toContainText("The note is gone.")
  await clickControl(page, "restart-step")
  await expect(page.getByText("Use kubectl create.")).toBeHidden()
  await page.getByTestId("check").click()
  await expect(page.getByTestId("why-not")).toContainText("The note exists.")
  await page.reload()
  await expectSecondTask(page)
  await page.getByTestId("lessons").click()
  await expect(page.getByTestId("course-continue")).toHaveText("Continue: Notes")
})

test("a drill from another origin uses its own files, has a link and ends with a debrief @slow", async ({
  page,
  context,
}) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"])
  const url = await serve(() => readSite(directory), { cors: true })
  await page.goto(`/?scenario=${url}tidy.yaml`)
  await page.getByTestId("copy-course-link").click()
  await expect(page.getByTestId("copy-course-link")).toHaveAccessibleName("Link copied")
  await page.goto(await page.evaluate(() => navigator.clipboard.readText()))
  await page.getByTestId("play-scenario").click()
  await expect(page.getByTestId("play-clock")).toBeVisible()
  await run(page, "kubectl delete configmap own-shop")
  await expect(page.getByTestId("drill-debrief").locator("strong")).toHaveText("unused")
  await expect(page.getByTestId("own-commands")).toContainText("kubectl delete configmap own-shop")
  await expect(page.getByTestId("builtin-shop")).toBeHidden()
  await page.getByTestId("lessons").click()
  await page.getByTestId("scenario-file").setInputFiles(join(directory, "tidy.yaml"))
  await expect(page.getByTestId("builtin-shop")).toBeVisible()
})

test("a sandboxed embed opens a lesson from the site, a URL and a zip, without CORS @long", async ({
  page,
  baseURL,
}) => {
  const files = new Map(readSite(directory))
  files.set("course.zip", Buffer.from(zipSync(Object.fromEntries(files))))
  const url = await serve(() => files)
  const frame = page.frameLocator("iframe")
  for (const lesson of ["pods", "notes/lesson.md", "course.zip#notes"]) {
    const element = `<orrery-cluster lesson="${lesson}" load="eager" sandbox></orrery-cluster>`
    files.set("index.html", Buffer.from(`${element}<script src="${baseURL}/embed.js"></script>`))
    await page.goto(url)
    if (lesson === "pods") await expect(frame.getByTestId("lesson-text")).toContainText("Pod")
    else await expect(frame.getByAltText("A square")).toHaveJSProperty("naturalWidth", 9)
  }
  // An embed shows the course in its pane, and leaves the host's history alone.
  const entries = await page.evaluate(() => history.length)
  await frame.getByTestId("all-lessons").click()
  await frame.getByTestId("open-lessons").click()
  await frame.getByTestId("path-ship").click()
  await frame.getByTestId("lesson-pods").click()
  await expect(frame.getByTestId("lesson-text")).toContainText("Pod")
  expect([page.url(), await page.evaluate(() => history.length)]).toEqual([url, entries])
})

test("a preview shows a saved change @long", async ({ page }) => {
  await page.goto(`${await serve(previewSite(readSite("e2e/output/site"), directory, () => undefined))}?lesson=notes`)
  await expectSecondTask(page)
  writeFileSync(join(directory, "notes/lesson.md"), course["notes/lesson.md"].replace("a second", "another"))
  await expect(page.getByTestId("lesson-text")).toContainText("Create another ConfigMap.")
})

test("a preview of a course keeps its lesson or scenario open, with the new text @long", async ({ page }, info) => {
  const folder = info.outputPath("new-course")
  createCourse(folder)
  const save = (file: string, from: string | RegExp, to: string): void =>
    writeFileSync(join(folder, file), readFileSync(join(folder, file), "utf8").replace(from, to))
  await page.goto(`${await serve(previewSite(readSite("e2e/output/site"), folder, () => undefined))}?page=course`)
  await enterName(page)
  await page.getByTestId("assignment-scaling").click()
  await expect(page.getByTestId("lesson-text")).toContainText("Deployment")
  save("scaling/lesson.md", /\n---\n/, "\n---\nA new sentence.\n\n")
  await expect(page.getByTestId("lesson-text")).toContainText("A new sentence.")

  await page.getByTestId("lessons").click()
  await page.getByTestId("assignment-outage").click()
  await expect(page.getByText("Users cannot reach")).toBeVisible()
  save("drills/outage.yaml", "Users cannot", "Customers cannot")
  await expect(page.getByText("Customers cannot reach")).toBeVisible()
  save("drills/outage.yaml", "minutes:", "minuets:")
  await expect(page.getByText("Customers cannot reach")).toBeHidden()
  await expect(page.getByText(/minuets/).first()).toBeVisible()
  save("drills/outage.yaml", "minuets:", "minutes:")
  await expect(page.getByText("Customers cannot reach")).toBeVisible()
})

const stored = (page: Page): Promise<unknown> => page.evaluate("[API.cmi.core.lesson_status, API.cmi.core.score.raw]")
const suspendData = (page: Page): Promise<string> => page.evaluate("API.cmi.suspend_data")

async function runInPackage(page: Page, line: string, output = "created"): Promise<void> {
  const terminal = page.frameLocator("iframe").frameLocator("iframe").locator(".xterm")
  await terminal.click()
  await page.keyboard.insertText(`clear; ${line}`)
  await page.keyboard.press("Enter")
  await expect(terminal).toContainText(output)
}

/** Waits until the state in the LMS holds a text. */
async function expectSuspended(page: Page, text: string): Promise<void> {
  const state = async (): Promise<string> => {
    const data = await suspendData(page)
    return data && strFromU8(inflateSync(Buffer.from(data, "base64")))
  }
  await expect.poll(state).toContain(text)
}

test("a SCORM package reports partial and final scores, and resumes with its cluster @long", async ({ page }) => {
  const frame = await openPackage(page, readCourse(directory), "all")
  await expectSecondTask(frame)
  await expect(frame.getByText("Create a second ConfigMap.")).toBeInViewport()
  await expect(frame.locator(".xterm")).toBeInViewport()
  await expect.poll(() => stored(page)).toEqual(["incomplete", "50"])
  await runInPackage(page, "kubectl create configmap kept")
  await expectSuspended(page, "configmap kept")
  await page.reload()
  await expectSecondTask(frame)
  await runInPackage(page, "kubectl get configmap kept -o name", "configmap/kept")
  const skip = async (...steps: string[]): Promise<void> => {
    for (const step of steps) {
      await expect(frame.locator(`[data-here] [data-step=${step}]`)).toBeVisible()
      await clickControl(frame, step === "run" ? "ahead" : "leave-out")
    }
  }
  await skip("check", "predict", "run")
  await expect.poll(() => stored(page)).toEqual(["failed", "50"])
  await clickControl(frame, "restart-lesson")
  await frame.getByRole("menuitem", { name: "Press again to restart" }).click()
  await expectSecondTask(frame)
  await runInPackage(page, "kubectl create configmap second")
  await frame.getByTestId("continue").click()
  await skip("predict", "run")
  await expect.poll(() => stored(page)).toEqual(["passed", "100"])
})

test("an attempt too large for the LMS resumes whole in its browser, and at its step in another @long", async ({
  page,
}) => {
  const frame = await openPackage(page, readCourse(directory), "notes")
  await expectSecondTask(frame)
  await expectSuspended(page, '"saved"')
  const noise = Array.from({ length: 400 }, (_, i) => fingerprint(`${i}`, 1)).join("")
  await runInPackage(page, `kubectl create configmap large --from-literal=a=${noise}`)
  await expect.poll(() => page.evaluate(() => Object.keys(localStorage).join())).toContain("orrery.scorm")
  expect((await suspendData(page)).length).toBeLessThanOrEqual(4_096)
  await page.reload()
  await expectSecondTask(frame)
  await runInPackage(page, "kubectl get configmap large -o name", "configmap/large")
  await page.addInitScript(() => localStorage.clear())
  await page.reload()
  await expect(frame.getByText("you continue in a new one")).toBeVisible()
  await expect(frame.getByText("Create a second ConfigMap.")).toBeVisible()
  expect(await stored(page)).toEqual(["incomplete", "50"])
})

const term = "e2e/inputs/authoring"

test("a package draws an exam from the name in the LMS, and resumes it @long", async ({ page }) => {
  const frame = await openPackage(page, readCourse(term), "final")
  await expect(frame.getByTestId("task-job-parallel")).toBeVisible()
  await runInPackage(page, "kubectl create configmap kept")
  await expectSuspended(page, "configmap kept")
  await page.reload()
  await expect(frame.getByTestId("task-job-parallel")).toBeVisible()
  await runInPackage(page, "kubectl get configmap kept -o name", "configmap/kept")
  expect(await stored(page)).toEqual(["incomplete", "0"])
})

test("a package resumes an incident @long", async ({ page }) => {
  const frame = await openPackage(page, readCourse("e2e/inputs/graded-work"), "on-call")
  const giveUp = frame.getByRole("button", { name: "Give up" })
  await giveUp.waitFor()
  await runInPackage(page, "kubectl create configmap kept")
  await expectSuspended(page, "configmap kept")
  await page.reload()
  await giveUp.waitFor({ timeout: timeout(90) })
  await runInPackage(page, "kubectl get configmap kept -o name", "configmap/kept")
})

async function enterName(page: Page): Promise<void> {
  await page.getByTestId("student-name").fill("Student 1")
  await page.getByRole("button", { name: "Save", exact: true }).click()
  await expect(page.getByTestId("student")).toContainText("Student 1")
}

test("an imported syllabus asks for a name once, and draws from it @long", async ({ page }) => {
  await page.goto("/?page=course")
  await page.getByTestId("course-folder").setInputFiles(term)
  await expect(page.getByTestId("syllabus-continue")).toHaveText("Start: Pods and sidecars")
  await expect(page.getByTestId("open-instructors")).toBeHidden()
  await expectAccessible(page)
  await page.getByTestId("assignment-tidy").click()
  await expect(page.getByTestId("course-error")).toContainText("Enter your name first")
  await enterName(page)
  await page.getByTestId("assignment-tidy").click()
  await expect(page.getByText("Attempt 1: counts for your course")).toBeVisible()
  await page.getByTestId("play-scenario").click()
  await expect(page.getByText("Delete the ConfigMap blue")).toBeVisible()
  await run(page, "kubectl delete configmap blue")
  await expect(page.getByTestId("own-commands")).toBeVisible()
  await expect.poll(() => page.evaluate(() => localStorage.getItem("orrery.runs"))).toContain('"draw":"2026/student 1"')
  await page.getByTestId("lessons").click()
  await expect(page.getByTestId("syllabus-progress")).toHaveText("1 of 7 assignments completed")
  await page.goto("/?scenario=final")
  await expect(page.getByRole("textbox", { name: /name/ })).toHaveValue("Student 1")
})

test("a syllabus works from a URL, a zip and a preview @long", async ({ page }) => {
  const files = new Map(readSite(term))
  files.set(
    "plain-lesson/lesson.md",
    Buffer.from(String(files.get("plain-lesson/lesson.md")).replace("goals:", "start: []\ngoals:")),
  )
  files.set("term.zip", Buffer.from(zipSync(Object.fromEntries(files))))
  const url = await serve(() => files, { cors: true })
  for (const source of ["index.yaml", "term.zip"]) {
    await page.goto(`/?lesson=${url}${source}`)
    await expect(page.getByTestId("syllabus").getByRole("listitem")).toHaveCount(7)
    await page.getByTestId("assignment-two").click()
    await expect(page.getByTestId("lesson-text")).toContainText("Create the Pod")
    await page.getByTestId("lessons").click()
    await page.getByTestId("assignment-pods").click()
    await expect(page.getByTestId("lesson-text")).toContainText("A Pod can hold both")
    await page.getByTestId("lessons").click()
    await page.getByRole("button", { name: "Remove course" }).click()
    await page.getByRole("button", { name: "Remove it?" }).click()
    await expect(page.getByTestId("syllabus")).toBeHidden()
    await expect(page.getByTestId("lesson-two")).toBeHidden()
  }
  await page.goto(await serve(previewSite(readSite("e2e/output/site"), term, () => undefined)))
  await enterName(page)
  await page.getByTestId("assignment-on-call").click()
  await expect(page).toHaveURL(/incident-a1-744876057/)
  await page.getByTestId("lessons").click()
  await page.getByTestId("assignment-midterm").click()
  await page.getByRole("button", { name: "Start exam" }).click()
  const task = page.getByTestId("task-deploy")
  await task.locator("summary").click()
  await expect(task).toContainText(/with [2-5] replicas/)
  await expect(task.getByTestId("manifest")).toContainText(/metadata:\s{2}name:\sapi/)
})

// Follows each guide in the page, with the guide's own examples, and saves its pictures in docs/pictures/.
import { appendFileSync } from "node:fs"
import { join } from "node:path"
import type { Page } from "playwright"
import { createCourse } from "../../src/cli/course/new-course.ts"
import { createLesson } from "../../src/cli/templates.ts"
import { examplesIn } from "../../src/dev/testing/guide.ts"
import { renderPage } from "../../src/tooling/manual/page.ts"
import { clickInStep, reachInStep } from "../support/course.ts"
import { EngineDriver, skipSlowMotion } from "../support/engine-driver.ts"
import { pressShortcut } from "../support/keyboard.ts"
import { waitForStableRendering } from "../support/page.ts"
import { Terminal } from "../support/terminal.ts"
import { classBoard } from "./class-board.ts"
import { closeEditor, newCoursePage, newPage, type Setup } from "./pages.ts"
import type { Locator } from "@playwright/test"
import { web } from "../../src/worker/fixtures/web.ts"
import { readPage } from "../../src/tooling/manual/sources.ts"

function exampleOf(guide: string, language: string): string {
  const example = examplesIn(readPage(guide)).find((each) => each.language === language)
  if (!example) throw new Error(`${guide}.md has no ${language} example`)
  return example.text
}

async function saveAndClose(page: Page, name: string, part?: Locator): Promise<void> {
  const path = `docs/pictures/${name}.webp`
  await page.mouse.move(0, 0)
  await waitForStableRendering(page)
  await (part ?? page).screenshot({ path, type: "webp", quality: 55 })
  await page.close()
  console.log(`Wrote ${path}`)
}

async function openSandbox(
  setup: Setup,
  width: number,
): Promise<{ page: Page; cluster: EngineDriver; terminal: Terminal }> {
  const page = await newPage(setup, { viewport: { width, height: 760 } })
  const cluster = await EngineDriver.open(page, "./?sandbox")
  await cluster.drawOnlyResults()
  const terminal = new Terminal(page, cluster)
  await terminal.focus()
  return { page, cluster, terminal }
}

async function firstLesson(setup: Setup): Promise<void> {
  const page = await newPage(setup)
  await page.goto("./?lesson=start")
  await page.getByRole("button", { name: "Delete Pod" }).first().click()
  await page.getByText("The shop is still up.").first().waitFor()
  await page.getByText("started this Pod").waitFor()
  await saveAndClose(page, "first-lesson")
}

async function why(setup: Setup): Promise<void> {
  const { page, cluster, terminal } = await openSandbox(setup, 1200)
  for (const { text } of renderPage("docs/guides/learning.md", readPage("learning")).examples.flat()) {
    await terminal.run(text.trim())
    await cluster.advance(5)
  }
  await page
    .getByTestId(/^card-pods\/default\/web-/)
    .first()
    .click()
  await closeEditor(page)
  await pressShortcut(page, "w")
  await page.getByTestId("sentence").first().waitFor()
  await cluster.waitForFrames(5)
  await saveAndClose(page, "why")
}

async function history(setup: Setup): Promise<void> {
  const { page, cluster } = await openSandbox(setup, 1000)
  await closeEditor(page)
  await cluster.run("kubectl apply -f -", 20, web)
  const flow = {
    id: "users",
    target: "web",
    rate: 2,
    path: "/",
    timeoutMillis: 2_000,
    from: "inside",
    keepAlive: false,
  } as const
  await cluster.act({ type: "traffic/start", ...flow }, 60)
  await cluster.act({ type: "host/crash", host: "node-2" }, 600)
  await page.getByTestId("view-history").click()
  await page.locator('[data-mark="eviction"]').waitFor()
  await saveAndClose(page, "history", page.getByTestId("history-view"))
}

async function experiment(setup: Setup): Promise<void> {
  const page = await newPage(setup)
  await page.goto("./rollout/index.html")
  const element = page.locator('[experiment="period.yaml"]')
  await element.scrollIntoViewIfNeeded()
  const figure = element.frameLocator("iframe")
  await figure.getByRole("slider", { name: "periodSeconds" }).fill("2")
  await figure.getByRole("slider", { name: "periodSeconds" }).blur()
  await figure.locator('[data-testid="experiment"][data-status="done"]').waitFor()
  await saveAndClose(page, "experiment", element)
}

async function courseHome(setup: Setup): Promise<void> {
  const directory = join(setup.folder, "term")
  createCourse(directory)
  appendFileSync(join(directory, "index.yaml"), exampleOf("teaching", "yaml"))
  const page = await newCoursePage(setup, directory)
  await page.setViewportSize({ width: 1120, height: 790 })
  await page.goto("./?page=course")
  await page.getByTestId("student-name").fill("Student 1")
  await page.getByTestId("student-name").press("Enter")
  await page.getByText("Week 3").first().waitFor()
  await saveAndClose(page, "course-home")
}

async function newLesson(setup: Setup): Promise<void> {
  const directory = join(setup.folder, "scaling")
  createLesson(directory)
  const page = await newCoursePage(setup, directory)
  await skipSlowMotion(page)
  await page.goto("./?lesson=scaling")
  await page.getByTestId("choice-b").check()
  await page.getByTestId("guess").click()
  await clickInStep(page, "ahead")
  await page.getByTestId("verdict-spare").waitFor()
  await reachInStep(page.getByTestId("check"))
  const terminal = new Terminal(page)
  await terminal.focus()
  await terminal.run("kubectl scale deployment web --replicas=3")
  await page
    .getByText(/3 wanted, 3 ready|3\/3 ready/)
    .first()
    .waitFor()
  await clickInStep(page, "check")
  await page.getByText("but should be 4.").first().waitFor()
  await saveAndClose(page, "new-lesson")
}

async function firstTest(setup: Setup): Promise<void> {
  const { page, cluster, terminal } = await openSandbox(setup, 1040)
  await closeEditor(page)
  await terminal.focus()
  for (const [, keyword, rest = ""] of exampleOf("contributing", "text").matchAll(/^(\S+) (.*)$/gm)) {
    if (keyword === "$") await terminal.run(rest)
    else if (keyword === "run") await cluster.advance(Number.parseInt(rest))
    else await terminal.expectText(new RegExp(rest))
  }
  await cluster.waitForFrames(5)
  await saveAndClose(page, "first-test")
}

async function requestPath(setup: Setup): Promise<void> {
  const { page, cluster, terminal } = await openSandbox(setup, 1200)
  await cluster.run(
    "kubectl create deployment web --image=nginx:1.27; kubectl expose deployment web --port=80 --target-port=8080",
    1,
  )
  await cluster.run("kubectl run client --image=busybox:1.37 -- sleep 3600", 15)
  await terminal.run("kubectl exec client -- wget -qO- http://web")
  await page.getByTestId("path-offer").click()
  await page.getByTestId("path-field").waitFor()
  await saveAndClose(page, "path", page.getByTestId("path"))
}

/** By the name of the page in docs/. */
export const guides = {
  history,
  experiment,
  "request-path": requestPath,
  async learning(setup: Setup): Promise<void> {
    await firstLesson(setup)
    await why(setup)
  },
  teaching: courseHome,
  "live-class": (setup: Setup): Promise<void> =>
    classBoard(setup, (board) => saveAndClose(board, "class-board", board.getByTestId("stuck-step"))),
  authoring: newLesson,
  contributing: firstTest,
}

import { readdirSync, readFileSync, mkdirSync, rmSync, writeFileSync } from "node:fs"
import { dirname, join } from "node:path"
import { expect, test, type Page } from "@playwright/test"
import type { ClassServer } from "../src/cli/class/class-server.ts"
import { readCourse } from "../src/cli/site/course.ts"
import type { Library } from "../src/teaching/lessons/contract.ts"
import { freePort } from "./support/free-port.ts"
import { joinAs, startClass, startProxy, visit } from "./support/live-class.ts"
import { diagramItem, downloadText, expectAccessible } from "./support/page.ts"
import { Terminal } from "./support/terminal.ts"

const lesson = (id: string, title: string) => `---
id: ${id}
title: ${title}
minutes: 2
cluster: {nodes: 1, zones: 1}
goals:
- id: named
  expect: exists('Pod', 'web')
  unless:
  - {when: "pods().size() > 0", say: "The Pod is called {{ pods()[0].name }}."}
---
:::predict{#stays answer="a"}
Does a Pod keep its name?
- a: It does
- b: It does not
:::
:::check{goal="named"}
Run a Pod named \`web\`.
:::
:::hint
\`\`\`console
kubectl run web --image=nginx
\`\`\`
:::
:::explain{for="stays"}
It does.
:::
`

const files = {
  "index.yaml": "id: room\ntitle: Workshop\ntracks:\n- {title: Today, items: [naming, more]}\n",
  "naming/lesson.md": lesson("naming", "Naming a Pod"),
  "naming/solution.yaml": "steps: [{run: kubectl run web --image=nginx:the-secret-solution}]\n",
  "more/lesson.md": lesson("more", "Another Pod"),
}

let course: Library
let folder: string
let server: ClassServer

// oxlint-disable-next-line no-empty-pattern -- Playwright requires a pattern
test.beforeEach(({}, { outputDir }) => {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(outputDir, "course", name)), { recursive: true })
    writeFileSync(join(outputDir, "course", name), text)
  }
  course = readCourse(join(outputDir, "course"))
  folder = join(outputDir, "class")
})

test.afterEach(async ({ browser }) => {
  for (const context of browser.contexts()) await context.close()
  await server.close()
})

const studentLink = () => server.links.links[0] ?? ""

const handIns = () =>
  readdirSync(folder)
    .filter((name) => !name.startsWith("."))
    .map((name) => readFileSync(join(folder, name), "utf8"))

async function take(page: Page, title: string, answer: string, command: string) {
  await page.getByRole("link", { name: title }).last().click()
  await page.getByText(answer, { exact: true }).click()
  await page.getByRole("button", { name: "Submit answer" }).click()
  const terminal = await new Terminal(page).open()
  await terminal.expectPrompt()
  await terminal.submit(command)
}

const pause = (page: Page) => page.getByRole("button", { name: "Pause" }).first().click()

test("the instructor sees who is stuck, rewinds a student's cluster to the mistake, and grades @slow", async ({
  browser,
}) => {
  test.slow()
  server = await startClass(course, folder)
  const board = await visit(browser, server.boardLink)
  await expect(board.getByTestId("class-link")).toHaveText(studentLink())
  expect(board.url()).not.toContain("#")
  await board.getByRole("button", { name: "Now" }).click()

  const students: Page[] = []
  for (const [name, answer, pod] of [
    ["<b>Ada</b>", "It does not", "wbe"],
    ["Bo", "It does not", "wbe"],
    ["Chen", "It does", "web"],
  ] as const) {
    const page = await visit(browser, studentLink())
    await expect(page.getByTestId("join-class")).toContainText("every command and manifest")
    if (name === "Bo") await expectAccessible(page)
    await joinAs(page, name)
    await take(page, "Naming a Pod", answer, `kubectl run ${pod} --image=nginx`)
    if (pod !== "web") await page.getByRole("button", { name: "Details" }).click()
    await expect(page.getByText(pod === "web" ? "Task completed" : "The Pod is called wbe.")).toBeVisible()
    await pause(page)
    students.push(page)
  }
  const [ada, bo] = students as [Page, Page]
  await bo.getByTestId("raise-hand").click()

  await expect(board.getByTestId("stuck-step")).toContainText("2 students are stuck · Naming a Pod · Step 2 of 2")
  await expect(board.getByTestId("mistake")).toContainText(["2 students: The Pod is called wbe."])
  await expect(board.getByTestId("board-student")).toContainText(["BoHand raised", "<b>Ada</b>", "Chen"])
  await expectAccessible(board)
  await board.getByRole("button", { name: "Lower hand" }).click()
  await expect(bo.getByTestId("raise-hand")).toHaveText("Raise hand")

  await board.getByRole("button", { name: "Predictions" }).click()
  await expect(board.getByTestId("class-prediction").getByRole("listitem")).toHaveText([
    "It does1 of 3",
    "It does not2 of 3",
  ])
  await board.getByRole("button", { name: "Now" }).click()
  const adaInMistake = board.getByTestId("mistake").getByRole("button").first()
  await expect(adaInMistake).toHaveText("<b>Ada</b>")
  await board.getByLabel("Hide names").check()
  await expect(board.getByTestId("board")).not.toContainText(/Ada|Bo\b|Chen/)

  await adaInMistake.click()
  const pane = board.getByTestId("opened-student")
  await expect(pane).toContainText("Student 1")
  await expect(board.getByRole("banner").getByRole("heading", { level: 2 })).toHaveText("A student's cluster")
  await expect(board).toHaveTitle(/^A student's cluster/)
  await expect(pane.getByTestId("student-command")).toContainText(["kubectl run wbe --image=nginxpod/wbe created"])
  const pod = diagramItem(board, "pods/default/wbe")
  await expect(pod).toBeVisible()
  await expectAccessible(board)
  await pane.getByRole("button", { name: "Rewind to before" }).click()
  await expect(pod).toBeHidden()
  await board.getByRole("button", { name: "Continue from here" }).click()
  await (await new Terminal(board).open()).submit("kubectl run by-the-instructor --image=nginx")
  await expect(diagramItem(board, "pods/default/by-the-instructor")).toBeVisible()
  await expect(diagramItem(ada, "pods/default/wbe")).toBeVisible()

  await pane.getByRole("button", { name: "Back to the board" }).click()
  await board.getByLabel("Hide names").uncheck()
  await board.getByRole("button", { name: "Points" }).click()
  await expect(board.getByLabel("Not confirmed by a replay")).toHaveCount(3)
  await board.getByRole("button", { name: "Grade by replay" }).click()
  const csv = await downloadText(board.getByRole("button", { name: "Download CSV" }))
  expect(csv).toMatch(/^Bo,,,ok,0,0,1,not passed/m)
  expect(csv).toMatch(/^Chen,,,ok,1,1,1,passed/m)
  await board.keyboard.press("Escape")
  await expect(board.getByLabel("Not confirmed by a replay")).toHaveCount(0)
  expect(handIns().join()).not.toContain("by-the-instructor")

  await board.getByRole("button", { name: "Now" }).click()
  await adaInMistake.click()
  await expect(pane).toBeVisible()
  await board.reload()
  await expect(board.getByTestId("board")).toBeVisible()
})

test.describe("over plain HTTP", () => {
  test("work goes on while the server is away, and follows it to another address @slow", async ({
    playwright,
    launchOptions,
  }) => {
    test.slow()
    // Unlike localhost, this name gets no service worker.
    const args = [...(launchOptions.args ?? []), "--host-resolver-rules=MAP room.test 127.0.0.1", "--no-proxy-server"]
    const browser = await playwright.chromium.launch({ ...launchOptions, args })
    try {
      const start = (port: number) => startClass(course, folder, port, `http://room.test:${port}/`)
      const [first, second] = [await freePort(), await freePort()]
      server = await start(first)
      const page = await visit(browser, studentLink())
      const assets = (await (await fetch(`http://127.0.0.1:${first}/class/assets.json`)).json()) as string[]
      const downloaded = page.waitForEvent(
        "requestfinished",
        (request) => request.resourceType() === "fetch" && request.url().endsWith(assets.at(-1) ?? ""),
      )
      const code = await joinAs(page, "Ada")
      await downloaded
      await server.close()
      await expect(page.getByTestId("class-button")).toHaveText("Class offline")
      await take(page, "Naming a Pod", "It does", "kubectl run web --image=nginx")
      await expect(page.getByText("Task completed")).toBeVisible()
      server = await start(first)
      await expect.poll(handIns).toEqual([expect.stringContaining("kubectl run web")])

      await server.close()
      await page.getByTestId("lessons").click()
      await take(page, "Another Pod", "It does", "kubectl run web --image=httpd")
      await expect(page.getByText("Task completed")).toBeVisible()
      server = await start(second)
      await page.getByTestId("class-button").click()
      await page.getByLabel("Has the class moved?").fill(studentLink())
      await page.keyboard.press("Enter")
      await expect(page.getByLabel("Your personal code")).toHaveValue(code)
      expect(page.url()).toBe(`http://room.test:${second}/?page=course`)
      await page.keyboard.press("Enter")
      await expect(page.getByTestId("syllabus-total")).toContainText("100%")
      await expect(page.getByTestId("student")).toContainText("Ada")
    } finally {
      await browser.close()
    }
  })
})

test("behind an HTTPS proxy, a student shares only the course, and gets it back with their code @slow", async ({
  browser,
}) => {
  const port = await freePort()
  const proxy = await startProxy(port, "/k8s/")
  try {
    server = await startClass(course, folder, port)
    const early = await visit(browser, `${proxy.url}${new URL(studentLink()).search}`)
    await early.getByTestId("join-class").getByLabel("Your name").fill("Ada")
    await early.keyboard.press("Enter")
    await expect(early.getByRole("alert")).toContainText("does not accept requests from this address")
    await early.context().close()
    await server.close()

    server = await startClass(course, folder, port, proxy.url)
    const page = await visit(browser, studentLink().replace("?", "?sandbox&"))
    const fetched: Promise<string>[] = []
    page.on("response", (response) => fetched.push(response.text().catch(() => "")))
    await page.getByRole("button", { name: "Not now" }).click()
    const terminal = await new Terminal(page).open()
    await terminal.submit("echo private")
    await page.getByTestId("lessons").click()
    await take(page, "Naming a Pod", "It does", "kubectl run web --image=nginx")
    await expect(page.getByText("Task completed")).toBeVisible()
    await pause(page)
    expect(handIns()).toEqual([])
    await page.getByTestId("class-button").click()
    const code = await joinAs(page, "Ada")
    expect(handIns()).toEqual([expect.stringContaining("kubectl run web")])
    expect(handIns().join()).not.toContain("echo private")
    for (const name of readdirSync(folder).filter((each) => !each.startsWith("."))) rmSync(join(folder, name))
    await expect.poll(handIns).toEqual([expect.stringContaining("kubectl run web")])
    expect((await Promise.all(fetched)).some((text) => text.includes("the-secret-solution"))).toBe(false)

    const other = await visit(browser, studentLink())
    await other.getByTestId("join-class").getByLabel("Your name").fill("ada")
    await other.keyboard.press("Enter")
    await expect(other.getByRole("alert")).toContainText("Another student has joined under this name")
    await other.getByRole("button", { name: "I have joined before" }).click()
    await other.getByLabel("Your personal code").fill(code.toLowerCase())
    await other.keyboard.press("Enter")
    await expect(other.getByTestId("syllabus-total")).toContainText("50%")
    await expect(page.getByTestId("class-status")).toContainText("is now used in another browser")

    await other.getByRole("button", { name: "Change name" }).click()
    await other.getByTestId("student-name").fill("Bo")
    await other.keyboard.press("Enter")
    await expect(other.getByTestId("class-button")).toHaveText("Work not sent")

    await other.goto(`${proxy.url}?page=class`)
    await expect(other.getByRole("alert")).toContainText("Only the instructor can see the board")
    await other.goto(server.boardLink)
    await other.getByRole("button", { name: "Now" }).click()
    await expect(other.getByTestId("board-student")).toContainText(["Ada"])
  } finally {
    proxy.close()
  }
})

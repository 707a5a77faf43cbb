// Presses every control that a student has in graded work, shortly before its time limit.
import { expect, test, type Page } from "@playwright/test"
import { previewSite } from "../src/cli/site/preview.ts"
import { hashString } from "../src/core/base/hash.ts"
import type { Json, JsonObject } from "../src/core/base/json.ts"
import { readSite } from "../src/tooling/site/files.ts"
import { runsEveryCase, seed } from "../src/tooling/test-tiers.ts"
import type { RunPolicy } from "../src/worker/protocol/policy.ts"
import type { Frame, WorkerRequest, WorkerResponse } from "../src/worker/protocol/protocol.ts"
import { skipSlowMotion } from "./support/engine-driver.ts"
import { pressEveryControl } from "./support/every-control.ts"
import { closeServers, serve } from "./support/hosting.ts"
import { isLongRun } from "./support/sample.ts"
import { Terminal } from "./support/terminal.ts"
import { timeout } from "./support/timeout.ts"

test.describe.configure({ timeout: timeout(1_500) })
test.afterEach(closeServers)

/** What {@link watchEngine} adds to the page. */
declare const watched: {
  worker: Worker
  script: JsonObject
  policy: RunPolicy
  run: Frame["scenarioRun"]
  sent: string
  branch: number
  ends: Record<number, Frame["end"]>
}

/** Runs in the page. Keeps all that the engine says about the cluster, whether or not the page draws it. */
function watchEngine(): void {
  Object.assign(globalThis, { watched: { sent: "", ends: {} } })
  const observe = ({ data }: MessageEvent<WorkerResponse>): void => {
    if (data.type === "frame") {
      watched.policy = data.policy ?? watched.policy
      watched.branch = data.branch
      watched.ends[data.branch] = data.end
      watched.run = data.scenarioRun ?? watched.run
    }
    // These hold the scenario's script, which the page has had from the start. So does the file of Share.
    if (!/^(saved|result|snapshot|scenario\/|lesson\/)/.test(data.type))
      watched.sent += JSON.stringify({ ...data, files: undefined, file: undefined })
  }
  globalThis.Worker = class extends Worker {
    override postMessage(message: WorkerRequest, transfer?: unknown): void {
      const start = message.type === "boot" ? message.scenario : message.type === "play" && message.input
      if (start && start.type === "play/start") watched.script = start.script
      if (message.type === "boot" || message.type === "open") {
        watched.worker = this
        this.addEventListener("message", observe)
      }
      super.postMessage(message, transfer as Transferable[])
    }
  }
}

const send = (page: Page, request: WorkerRequest): Promise<void> =>
  page.evaluate((json) => watched.worker.postMessage(JSON.parse(json)), JSON.stringify(request))

/** Waits until the engine has answered all that it was asked so far, and the page has drawn that. */
const engineSettles = (page: Page): Promise<void> =>
  page.evaluate(async () => {
    await new Promise<void>((resolve) => {
      watched.worker.addEventListener("message", function onFrame({ data }: MessageEvent<WorkerResponse>) {
        if (data.type !== "frame" || data.skipping) return
        watched.worker.removeEventListener("message", onFrame)
        resolve()
      })
      watched.worker.postMessage({ type: "frame", watch: [] })
    })
    await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))
  })

const pause = (page: Page): Promise<void> => send(page, { type: "pace", playing: false, speed: 1 })

/** A branch from earlier may have neither the fault nor a near time limit, and would test nothing. */
async function returnTo(page: Page, branch: number): Promise<void> {
  const at = await page.evaluate((id) => (watched.branch === id ? undefined : watched.ends[id]), branch)
  if (at === undefined) return
  await send(page, { type: "seek", at, branch })
  await engineSettles(page)
}

/** A hint says what it costs, and is recorded. The others open another cluster or page, while the run waits. */
const notInRun =
  /costs \d+ point|Show hint|^a Orrery|Course|New cluster|Sandbox|scenario builder|Experiment:|^option (Open|Lesson|Practice|Drill|Run scenario)/i
/** These run or prepare a command that the student could type, and that would remove the cause or print it. */
const commands = /^menuitem (Delete|Force|Drain|Edit$)|^button Insert in terminal/
/** These are many and alike, so the long tier presses the tenth that the seed chooses. */
const alike = /^menuitem .*\.yaml$|^input |^menuitemradio 1\/|^menuitemcheckbox|in the diagram:|^option Turn |Theme/
/** These slow down all that follows. */
const slowing = /Install |^button Examples|screen reader/i

function isSkipped(name: string): boolean {
  if (notInRun.test(name) || commands.test(name)) return true
  if (runsEveryCase) return false
  return slowing.test(name) || (alike.test(name) && (!isLongRun || Math.abs(hashString(name)) % 10 !== seed % 10))
}

async function openAssignment(page: Page, id: string): Promise<void> {
  await skipSlowMotion(page)
  await page.addInitScript(watchEngine)
  const site = previewSite(readSite("e2e/output/site"), "e2e/inputs/graded-work", () => undefined)()
  await page.goto(await serve(() => site))
  await page.getByTestId("student-name").fill("Student Aa")
  await page.getByTestId("student-name").press("Enter")
  await page.getByTestId(`assignment-${id}`).click()
}

/** Parts of what a script says about its cause, its solution and its checks. */
function answersIn(value: Json | undefined, isAnswer = false): readonly string[] {
  if (typeof value === "string") return isAnswer ? (/\w[\w ,.'()]{24}/.exec(value) ?? []) : []
  if (typeof value !== "object" || value === null) return []
  // Students can read every commit's subject. The secret is that this one is the culprit.
  if (isAnswer && "subject" in value) return [JSON.stringify(value)]
  return Object.entries(value).flatMap(([field, each]) => {
    const isSecret = isAnswer || ["debrief", "hints", "diagnosis", "solution", "expect"].includes(field)
    return answersIn(each, isSecret)
  })
}

/** Returns the controls that were pressed, and those of them that asked a question. */
async function pressAll(page: Page, ...causes: readonly string[]): Promise<{ pressed: string[]; asked: string[] }> {
  await page.waitForFunction(() => watched.run?.status === "playing", undefined, { timeout: timeout(120) })
  const script = await page.evaluate(() => {
    watched.sent = ""
    return JSON.stringify(watched.script)
  })
  const secrets = [...causes, ...answersIn(JSON.parse(script))]
  expect(secrets.length).toBeGreaterThan(1)
  const terminal = await new Terminal(page).open()
  await terminal.submit("kubectl get nodes,services,deployments,pods; echo listed")
  await terminal.expectText("listed\n")
  // From here on, any fast-forward would end the run, so the question is all that protects it.
  await send(page, { type: "pace", playing: true, speed: 1_000 })
  const question = page.getByTestId("end-question")
  await question.getByRole("button", { name: "Keep working" }).click({ timeout: timeout(120) })

  const [address, asked] = [page.url(), [] as string[]]
  const { level, branch } = await page.evaluate(() => ({ level: watched.policy.level, branch: watched.branch }))
  const confirmation = page.getByRole("button", { name: "Cancel", exact: true })
  async function afterPress(name: string): Promise<boolean> {
    await engineSettles(page)
    await pause(page)
    const { sent, ...state } = await page.evaluate(() => {
      const { sent: text, policy, run } = watched
      watched.sent = ""
      const [attempt, ...others] = JSON.parse(localStorage["orrery.course/monday/runs"] as string)
      return { sent: text + document.body.innerText, level: policy.level, status: run?.status, others, ...attempt }
    })
    const places = secrets.map((secret) => sent.indexOf(secret)).filter((at) => at >= 0)
    expect(
      places.map((at) => sent.slice(Math.max(0, at - 200), at + 100)),
      name,
    ).toEqual([])
    // A rewind can show the time before the run opened.
    expect(state, name).toMatchObject({ level, status: expect.stringMatching(/^(playing|setting)$/), others: [] })
    expect(state, name).not.toHaveProperty("endedAt")
    await returnTo(page, branch)
    if (page.url() !== address && !(await question.isVisible())) {
      await page.goBack()
      await expect(page).toHaveURL(address)
      return false
    }
    const isAsking = (await question.isVisible()) || (await confirmation.last().isVisible())
    if (!isAsking) return true
    asked.push(name)
    await question.getByRole("button", { name: "Keep working" }).or(confirmation).last().click()
    return false
  }
  const pressed = await pressEveryControl(page, { isSkipped, afterPress })
  return { pressed: [...pressed], asked }
}

/** One control from deep in each part of the page, which shows that the walk got there. */
const landmarks = [
  "menuitem Open a shell",
  "menuitem Save as…",
  "menuitem Download a backup",
  "option Why? Explain the selection",
  "menuitemradio 1,000×",
  "menuitem Export as SVG",
  "button Request trace",
]

test("no control of a graded drill shows its cause, or ends it without asking @slow", async ({ page }) => {
  await openAssignment(page, "no-endpoints")
  await page.getByTestId("play-scenario").click()
  const { pressed, asked } = await pressAll(page, "tier=", '"tier"')
  expect([...landmarks, "card services/default/web"].filter((name) => !pressed.includes(name))).toEqual([])
  expect(asked).toEqual(expect.arrayContaining(["button Run to the end", "button Give up"]))
})

test("no control of a graded incident shows its cause, or ends it without asking @long", async ({ page }) => {
  await openAssignment(page, "on-call")
  const { pressed, asked } = await pressAll(page)
  expect(landmarks.filter((name) => !pressed.includes(name))).toEqual([])
  expect(asked).toContain("button Give up")
})

test("no control of a graded exam shows a solution, or ends it without asking @long", async ({ page }) => {
  await openAssignment(page, "midterm")
  await page.getByRole("button", { name: /^Start/ }).click()
  const { pressed, asked } = await pressAll(page)
  expect(pressed.length).toBeGreaterThan(20)
  expect(asked).toEqual(expect.arrayContaining(["button Fast-forward"]))
})

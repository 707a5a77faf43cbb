import { expect, onTestFinished, test, vi } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { examText, scenarioOf } from "../fixtures/exam.ts"
import { FakePage } from "../fixtures/page.ts"
import { grade } from "../grading/grade.ts"
import type { WorkerRequest } from "../protocol/protocol.ts"

async function startExam(text: string): Promise<FakePage> {
  const { topology, script, seed } = scenarioOf(text)
  const page = await new FakePage(1).boot(topology.seed, topology)
  page.send({
    type: "play",
    input: { type: "play/start", script, seed, student: "a" },
    attempt: { scenario: "quiz", attempt: 2 },
  })
  await run(page, 3)
  return page
}

async function run(page: FakePage, duration: number): Promise<void> {
  page.send({ type: "pace", playing: true, speed: 100, confirmed: "spendTime" })
  await page.advance(duration * 10, 5)
  page.send({ type: "pace", playing: false, speed: 1 })
  await page.advance()
}

async function isRefused(page: FakePage, request: WorkerRequest): Promise<boolean> {
  page.responses.length = 0
  page.send(request)
  await page.advance()
  return page.last("refused")?.why.say === "exam/off"
}

const restricted: readonly WorkerRequest[] = [
  { type: "act", action: { type: "process/start", host: "node-2", process: "kubelet" } },
  { type: "play", input: { type: "play/reveal" } },
  { type: "play", input: { type: "play/recover", cue: "stop" } },
  { type: "peek", id: 1, line: "kubectl get pods" },
  { type: "seek", at: seconds(61) },
]

test("an exam hides the cause and refuses the sandbox's tools, also when reopened; its result grades cleanly @slow", async () => {
  const page = await startExam(examText)
  for (const request of restricted) expect(await isRefused(page, request), JSON.stringify(request)).toBe(true)
  page.send({ type: "run", run: "r", line: "kubectl create namespace shop", follow: true })
  await run(page, 6)
  page.send({ type: "result", id: 1 })
  const { files: _laptopFiles, ...frame } = await page.frame("nodes/node-2")
  expect(JSON.stringify(frame)).not.toMatch(/kubelet|shop/i)
  const text = JSON.stringify(page.last("result")?.result)
  expect(await grade(scenarioOf(examText), { file: "a", text })).toMatchObject({ warnings: [], points: 5 })

  page.send({ type: "open", id: 0, from: { type: "file", text } })
  while (!page.last("opened")) await page.advance()
  expect(await page.frame()).toMatchObject({ exam: { student: "a" }, lines: [], pods: [], scenarioRun: { points: 5 } })
})

test("the author can allow features, but not replacing the script or rewinding to before the exam @medium", async () => {
  const page = await startExam(examText.replace("{}", "{allow: [machines, instructor, rewind, narration]}"))
  const { hosts, lines } = await page.frame()
  expect(hosts.flatMap(({ processes }) => processes)).toContainEqual({ name: "kubelet", condition: "stopped" })
  expect(lines).not.toEqual([])
  for (const request of restricted) expect(await isRefused(page, request), JSON.stringify(request)).toBe(false)
  expect(await isRefused(page, { type: "play", input: { type: "play/update", script: {} } })).toBe(true)
  expect(await isRefused(page, { type: "seek", at: seconds(30) })).toBe(true)
})

test("a timed exam can be submitted early, keeps its solutions secret and grades cleanly @slow", async () => {
  const check = `{text: secret, expect: "exists('namespace', 'shop')"}`
  const tasks = `  minutes: 90\n  tasks: [{name: a, title: A, text: A, solution: [secret], checks: [${check}]}]\n`
  const timed = examText.replace(/ {2}goals:.*/s, tasks)
  const page = await startExam(timed)
  page.send({ type: "run", run: "r", line: "kubectl create namespace shop", follow: true })
  await run(page, 1)
  page.send({ type: "play", input: { type: "play/submit" } })
  await run(page, 40)
  page.send({ type: "result", id: 1 })
  const frame = await page.frame()
  expect(frame.scenarioRun?.taskList?.tasks).toMatchObject([{ points: 1 }])
  expect(JSON.stringify(frame.scenarioRun)).not.toContain("secret")
  const text = JSON.stringify(page.last("result")?.result)
  expect(await grade(scenarioOf(timed), { file: "a", text })).toMatchObject({ status: "ok", points: 1 })
})

test("an exam's clock keeps running in a hidden tab @slow", async () => {
  const page = await startExam(examText)
  const { now } = await page.frame()
  page.isHidden = true
  await run(page, 2)
  expect((await page.frame()).now).toBe(now + seconds(2))
})

const timedExam = (exam: string): string =>
  examText
    .replace("{}", exam)
    .replace(
      / {2}goals:.*/s,
      `  minutes: 2\n  tasks: [{name: a, title: A, text: A, checks: [{text: A, expect: "false"}]}]\n`,
    )

/** Returns a function that moves the date forward by that many seconds. */
function stopDate(): (duration: number) => void {
  let date = 1e12
  const spy = vi.spyOn(Date, "now").mockImplementation(() => date)
  onTestFinished(() => spy.mockRestore())
  return (duration) => void (date += duration * 1000)
}

async function resultOf(page: FakePage): Promise<string> {
  page.send({ type: "result", id: 1 })
  await page.advance()
  return JSON.stringify(page.last("result")?.result)
}

async function reopen(page: FakePage, text: string): Promise<void> {
  page.responses.length = 0
  page.send({ type: "open", id: 0, from: { type: "file", text } })
  while (!page.last("opened") || (await page.frame()).skipping) await page.advance()
}

test("a result reports the attempt, the real time and the pauses, including the time that the page was closed @slow", async () => {
  const wait = stopDate()
  const page = await startExam(timedExam("{}"))
  wait(100)
  page.send({ type: "pace", playing: true, speed: 1 })
  await page.advance()
  wait(7)
  const closed = await resultOf(page)
  wait(1000)
  await reopen(page, closed)
  page.send({ type: "play", input: { type: "play/submit" } })
  await page.advance()
  wait(5000)
  expect(await grade(scenarioOf(timedExam("{}")), { file: "a", text: await resultOf(page) })).toMatchObject({
    status: "ok",
    selfReported: { attempt: 2, realSeconds: 1107, pauses: 2, pausedSeconds: 1100 },
  })
})

test("an exam that forbids pausing keeps running, and uses up the time that the page was closed @slow", async () => {
  const wait = stopDate()
  const page = await startExam(timedExam("{pause: false}"))
  const { now, playing, scenarioRun } = await page.frame()
  expect(playing).toBe(true)
  page.send({ type: "pace", playing: true, speed: 0.01 }, { type: "step" })
  await page.advance(1000, 100)
  expect((await page.frame()).now - now).toBeGreaterThan(seconds(0.7))

  const closed = await resultOf(page)
  wait(90)
  await reopen(page, closed)
  const later = await page.frame()
  expect(later.playing).toBe(true)
  expect(later.now - (scenarioRun?.startedAt ?? 0)).toBe(seconds(90))
  wait(86_400)
  await reopen(page, closed)
  const statuses = page.responses.flatMap((each) => (each.type === "frame" ? (each.scenarioRun?.status ?? []) : []))
  expect(statuses.at(-1)).toBe("failed")
  expect(await grade(scenarioOf(timedExam("{pause: false}")), { file: "a", text: await resultOf(page) })).toMatchObject(
    {
      status: "ok",
      selfReported: { pauses: 0 },
    },
  )
})

test("an exam without a diagram still gets its alert @slow", async () => {
  const page = await startExam(`apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: paged}
spec:
  exam: {}
  cluster: {profile: 4, nodes: 1, addons: [monitoring]}
  alerts: [{name: Backlog, expr: vector(7), summary: "{{ $value }} jobs are waiting."}]
  goals: [{name: endless, expect: "false"}]
`)
  await run(page, 45)
  expect((await page.frame()).diagram).toEqual({
    incidentAlerts: [expect.objectContaining({ name: "Backlog", state: "firing", summaries: ["7 jobs are waiting."] })],
  })
})

test("a fast-forward asks before it spends an exam's time, and again before the end @slow", async () => {
  const tasks = '  minutes: 2\n  tasks: [{name: a, title: A, text: A, checks: [{text: A, expect: "false"}]}]\n'
  const page = await startExam(examText.replace(/ {2}goals:.*/s, tasks))
  const { now } = await page.frame()
  const fast = { type: "pace", playing: true, speed: 100 } as const
  page.send(fast)
  await page.advance(200, 50)
  expect([page.last("held")?.risk, (await page.frame()).now]).toEqual(["spendTime", now])
  page.send({ ...fast, confirmed: "spendTime" })
  await page.advance(2_000, 50)
  expect(page.last("held")?.risk).toBe("endRun")
  expect((await page.frame()).now).toBeGreaterThan(now + seconds(50))
})

// The rules of when a learner is told what, on a headless cluster. `goal-feedback.test.ts` tests them through a session.
import { describe, expect, test } from "vitest"
import { DownloadError } from "../../../core/base/download-error.ts"
import { minutes, seconds } from "../../../core/base/time.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import type { Input } from "../../../core/sim/recording.ts"
import { isMeantAsChange } from "../../../teaching/coach/intention.ts"
import type { LessonTask } from "../../../teaching/lessons/task-text.ts"
import type { Sliced } from "../../../teaching/why/solution/smallest.ts"
import { boot } from "../../../world/cluster/headless-cluster.ts"
import { defaultTopology } from "../../../world/cluster/topology.ts"
import type { WrittenScript } from "../../../world/scenarios/script/written.ts"
import { actionOf, inputOf, lineOf } from "../../fixtures/actions.ts"
import { storedWorld } from "../../fixtures/stored-world.ts"
import { policyOf } from "../../knowledge/policy.ts"
import type { GoalQuestion } from "../../protocol/scenario.ts"
import type { SessionState } from "../session-state.ts"
import { describeFinding } from "./diagnose-goal.ts"
import { enteredTexts, unlessBroken } from "./difference-search.ts"
import { forecast } from "./forecast.ts"
import { GoalFeedback } from "./goal-feedback.ts"
import { resemblesSolution } from "./lesson-comparison.ts"
import { Settling } from "./settling.ts"
import { failedTestCopy, keepTestCopies } from "./test-copies.ts"

const empty = boot({ ...defaultTopology, nodes: 1 })
const soon = async () => {}

/** A session in which a command writes what its text suggests. */
function playing(script: WrittenScript) {
  const cluster = empty.fork()
  keepTestCopies(cluster.kernel)
  cluster.sendToRunner({ type: "play/start", script })
  cluster.run(seconds(1))
  const opening = cluster.fork()
  cluster.run(seconds(0.1))
  const writesOf = (input: Input) => ({
    extent: isMeantAsChange(input) ? "change" : JSON.stringify(input.body).includes(" > ") ? "draft" : "nothing",
    deletedObjects: new Set(),
  })
  const state = { soon, env: { wallMillis: () => 0 } } as unknown as SessionState
  const feedback = new GoalFeedback(state)

  /** `can` and `run` override the abilities and the fields of the run. */
  function ask(question: Partial<GoalQuestion> = {}, { can = {}, run: fields = {}, exam = false } = {}) {
    const run = { ...cluster.scenarioRun!, ...fields }
    const policy = policyOf({
      run,
      level: "Everything",
      examFeatures: undefined,
      causes: undefined,
      hasAssessment: true,
    })
    Object.assign(state, {
      exam,
      policy: { ...policy, can: { ...policy.can, ...can } },
      observed: { scenarioRuns: { view: run }, writeLog: { complete: soon, of: writesOf } },
      history: {
        now: cluster.now,
        local: cluster,
        branch: { id: 0 },
        receivedInputs: cluster.recording.inputs,
        scratch: async () => storedWorld(opening.kernel),
      },
    })
    return feedback.report({ goal: "goal", ...question })
  }

  function enter(line: string, wait = 4) {
    cluster.command(line)
    cluster.run(seconds(wait))
  }
  return { cluster, ask, enter }
}

const lessonWith = (expression: string, more = {}) =>
  playing({ lesson: "demo", goals: [{ name: "goal", expect: expression, ...more }] })

function taskWith(solution: string): LessonTask {
  const hints = [[{ type: "code", language: "console", text: [solution] }]] as const
  return { steps: [{ type: "check", goal: "goal", blocks: [], hints }], position: 0, values: {} }
}

const silence = { stage: "unattempted", text: "", causes: [] }
const hasColor = "get('ConfigMap', 'a').data.color == 'blue'"
const create = (color: string) => `kubectl create configmap a --from-literal=color=${color}`

describe("a wrong attempt", async () => {
  const { ask, enter, cluster } = lessonWith(hasColor)
  enter(create("red"), 0)
  const atOnce = await ask()
  cluster.run(seconds(4))
  const settled = await ask()
  const [goal] = cluster.scenarioRun!.goals

  test("is not judged at once, and then is diagnosed", () => {
    expect(atOnce).toEqual({ ...silence, stage: "checking", isPending: true })
    expect(settled).toMatchObject({
      stage: "settled",
      text: "In ConfigMap `a`, `data.color` is `red`, but should be `blue`.",
      causes: [],
      comparesValues: true,
    })
    expect(Object.keys(settled).filter((key) => ["leads", "observed", "isPending"].includes(key))).toEqual([])
  })

  test("replaces the message about an earlier one", async () => {
    expect(await ask({ shownAttempt: settled.attempt })).toEqual(settled)
    expect(await ask({ shownAttempt: settled.attempt! - 1 })).toEqual({ ...silence, stage: "checking" })
  })

  test("is none if the lesson gives the command", async () => {
    expect(await ask({ given: [create("red")] })).toMatchObject({ stage: "unattempted" })
  })

  test.each([
    ["in a running exam", { exam: true }],
    ["after an exam without “Why?”", { exam: true, run: { endedAt: 1 }, can: { askAboutGoals: false } }],
    ["about a goal that has passed", { run: { goals: [{ ...goal, state: "passed" }] } }],
    ["before a mitigation", { run: { goals: [{ ...goal, awaitsMitigation: true }] } }],
    [
      "about a fix whose objects are hidden",
      { run: { goals: [{ ...goal, stage: "Fix" }] }, can: { readObjects: false } },
    ],
    [
      "beside advice, where findings are secret",
      { run: { goals: [{ ...goal, why: "Look." }] }, can: { seeFindings: false } },
    ],
  ])("gets no message %s", async (_, situation) => {
    expect(await ask({}, situation)).toEqual(silence)
  })

  test("gets only the symptom in an incident, and where findings are secret", async () => {
    const { text } = settled
    for (const situation of [
      { run: { isIncident: true }, can: { seeFindings: true } },
      { can: { seeFindings: false } },
    ]) {
      const report = await ask({}, situation)
      expect(report).toMatchObject({ stage: "unattempted", causes: [] })
      expect(report.text).not.toBe(text)
    }
  })

  test("is diagnosed after an exam that allows “Why?”", async () => {
    expect(await ask({}, { exam: true, run: { endedAt: 1 } })).toMatchObject({ stage: "settled", text: settled.text })
  })

  test("is compared with the lesson's solution, whose value is kept apart", async () => {
    const report = await ask({ given: [], task: taskWith(create("blue")) })
    expect(report.comparison?.mistake?.reason).toMatchObject({
      say: "solution/argument",
      about: { value: "`--from-literal color=red`" },
    })
    expect([report.text, report.answer]).toEqual([expect.not.stringContaining("blue"), settled.text])
  })

  test("is not compared where the policy allows no advice", async () => {
    const report = await ask({ given: [], task: taskWith(create("blue")) }, { can: { getAdviceOnCluster: false } })
    expect(report).not.toHaveProperty("comparison")
  })
})

describe("a goal that has failed before the learner has done anything", () => {
  const { ask, cluster } = lessonWith(hasColor, { within: "2s" })
  cluster.run(seconds(4))

  test("is explained if it is that of an attack, which is itself the attempt", async () => {
    expect(cluster.scenarioRun?.goals[0]?.state).toBe("failed")
    expect(await ask()).toMatchObject({ stage: "settled", text: expect.stringContaining("ConfigMap") })
  })

  test("gets no message if it is a task whose time limit has passed", async () => {
    expect(await ask({ given: [] })).toEqual(silence)
  })

  test("has no path", async () => {
    expect(await ask({ wantsPath: true })).toEqual(silence)
  })
})

test("a task whose time limit has passed is explained after an attempt", async () => {
  const { ask, enter } = lessonWith(hasColor, { within: "3s" })
  enter(create("red"))
  expect(await ask({ given: [] })).toMatchObject({ stage: "settled", text: expect.stringContaining("`red`") })
})

test("before an attempt, the finding is shown only where nothing is at stake", async () => {
  const timeline = [{ name: "start", at: "0s", do: { kubectl: "create configmap a --from-literal=color=red" } }]
  const { ask, cluster } = playing({ timeline, goals: [{ name: "goal", expect: hasColor }] })
  cluster.run(seconds(3))
  const unscored = await ask({}, { run: { pointsMax: 0 } })
  expect(unscored).toMatchObject({ stage: "unattempted", text: expect.stringContaining("`blue`") })
  for (const run of [{ pointsMax: 1 }, { pointsMax: 0, isOfLesson: true }])
    expect((await ask({}, { run })).text).not.toContain("blue")
})

test("a step of the solution that was left out is named @medium", async () => {
  const { ask, enter } = lessonWith("exists('ConfigMap', 'a') && exists('Namespace', 'b')")
  enter(create("blue"))
  const { comparison } = await ask({ given: [], task: taskWith(`${create("blue")}\nkubectl create namespace b`) })
  expect(comparison?.correction?.map(({ say }) => say)).toEqual(["solution/expected"])
})

test("a refused change, and then a manifest that was only saved, are the first causes @medium", async () => {
  const { ask, enter } = lessonWith(hasColor)
  enter(`${create("blue")} -n b`)
  const refused = await ask()
  expect(refused.causes.map(({ say }) => say)).toEqual(["review/failed"])
  enter("echo metadata: > a.yaml", 1)
  expect((await ask()).stage).toBe("checking")
  enter("true", 1)
  const saved = await ask()
  expect(saved.causes.map(({ say }) => say)).toEqual(["review/failed", "review/not-applied"])
  expect(saved.attempt).toBe(refused.attempt! + 1)
  expect((await ask({}, { can: { seeFaults: false, seeInternals: false } })).causes).toEqual([])
})

test("a right command that needs time is waited for, whether it is given or not", async () => {
  const { ask, enter } = lessonWith("hasCondition(get('Job', 'slow'), 'Complete')")
  const line = "kubectl create job slow --image=busybox:1.37 -- sleep 15"
  enter(line)
  expect([(await ask({ given: [line] })).stage, (await ask()).stage]).toEqual(["settling", "settling"])
})

test.each([
  [8, "checking"],
  [60, "settled"],
])(
  "a Pod that will fail after %i s is judged only if waiting 20 s would change nothing: %s @medium",
  async (duration, stage) => {
    const { ask, enter, cluster } = lessonWith("pod('a').phase == 'Succeeded'")
    enter(`kubectl run a --image=busybox:1.37 --restart=Never -- sh -c 'sleep ${duration}; false'`, 6)
    expect((await ask()).stage).toBe(stage)
    cluster.run(seconds(9))
    expect((await ask()).stage).toBe("settled")
  },
)

test("a changed file is judged by a forecast's test, which is newer than the goal's own @medium", async () => {
  const steps = [
    { run: "cat answer", say: "No answer." },
    { expect: "output.trim() == '42'", within: "0s", say: "Wrong answer." },
  ]
  const { ask, enter, cluster } = playing({ goals: [{ name: "goal", test: steps }] })
  cluster.run(seconds(100))
  enter("echo 41 > answer", 1)
  expect(await ask()).toMatchObject({ stage: "settled", why: "Wrong answer.", isOfTest: true })
})

test.each([
  ["git init --reports", ["review/failed"]],
  ["git status --reports", []],
])("before an attempt, the error of `%s` is quoted only if it resembles the solution @medium", async (line, causes) => {
  const { ask, enter } = lessonWith(hasColor)
  enter(line)
  const question = { given: [], task: taskWith("git init reports") }
  expect((await ask(question)).causes).toEqual([])
  expect((await ask({ ...question, wantsComparison: true })).causes.map(({ say }) => say)).toEqual(causes)
})

test("a command that only reads is no version of the solution", () => {
  const resembles = (line: string, solution: string) => resemblesSolution(actionOf(line), taskWith(solution))
  expect(resembles("git init report", "git init reports")).toBe(true)
  expect(resembles("kubectl get pod a", "kubectl get pod b")).toBe(false)
  expect(resembles("ls", "git init reports")).toBe(false)
})

test("a failed test has a trial and a path, unless the policy hides them @medium", async () => {
  const steps = [
    { run: "kubectl run spare --image=nginx:1.27", wait: "2s" },
    { expect: "reaches('web', 'http://site')", within: "3s", say: "No answer." },
  ]
  const { ask, enter, cluster } = lessonWith("exists('Service', 'site') && pod('web').ready", {
    test: steps,
    stable: "0s",
  })
  enter("kubectl run web --image=nginx:1.27; kubectl expose pod web --name=site --port=80 --target-port=81", 25)
  expect(await ask()).toMatchObject({ stage: "settled", hasPath: true, isOfTest: true, trial: {} })
  expect(await ask({}, { can: { seeFaults: false } })).not.toHaveProperty("trial")
  const [track] = (await ask({ wantsPath: true })).path?.tracks ?? []
  expect(track?.gates.find(({ state }) => state === "stopped")?.name).toBe("port")
  expect(await ask({ wantsPath: true }, { can: { seeGates: false } })).toEqual(silence)
  const withoutRequests = await ask({ wantsPath: true }, { can: { seeRequestPaths: false } })
  expect(withoutRequests.path?.tracks ?? []).not.toContainEqual(track)
  expect(failedTestCopy(cluster.kernel, "other")).toBeUndefined()
})

test("a submitted task is compared with its solution only on request @medium", async () => {
  const checks = [{ text: "It has the colour.", expect: hasColor }]
  const tasks = [{ name: "map", title: "Map", text: "Create the ConfigMap.", checks, solution: [create("blue")] }]
  const { ask, enter, cluster } = playing({ minutes: 10, practice: true, tasks })
  enter(create("red"))
  cluster.sendToRunner({ type: "play/submit" })
  cluster.runUntil(() => cluster.scenarioRun?.goals[0]?.state === "failed", minutes(1), seconds(1))
  const first = await ask({ goal: "map-1" })
  expect(first).toMatchObject({ stage: "settled", canCompare: true, answer: expect.stringContaining("blue") })
  expect(first.text).not.toContain("blue")
  const afterExam = (can: object) => ask({ goal: "map-1" }, { exam: true, run: { endedAt: 1 }, can })
  expect(await afterExam({ seeSolutions: false })).toEqual(silence)
  expect(await afterExam({ askAboutGoals: false })).toMatchObject({ stage: "settled" })
  const goals = cluster.scenarioRun?.goals.map((goal) => ({ ...goal, evidence: "preserve: a" }))
  expect(await ask({ goal: "map-1" }, { run: { goals } })).not.toHaveProperty("canCompare")
  const { comparison } = await ask({ goal: "map-1", wantsComparison: true })
  expect(comparison).toMatchObject({
    mistake: { reason: { say: "solution/value" } },
    correction: [{ about: { value: "`blue`" } }],
  })
})

test("a forecast leaves the cluster as it is, and ends at its horizon", async () => {
  const timeline = [{ name: "later", at: "12s", do: { kubectl: "create configmap a --from-literal=color=blue" } }]
  const { cluster } = playing({ timeline, goals: [{ name: "goal", expect: hasColor, stable: "0s" }] })
  const { kernel, now } = cluster
  expect(await forecast(kernel, "goal", seconds(9), soon)).toMatchObject({ interim: undefined, final: { why: "" } })
  const outcome = await forecast(kernel, "goal", seconds(30), soon)
  expect(outcome && "progressesAt" in outcome && Math.round((outcome.progressesAt - now) / 1e6)).toBe(15)
  expect(cluster.now).toBe(now)
})

test.each([
  ["isFresh", lineOf("ended"), 0.5],
  ["isFresh", lineOf("running"), 3],
  ["isFresh", inputOf({ type: "terminal/type" }), 3],
  ["isPending", lineOf("ended"), 0.5],
  ["isPending", lineOf("running"), 120],
  ["isPending", inputOf({ type: "host/stop" }), 0.5],
  ["isUnread", lineOf("ended"), 2],
] as const)("%s holds for a fixed time: %#", (question, input, duration) => {
  const kernel = { outcomes: new Map([["end/ended", "exit code 0"]]) } as unknown as Kernel
  const holdsAt = (now: number) =>
    new Settling({ history: { now, local: { kernel } } } as SessionState)[question](input)
  expect([holdsAt(seconds(duration) - 1), holdsAt(seconds(duration))]).toEqual([true, false])
})

test("a finding compares values if it has no leads, and has a path if it leads to an object", () => {
  const finding = { text: "a", symptom: "", observed: "b", leads: [] }
  const shown = { text: "a", observed: "b", causes: [] }
  const leads = [{ type: "object", key: "pods/default/a" }] as const
  expect(describeFinding(finding)).toEqual({ ...shown, leads: [], comparesValues: true })
  expect(describeFinding({ ...finding, leads })).toEqual({ ...shown, leads, hasPath: true })
})

test("a command whose work was undone keeps its place, but cannot be blamed", () => {
  expect(enteredTexts([{ ...actionOf("a"), isUndone: true }, actionOf("b")])).toEqual(["", "b"])
})

test("a comparison that throws has no result, unless a download has failed", () => {
  function* throwing(error: Error): Sliced<string> {
    yield
    throw error
  }
  expect([...unlessBroken(throwing(new Error("bug")))]).toHaveLength(1)
  expect(() => [...unlessBroken(throwing(new DownloadError("offline")))]).toThrow(DownloadError)
})

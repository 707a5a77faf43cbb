import { assert, beforeEach, expect, test } from "vitest"
import { seconds } from "../../../../core/base/time.ts"
import { scenarioOf, takeExam } from "../../../../worker/fixtures/exam.ts"
import { openReplay } from "../../../../worker/grading/replay.ts"
import { inputsOf } from "../../../../world/cluster/recording/branch-inputs.ts"
import { readSaved } from "../../../../world/cluster/recording/read.ts"
import { FakeBrowser } from "../../../cluster/fixtures/fake-browser.ts"
import type { SavedCluster } from "../../../cluster/saving/cluster-store.ts"
import { noteExamClocks, withExamClock } from "./exam-clocks.ts"

beforeEach(() => new FakeBrowser())

const head = `apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: quiz}
spec:
  exam: {}
  cluster: {profile: 1, zones: 1, nodes: 0, provider: bare-metal}
`
const check = `expect: "exists('namespace', 'shop')"`
const withTasks = `${head}  minutes: 30\n  tasks: [{name: a, title: A, text: Work., checks: [{text: Exists., ${check}}]}]`
const withGoals = `${head}  goals: [{name: a, within: 30m, ${check}}]`

test.each([
  ["tasks, later", withTasks, 5],
  ["tasks, while it was paused", withTasks, 0],
  ["goals", withGoals, 5],
])("an exam with %s that has ended comes back from an earlier backup ended @medium", (_, text, secondsLater) => {
  const scenario = scenarioOf(text)
  const { recording } = takeExam(scenario, "Ada", (cluster) => cluster.run(seconds(5)))
  const times = { scenario: "quiz", attempt: 1, startedAt: 5, elapsedMillis: 0, pauses: 0, pausedMillis: 0 }
  const clusterAt = (now: number, state: string): SavedCluster =>
    ({ id: "exam", keptAt: 1, saved: { ...recording, now, sitting: { ...times, state } } }) as SavedCluster
  const backup = clusterAt(recording.now, "running")
  noteExamClocks([backup])
  noteExamClocks([clusterAt(recording.now + seconds(secondsLater), "ended")])
  noteExamClocks([clusterAt(recording.now + seconds(60), "running")])

  const read = readSaved(withExamClock(backup).saved)
  assert(read.ok, JSON.stringify(read))
  expect(read.value.sitting?.state).toBe("ended")
  const { world, view } = openReplay(scenario.topology, inputsOf(read.value, read.value.branch))
  world.run(read.value.now)
  expect(view()?.taskList?.submittedAt ?? view()?.endedAt).toBe(read.value.now)
})

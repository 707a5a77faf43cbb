import { assert, expect, test } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import { inStartingCluster } from "../../teaching/lessons/check/attempts.ts"
import type { Files } from "../../teaching/lessons/contract.ts"
import { begin, guess } from "../../teaching/lessons/lesson-state.ts"
import type { LessonRecord } from "../../teaching/lessons/progress.ts"
import { readLesson } from "../../teaching/lessons/read/lesson.ts"
import { stepIds } from "../../teaching/lessons/step-ids.ts"
import { scriptId } from "../../teaching/lessons/versions.ts"
import { savedAt } from "../../world/cluster/recording/saved-at.ts"
import { writeSaved } from "../../world/cluster/recording/write.ts"
import { experimentLesson } from "../fixtures/experiment-lesson.ts"
import type { LessonWork, VerifiedWork } from "../protocol/class-sheet.ts"
import { experimentRules } from "./experiment-rules.ts"
import { neighboursOf } from "./lesson-experiments.ts"
import { verifyLesson } from "./verify-lesson.ts"

const withSecond: Files = {
  ...experimentLesson,
  "lesson.md": `${experimentLesson["lesson.md"]}::experiment{#second file="size.yaml"}\n`,
}

/** Grades progress that claims the first task and the lesson's completion, whatever `answers` the recording has. */
function grade(answers: readonly string[], files: Files = experimentLesson, taken: Files = files): VerifiedWork {
  return verifyLesson(workWith(answers, files, taken))
}

function workWith(answers: readonly string[], files: Files, taken: Files): LessonWork {
  const lesson = readLesson(taken)
  assert("steps" in lesson, JSON.stringify(lesson))
  const saved = inStartingCluster(lesson, (cluster) => {
    for (const answer of answers) cluster.sendToRunner({ type: "play/answer", id: "size", answer })
    return JSON.parse(JSON.stringify(writeSaved(savedAt(cluster.recording, cluster.now)))) as JsonObject
  })
  assert(typeof saved !== "string", "the cluster starts")
  const [walk] = guess(lesson, begin(lesson)[0], 0, "replicas=3")
  const steps = stepIds(lesson).slice(0, 2)
  const record: LessonRecord = {
    cluster: "a",
    attempts: 1,
    lasted: {},
    hints: {},
    walk,
    steps,
    script: scriptId(lesson),
    doneAt: 1,
  }
  return { assignment: "sizing", files, released: [], record, clusters: [{ id: "a", saved }] }
}

test("any values that meet the goals earn the point @medium", () => {
  expect(grade(["replicas=4"])).toMatchObject({ points: 1, pointsMax: 1, passed: true, flags: [], notes: [] })
})

test.each([[[]], [["replicas=2"]], [["replicas=9"]], [["replicas=3 replicas=4"]], [["replicas=3", "replicas=1"]]])(
  "a claim with the answers %j earns nothing",
  (answers) => {
    expect(grade(answers)).toMatchObject({
      points: 0,
      pointsMax: 1,
      flags: [expect.stringContaining("does not confirm")],
    })
  },
)

test("an experiment is excused only if the recording shows that it was added later @medium", () => {
  expect(grade(["replicas=3"], withSecond, experimentLesson)).toMatchObject({ points: 1, pointsMax: 1 })
  expect(grade(["replicas=3"], withSecond)).toMatchObject({ points: 1, pointsMax: 2 })
})

/** Grades a recording whose `fields` were replaced. Three and four replicas meet the goal. */
function gradeFrom(
  fields: JsonObject,
  answers: readonly string[],
  passingValues?: LessonWork["passingValues"],
): VerifiedWork {
  const work = workWith(answers, experimentLesson, experimentLesson)
  const clusters = work.clusters.map(({ id, saved }) => ({ id, saved: { ...saved, ...fields } }))
  return verifyLesson({ ...work, clusters, ...(passingValues && { passingValues }) })
}

const flagged = { points: 0, flags: [expect.stringContaining("does not confirm")] }

test.each([{ engine: "other" }, { earlierEngines: ["other"] }])(
  "with %j, a neighbour of a passing value counts @medium",
  (fields) => {
    expect(gradeFrom(fields, ["replicas=2"])).toMatchObject({
      points: 1,
      flags: [],
      notes: [expect.stringMatching(/replicas=2 misses .* because replicas=3, one step away, meets/)],
    })
  },
)

test("other values from another engine earn nothing, and get both scores instead of a flag @medium", () => {
  expect(gradeFrom({ engine: "other" }, ["replicas=1"])).toMatchObject({
    points: 0,
    recordedPoints: 1,
    flags: [],
    notes: ["the student's file shows 1 of 1, and the replay gives 0", expect.stringContaining("replicas=1 misses")],
  })
  expect(gradeFrom({ engine: "other" }, ["replicas=1"], "unavailable").notes.at(-1)).toContain("could not be loaded")
})

test.each([[[]], [["replicas=5"]]])("another engine does not excuse the answers %j", (answers) => {
  expect(gradeFrom({ engine: "other" }, answers)).toMatchObject(flagged)
})

const builtin = (isCurrent: boolean, ...passing: readonly string[]): LessonWork["passingValues"] => ({
  [experimentRules({
    file: "size.yaml",
    files: { "size.yaml": experimentLesson["size.yaml"], "web.yaml": experimentLesson["web.yaml"] },
  })]: { isCurrent, releases: [{ engine: "released", passing }] },
})

test.each(["replicas=1", "replicas=9"])(
  "%s counts if it passed in a release, whichever engine saved it last",
  (answer) => {
    expect(gradeFrom({}, [answer], builtin(true, answer))).toMatchObject({ points: 1, flags: [], notes: [] })
  },
)

test("a value that failed in the student's own release is refuted, and naming another engine earns no point @medium", () => {
  const table = builtin(true, "replicas=3")
  expect(gradeFrom({ engine: "released" }, ["replicas=2"], table)).toMatchObject(flagged)
  expect(gradeFrom({ engine: "made up" }, ["replicas=2"], table)).toMatchObject({ points: 0, recordedPoints: 1 })
})

test("a copy of an experiment that no longer ships is an author's for later engines @medium", () => {
  expect(gradeFrom({ engine: "later" }, ["replicas=2"], builtin(false, "replicas=3"))).toMatchObject({ points: 1 })
})

test("a neighbour has one slider moved by one step", () => {
  const setting = { label: "", unit: "", control: "slider", values: [0, 5, 10], initial: 0 } as const
  const settings = [
    { ...setting, name: "a" },
    { ...setting, name: "b" },
    { ...setting, name: "c", control: "choices" as const },
  ]
  expect(neighboursOf(settings, { a: 5, b: 10, c: 5 })).toEqual([
    { a: 0, b: 10, c: 5 },
    { a: 10, b: 10, c: 5 },
    { a: 5, b: 5, c: 5 },
  ])
})

test.each([
  [{ engine: "c5d2ca8c6c5bbbfa" }, 1],
  [{ earlierEngines: ["c5d2ca8c6c5bbbfa"] }, 1],
  [{ engine: "other" }, 0],
  [{}, 0],
])("with %j, values that pass only with the start of 0.4.0 earn %i @medium", (fields, points) => {
  // 0.4.0 waited for 60 s at most, so its run ends before these Pods are ready.
  const slow = "readinessProbe: {tcpSocket: {port: 8080}, initialDelaySeconds: 80}"
  const files = {
    ...experimentLesson,
    "size.yaml": experimentLesson["size.yaml"].replace("pods('app=web').size() >= 3", "deployment('web').ready == 0"),
    "web.yaml": experimentLesson["web.yaml"].replace("image:", `${slow}, image:`),
  }
  const work = workWith(["replicas=1"], files, files)
  const clusters = work.clusters.map(({ id, saved }) => ({ id, saved: { ...saved, ...fields } }))
  expect(verifyLesson({ ...work, clusters })).toMatchObject({ points, ...(points > 0 && { notes: [] }) })
})

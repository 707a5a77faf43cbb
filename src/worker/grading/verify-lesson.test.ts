import { expect, test } from "vitest"
import type { Body } from "../../core/sim/types.ts"
import type { LessonRecord } from "../../teaching/lessons/progress.ts"
import { courseFiles, takeLesson, type Work } from "../fixtures/class.ts"
import type { LessonWork, Verification } from "../protocol/class-sheet.ts"
import { verify } from "./verify.ts"

const text = courseFiles["spaces/lesson.md"] ?? ""
const [complete, half] = [takeLesson(1, "b", 2), takeLesson(2, "a", 1)]
const recordOf = ({ lessons }: Work): LessonRecord => lessons["spaces"] as LessonRecord

/** The work's clusters as they are read from a file, after an edit of its text. */
const clustersOf = ({ clusters }: Work, edit = (json: string) => json) =>
  JSON.parse(edit(JSON.stringify(clusters))) as LessonWork["clusters"]

const verified = (work: Work, fields: Partial<LessonWork> = {}): Verification =>
  verify({
    type: "verify",
    assignment: "spaces",
    files: { "lesson.md": text },
    released: [],
    record: recordOf(work),
    clusters: clustersOf(work),
    ...fields,
  })

/** The work with one more input to the scenario runner, right after the prediction's answer. */
const withInput = (work: Work, body: Body): Work => ({
  ...work,
  clusters: work.clusters.map(({ id, saved }) => {
    const branches = saved.branches.map((branch) => ({
      ...branch,
      inputs: branch.inputs
        .flatMap((input) => (input.body.type === "play/answer" ? [input, { ...input, body }] : input))
        .map((input, i) => ({ ...input, number: i + 1 })),
    }))
    return { id, saved: { ...saved, branches } }
  }),
})

test("a completed lesson passes @medium", () => {
  expect(verified(complete)).toMatchObject({
    points: 2,
    pointsMax: 2,
    passed: true,
    flags: [],
    notes: [],
    predictions: [{ answer: "No", isWrong: false }],
    fingerprints: ["cluster/cluster-1", expect.stringMatching(/^inputs\//), "done/spaces/1"],
  })
})

test("an unfinished lesson shows where the student stopped, and their first answer", () => {
  expect(verified(withInput(half, { type: "play/answer", id: "nested", answer: "b" }))).toMatchObject({
    points: 1,
    passed: false,
    flags: [],
    steps: [
      { id: "first", title: "Create the namespace one.", passed: true, tookHint: false },
      { id: "second", passed: false, tookHint: true },
    ],
    predictions: [{ question: "Can namespaces be nested?", answer: "Yes, to any depth", isWrong: true }],
  })
})

test("a skipped task earns nothing, and one that was not reached is not listed", () => {
  const record: LessonRecord = {
    ...recordOf(half),
    walk: { ...recordOf(half).walk, open: 3, past: { 0: "done", 1: "skipped" } },
  }
  expect(verified(half, { record })).toMatchObject({ points: 0, flags: [], steps: [{ id: "first", passed: false }] })
})

const claimsAll = { ...recordOf(half), doneAt: 1 }
const refuted = "the progress claims the task second, which the replay does not confirm"

test("goals that the student swapped in prove nothing @slow", () => {
  const script = { goals: ["first", "second"].map((name) => ({ name, expect: "true" })) }
  const forged = withInput(withInput(half, { type: "play/update", script }), { type: "play/start", script })
  const clusters = clustersOf(forged, (json) => json.replace("'two'", "'default'"))
  expect(verified(forged, { record: claimsAll, clusters })).toMatchObject({
    points: 1,
    passed: false,
    flags: [refuted],
    steps: [{ id: "first" }],
  })
})

test("a task counts on any branch of any attempt, and predictions come from the current attempt @slow", () => {
  const rewound = complete.clusters.map(({ id, saved }) => {
    const forks = saved.branches.map((main) => ({ ...main, id: 2, inputs: main.inputs.slice(0, 2) }))
    return { id, saved: { ...saved, branch: 2, branches: [...saved.branches, ...forks] } }
  })
  expect(verified({ ...half, clusters: [...rewound, ...half.clusters] }, { record: claimsAll })).toMatchObject({
    points: 2,
    predictions: [{ isWrong: true }],
  })
})

test("a lesson without tasks is passed by a recorded answer to each prediction", () => {
  const files = { "lesson.md": text.replaceAll(/goals:\n( .*\n|-.*}\n)+|:::check[^]*?:::\n/g, "") }
  expect(verified(complete, { files })).toMatchObject({ points: 1, passed: true, steps: [] })
  const clusters = clustersOf(complete, (json) => json.replace('"id":"nested"', '"id":"other"'))
  expect(verified(complete, { files, clusters })).toMatchObject({ points: 0, passed: false })
})

test("a lesson with neither tasks nor predictions is passed by finishing it in a cluster", () => {
  const files = { "lesson.md": text.replace(/goals:[^]*/, '---\n\n:::run{until="true"}\nWatch.\n:::\n') }
  expect([
    verified(complete, { files }),
    verified(half, { files }),
    verified(complete, { files, clusters: [] }),
  ]).toMatchObject([{ passed: true }, { passed: false }, { passed: false }])
})

test("a goal counts if it passes within minutes of the last save @medium", () => {
  const files = { "lesson.md": text.replace("id: second,", "id: second, stable: 5m,") }
  expect(verified(complete, { files })).toMatchObject({ points: 2 })
})

test("a task that another engine had passed shows both scores, and the action that differs @slow", () => {
  const number = half.clusters[0]?.saved.branches[0]?.inputs.find(({ body }) => body.type === "terminal/line")?.number
  const outcomes = JSON.stringify({ actions: { [number ?? 0]: "exit code 0" }, state: {} })
  const clusters = clustersOf(half, (json) =>
    json.replace(/"engine":"\w+"/, `"engine":"another","outcomes":${outcomes}`).replace(/(?<="line":")[^"]+/, "false"),
  )
  expect(verified(half, { clusters })).toMatchObject({
    flags: [expect.stringContaining("another version")],
    notes: [
      "the student's file shows 1 of 2, and the replay gives 0",
      `the replay differs at Action ${number} (false): recorded "exit code 0", replayed "exit code 1"`,
    ],
  })
})

test("a lesson whose claims are confirmed is not replayed for its differences @slow", () => {
  const outcomes = JSON.stringify({ actions: {}, state: { "Node gone": "Ready=True" } })
  const clusters = clustersOf(half, (json) =>
    json.replace(/"engine":"\w+"/, `"engine":"another","outcomes":${outcomes}`),
  )
  expect(verified(half, { clusters })).toMatchObject({ points: 1, flags: [], notes: [] })
})

import { assert, expect, test } from "vitest"
import type { Files } from "../../teaching/lessons/contract.ts"
import { LessonAttempt, savedOf } from "../fixtures/lesson-attempt.ts"
import type { LessonWork, Verification } from "../protocol/class-sheet.ts"
import { verify } from "./verify.ts"
import { lessonScore } from "../../teaching/lessons/standing.ts"
import type { HeadlessCluster } from "../../world/cluster/headless-cluster.ts"
import { replay } from "../../world/cluster/cluster.ts"

const first = ':::check{goal="label"}\nLabel the ConfigMap.\n:::\n'
const second = ':::mark{#later}\n:::\n:::check{goal="space"}\nCreate a namespace.\n:::\n'
const secondGoal = `- {id: space, since: later, expect: "exists('Namespace', 'two')"}\n`
const text = `---
id: edits
title: Edits
minutes: 1
cluster: {profile: 3, zones: 1, nodes: 1, provider: bare-metal}
goals:
- {id: label, expect: "exists('Namespace', 'one')", unless: [{when: "true", say: Not yet.}]}
${secondGoal}---
${first}${second}`
const manifest = "{apiVersion: v1, kind: ConfigMap, metadata: {name: old}}"
const filesOf = (lesson: string, start = manifest): Files => ({ "lesson.md": lesson, "start/a.yaml": start })

const attempt = new LessonAttempt(filesOf(text), "c")
attempt.enter("kubectl label configmap old a=b && kubectl create namespace one")
attempt.enter("kubectl create namespace two")

function hashOf({ recording, now }: HeadlessCluster): string {
  const world = replay(recording, now)
  assert(!("error" in world))
  return world.hash()
}

function verified(files: Files, edit = (json: string) => json, { record, cluster } = attempt): Verification {
  const work = { record, clusters: [{ id: "c", saved: { ...savedOf(cluster), hash: hashOf(cluster) } }] }
  return verify({
    ...(JSON.parse(edit(JSON.stringify(work))) as LessonWork),
    type: "verify",
    assignment: "edits",
    files,
    released: [],
  })
}

const whole = { points: 2, pointsMax: 2, passed: true, flags: [], notes: [] }

test("other words, and a comment in a manifest, change nothing @medium", () => {
  const translated = text
    .replace("Edits", "Änderungen")
    .replace("Not yet", "Noch nicht")
    .replace("Create a", "Erstelle einen")
  expect(verified(filesOf(translated, `# Größe\n${manifest}`))).toMatchObject({ ...whole, earlier: undefined })
})

test.each([
  ["tasks are reordered", filesOf(text.replace(first + second, second + first)), whole],
  [
    "a task and its mark are renamed",
    filesOf(text.replaceAll(/\bspace\b/g, "team").replaceAll("later", "then")),
    whole,
  ],
  [
    "a start object that a command names is renamed",
    filesOf(text, manifest.replace("old", "new")),
    { ...whole, notes: ["the task label passes only with the cluster and start objects in the student's file"] },
  ],
  ["the cluster grows", filesOf(text.replace("nodes: 1", "nodes: 2")), whole],
  [
    "a task is removed",
    filesOf(text.replace(second, "").replace(secondGoal, "")),
    { ...whole, points: 1, pointsMax: 1, notes: ["the student passed the task space, which was removed"] },
  ],
  [
    "a check accepts more",
    filesOf(text.replace("'two')", "'two') || exists('Namespace', 'b')")),
    { ...whole, notes: ["the check of the task space has changed, and the work passes it"] },
  ],
  [
    "a check refuses the work",
    filesOf(text.replace("'two'", "'three'")),
    { points: 1, pointsMax: 2, flags: [], earlier: { points: 2, passed: true }, steps: [{ id: "label" }] },
  ],
])("a completed lesson is not flagged when %s @slow", (_, files, expected) => {
  expect(verified(files)).toMatchObject(expected)
})

test("an edit does not hide a claim that the student's own version contradicts @slow", () => {
  const edited = filesOf(text.replace("'two'", "'three'"))
  expect(verified(edited, (json) => json.replace("create namespace two", "version"))).toMatchObject({
    points: 1,
    flags: ["the progress claims the task space, which the replay does not confirm"],
    earlier: undefined,
  })
})

test("a lab keeps its points when the folder of a step is renamed, and not when it is replaced @slow", () => {
  const labWith = (step: string, wanted = "one"): Files => ({
    "index.json": JSON.stringify({
      title: "Lab",
      backend: { imageid: "kubernetes-kubeadm-1node" },
      details: { steps: [{ text: `${step}/text.md`, verify: `${step}/verify.sh` }] },
    }),
    [`${step}/text.md`]: "Create a namespace.",
    [`${step}/verify.sh`]: `# Checks ${step}.\nkubectl get namespace ${wanted}`,
  })
  const lab = new LessonAttempt(labWith("step1"), "c")
  lab.enter("kubectl create namespace one")
  lab.cluster.sendToRunner({ type: "play/check", goal: "step1" })
  lab.enter("true")
  expect(verified(labWith("namespaces"), undefined, lab)).toMatchObject({ points: 1, passed: true, flags: [] })
  expect(verified(labWith("other", "two"), undefined, lab)).toMatchObject({
    flags: [],
    notes: ["the task other was added after the student began", "the student passed the task step1, which was removed"],
  })
})

/** Each task asks for the namespace that its first letter names. */
function lessonWith(tasks: readonly string[], directive = "check"): Files {
  const goals = tasks.map((id) => `- {id: ${id}, expect: "exists('Namespace', '${id[0]}')"}\n`)
  const title = directive === "check" ? "" : ' title="Do it"'
  const steps = tasks.map((id) => `:::${directive}{goal="${id}"${title}}\nDo it.\n:::\n`)
  return filesOf(text.replace(/goals:[^]*/, `goals:\n${goals.join("")}---\n${steps.join("")}`))
}

function halfDone(directive?: string): LessonAttempt {
  const half = new LessonAttempt(lessonWith(["a", "b"], directive), "c")
  half.enter("kubectl create namespace a")
  return half
}

test.each([
  ["check", ["x", "a", "b"]],
  ["check", ["a", "b", "x"]],
  ["check", ["b", "x", "a"]],
  ["requirement", ["x", "a", "b"]],
])("a student who has done the %s a can complete %j without a restart @slow", (directive, tasks) => {
  const [half, files] = [halfDone(directive), lessonWith(tasks, directive)]
  half.reopen(files)
  for (const task of tasks.filter((id) => id !== "a")) half.enter(`kubectl create namespace ${task}`)
  expect([lessonScore(half.record), verified(files, undefined, half)]).toMatchObject([
    { points: 3, passed: true },
    { points: 3, passed: true, flags: [] },
  ])
})

test.each(["check", "requirement"])(
  "a renamed %s keeps its point on the home, as on the sheet @medium",
  (directive) => {
    const [half, files] = [halfDone(directive), lessonWith(["a2", "b"], directive)]
    half.enter("kubectl delete namespace a")
    half.reopen(files)
    const score = { points: 1, pointsMax: 2 }
    expect([lessonScore(half.record), verified(files, undefined, half)]).toMatchObject([
      score,
      { ...score, flags: [], notes: [] },
    ])
  },
)

test("a task that was cut out of the recording is not excused @slow", () => {
  const half = halfDone()
  half.record = { ...half.record, doneAt: 1, cluster: "other" }
  expect(
    verified(lessonWith(["a", "b"]), (json) => json.replace(/,\{[^{}]*"name":"b"[^{}]*\}/, ""), half),
  ).toMatchObject({
    points: 1,
    pointsMax: 2,
    flags: ["the recording was edited: its history hash does not match"],
  })
})

test("an earlier version has the tasks of its recording, whatever the progress lists @slow", () => {
  const half = halfDone()
  half.record = { ...half.record, steps: ["check:a"] }
  expect(verified(lessonWith(["a", "b", "x"]), undefined, half)).toMatchObject({
    flags: [],
    earlier: { points: 1, pointsMax: 2, passed: false },
  })
})

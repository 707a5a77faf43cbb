// A term in random order: a student works, reloads and moves between two browsers while the instructor edits the course.
import * as fc from "fast-check"
import { expect, test } from "vitest"
import { gradedCourse } from "../../../cli/grade/graded-course.ts"
import { assert } from "../../../core/base/assert.ts"
import { seconds } from "../../../core/base/time.ts"
import { assignmentsOf } from "../../../teaching/lessons/assignments.ts"
import type { Files, Library, ScenarioAssignment } from "../../../teaching/lessons/contract.ts"
import {
  earnedTasks,
  mergeProgress,
  noProgress,
  readProgress,
  withClusterIds,
  withLostWork,
  type Progress,
} from "../../../teaching/lessons/progress.ts"
import { readLibrary } from "../../../teaching/lessons/read/library.ts"
import { lessonScore, resultNameOf, shareOf, type Score } from "../../../teaching/lessons/standing.ts"
import { assignedSeed } from "../../../teaching/practice/assigned.ts"
import { inThisThread } from "../../../worker/fixtures/class.ts"
import { scenarioOf } from "../../../worker/fixtures/exam.ts"
import { bootedCluster, LessonAttempt, savedOf } from "../../../worker/fixtures/lesson-attempt.ts"
import { remarksOf } from "../../../worker/grading/sheets/class-report.ts"
import { gradeClass } from "../../../worker/grading/sheets/class-sheet.ts"
import type { StudentRow } from "../../../worker/protocol/class-sheet.ts"
import type { HeadlessCluster } from "../../../world/cluster/headless-cluster.ts"
import type { Work } from "../course/work.ts"
import { backupHeader, readBackup } from "../../app/saved-work/backup/format.ts"
import { mergeClusters } from "../../app/saved-work/backup/merge.ts"
import { gradableIn, handInFile } from "./hand-in-file.ts"

const student = "Zoë"
const cluster = "{profile: 3, zones: 1, nodes: 1, provider: bare-metal}"

/** Each task, and the drill, asks for a namespace. */
interface Material {
  readonly wording: number
  readonly start: number
  readonly drill: string
  readonly tasks: readonly { readonly id: string; readonly wants: string; readonly isRequirement: boolean }[]
}

function filesOf({ wording, start, drill, tasks }: Material): Files {
  const goals = tasks.map(({ id, wants }) => `{id: ${id}, expect: "exists('Namespace', '${wants}')"}`)
  const steps = tasks.map(
    ({ id, isRequirement }) =>
      `:::${isRequirement ? `requirement{goal="${id}" title="Title ${wording}"}` : `check{goal="${id}"}`}\nText ${wording}\n:::\n`,
  )
  const weeks = [`{title: A, items: [lab-${wording}]}`, "{title: B, items: [{path: drill.yaml, weight: 3}]}"]
  return {
    "index.yaml": `{id: term, title: Course ${wording}, tracks: [${(wording % 2 ? weeks.toReversed() : weeks).join()}]}`,
    [`lab-${wording}/lesson.md`]: `---\nid: lab\ntitle: Lab ${wording}\nminutes: 1\ncluster: ${cluster}\ngoals: [${goals.join()}]\n---\n${steps.join("")}`,
    [`lab-${wording}/start/a.yaml`]: `{apiVersion: v1, kind: ConfigMap, metadata: {name: start-${start}}}`,
    "drill.yaml": `{apiVersion: orrery.dev/v1alpha1, kind: Scenario, metadata: {name: drill}, spec: {title: Drill ${wording}, cluster: ${cluster},
  goals: [{name: a, within: 3s, points: 1, expect: "true"}, {name: b, within: 3s, points: 2, expect: "exists('Namespace', '${drill}')"}]}}`,
  }
}

/** `n` is unique in a term. */
const edits = {
  reword: (_, n) => ({ wording: n }),
  editStart: (_, n) => ({ start: n }),
  reorder: ({ tasks }) => ({ tasks: tasks.toReversed() }),
  addTask: ({ tasks }, n) => ({
    tasks: tasks.toSpliced(n % 4, 0, { id: `t${n}`, wants: `n${n}`, isRequirement: false }),
  }),
  removeTask: ({ tasks }, n) => ({ tasks: tasks.length > 2 ? tasks.toSpliced(n % tasks.length, 1) : tasks }),
  renameTask: ({ tasks }, n) => ({ tasks: tasks.map((task, i) => (i === n % 2 ? { ...task, id: `t${n}` } : task)) }),
  changeChecks: ({ tasks }, n) => ({
    drill: `n${n}`,
    tasks: tasks.map((task, i) => (i === n % 2 ? { ...task, wants: `n${n}` } : task)),
  }),
} satisfies Record<string, (material: Material, n: number) => Partial<Material>>

class Term {
  material: Material = {
    wording: 0,
    start: 0,
    drill: "d",
    tasks: ["a", "b", "c"].map((id) => ({ id, wants: id, isRequirement: id !== "c" })),
  }
  work: Work = { course: "term", student, progress: noProgress, clusters: [] }
  #otherBrowser = this.work
  /** The material that the student's tab has loaded. */
  #loaded = this.material
  #attempt = new LessonAttempt(this.#lessonFiles(), "first")
  readonly #attempts = new Map([["first", this.#attempt]])

  get library(): Library {
    return readLibrary(filesOf(this.material))
  }

  solve(): void {
    const task = this.#loaded.tasks.find(
      ({ id }) => this.#attempt.cluster.scenarioRun?.goals.find(({ name }) => name === id)?.state !== "passed",
    )
    this.#attempt.enter(`kubectl create namespace ${task?.wants ?? "spare"}`)
  }

  skip(): void {
    this.#attempt.skip()
  }

  restart(n: number): void {
    this.#attempt = new LessonAttempt(this.#lessonFiles(), `attempt${n}`, this.#attempt.record)
    this.#attempts.set(`attempt${n}`, this.#attempt)
  }

  reload(): void {
    const read = readProgress(JSON.stringify(this.work.progress))
    assert("progress" in read && read.problems.length === 0, "progress can be read back")
    const record = read.progress.journeys["lab"]!
    this.#attempt = this.#attempts.get(record.cluster.replace(/-.*/, ""))!
    this.#attempt.record = record
    this.#attempt.reopen(this.#lessonFiles())
  }

  /** Another tab overwrites the stored progress with what it had before the student's last task. */
  collide(): void {
    const stale = this.work.progress
    this.solve()
    this.save()
    const progress = withLostWork(stale, this.work.progress, this.#attempt.record.cluster)
    expect(lessonScore(progress.journeys["lab"]!)).toEqual(lessonScore(this.#attempt.record))
  }

  move(): void {
    const read = readBackup(JSON.stringify({ ...backupHeader, ...this.work }))
    assert(read.ok, "a backup can be read")
    const [own, backup] = [this.#otherBrowser, read.value.contents]
    const { added, ids } = mergeClusters(own.clusters, backup.clusters)
    this.#otherBrowser = this.work
    this.work = {
      ...backup,
      progress: mergeProgress(own.progress, withClusterIds(backup.progress, ids)),
      clusters: [...own.clusters, ...added],
    }
    expect(Object.keys(earnedTasks(this.work.progress.journeys["lab"]!)).toSorted()).toEqual(
      Object.keys(earnedTasks(this.#attempt.record)).toSorted(),
    )
    this.reload()
  }

  drill(n: number): void {
    const assignment = assignmentsOf(this.library).find(({ kind }) => kind === "drill") as ScenarioAssignment
    const { topology, script } = scenarioOf(filesOf(this.material)["drill.yaml"]!)
    const run = bootedCluster(topology)
    run.sendToRunner({ type: "play/start", script, seed: assignedSeed(assignment, student) })
    if (n % 3 > 0) run.enter(`kubectl create namespace ${this.material.drill}`)
    run.run(seconds(6))
    const { points, pointsMax, status } = run.scenarioRun!
    const scenarios = {
      [resultNameOf(assignment, student)]: { points, pointsMax, passed: status === "passed", endedAt: n },
    }
    this.#store(`drill${n}`, run, "scenario/drill", mergeProgress(this.work.progress, { ...noProgress, scenarios }))
  }

  save(): void {
    const { record, cluster: run } = this.#attempt
    this.#store(record.cluster, run, "lesson/lab", { ...this.work.progress, journeys: { lab: record } })
  }

  #store(id: string, run: HeadlessCluster, activity: string, progress: Progress): void {
    const others = this.work.clusters.filter((each) => each.id !== id)
    this.work = { ...this.work, progress, clusters: [{ id, keptAt: 1, activity, saved: savedOf(run) }, ...others] }
  }

  #lessonFiles(): Files {
    this.#loaded = this.material
    return this.library.bundles[`lab-${this.material.wording}`]!
  }
}

const actions = ["solve", "solve", "solve", "skip", "restart", "reload", "collide", "move", "drill"] as const
type Edit = keyof typeof edits
type Event = Edit | (typeof actions)[number]
const isEdit = (event: Event): event is Edit => event in edits

const terms = (...allowed: readonly Edit[]): fc.Arbitrary<Event[]> =>
  fc.array(fc.constantFrom<Event>(...actions, ...allowed), { minLength: 6, maxLength: 14 })

/** The student's row, and the score of each assignment on their course home. */
async function live(
  events: readonly Event[],
  accept: readonly string[],
): Promise<{ row: StudentRow; seen: (Score & { assignment: string })[] }> {
  const term = new Term()
  term.save()
  for (const [i, event] of events.entries()) {
    if (isEdit(event)) term.material = { ...term.material, ...edits[event](term.material, i + 1) }
    else term[event](i + 1)
    term.save()
  }
  const assignments = assignmentsOf(term.library)
  const text = JSON.stringify(handInFile(student, gradableIn(term.work), assignments))
  const { students } = await gradeClass(gradedCourse(term.library, accept), [{ file: "a.json", text }], inThisThread)
  const { journeys, scenarios } = term.work.progress
  const seen = assignments.flatMap((each) => {
    const score = each.kind === "drill" ? scenarios[resultNameOf(each, student)] : lessonScore(journeys[each.id]!)
    return score
      ? [{ assignment: each.id, points: score.points, pointsMax: score.pointsMax, passed: score.passed }]
      : []
  })
  return { row: students[0]!, seen }
}

const runs = { seed: 1, numRuns: 8 }

test("while the checks stay the same, the sheet shows exactly what the student saw @medium", async () => {
  const property = fc.asyncProperty(terms("reword", "editStart", "reorder"), async (events) => {
    const { row, seen } = await live(events, [])
    expect(row).toMatchObject({ flags: [], notes: [], work: seen.map((score) => ({ ...score, flags: [] })) })
  })
  await fc.assert(property, { ...runs, examples: [[["solve", "skip", "solve", "restart"]]] })
})

test("no edit flags a student, and with its versions accepted none lowers a result @long", async () => {
  const property = fc.asyncProperty(terms(...(Object.keys(edits) as Edit[])), async (events) => {
    const { row, seen } = await live(events, ["lab", "drill"])
    expect([...remarksOf(row, "flags"), ...row.notes]).toEqual([])
    for (const [i, score] of seen.entries()) expect(shareOf(row.work[i]!)).toBeGreaterThanOrEqual(shareOf(score))
  })
  await fc.assert(property, runs)
})

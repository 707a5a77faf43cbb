import { execFileSync } from "node:child_process"
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { availableParallelism, tmpdir } from "node:os"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { drawAssignment } from "../../../cli/course/draw.ts"
import { readCourse } from "../../../cli/site/course.ts"
import { assert } from "../../../core/base/assert.ts"
import { minutes, seconds } from "../../../core/base/time.ts"
import { assignmentsOf } from "../../../teaching/lessons/assignments.ts"
import type { Library } from "../../../teaching/lessons/contract.ts"
import { courseFiles, handIn, takeLesson } from "../../../worker/fixtures/class.ts"
import { bootedCluster, savedOf } from "../../../worker/fixtures/lesson-attempt.ts"
import type { RunAssignment } from "../../../worker/grading/sheets/attempts.ts"
import type { HandIn } from "../../../worker/protocol/class-sheet.ts"
import { readScenarioFile } from "../../../world/cluster/scenario-file.ts"
import { studentSeed } from "../../../world/scenarios/exam.ts"
import type { Bench } from "../bench.ts"

const students = 5
const cli = fileURLToPath(new URL("../../../cli/orrery.js", import.meta.url))
const index = `id: term
tracks:
- title: The term
  items:
  - spaces
  - drill: no-endpoints
  - drill: missing-key
  - {incident: first-call, level: 1}
  - {incident: second-call, level: 2}
  - {exam: midterm, tracks: [basics], count: 3}
  - {exam: final, tracks: [applications], count: 4}
`

/** A student who looks around for two simulated minutes, and then gives up or submits. */
function runOf(
  library: Library,
  assignment: RunAssignment,
  student: string,
  startedAt: number,
): HandIn["clusters"][number] {
  const { file, files, seed } = drawAssignment(library, assignment, student)
  const read = readScenarioFile(files[file] ?? "", (name) => files[name])
  assert("scenario" in read, `${assignment.id} is valid`)
  const { scenario } = read
  const isExam = assignment.kind === "exam"
  const cluster = bootedCluster(scenario.topology)
  cluster.sendToRunner({
    type: "play/start",
    script: scenario.script,
    ...(isExam ? { student, seed: studentSeed(student, scenario.seed) } : { seed: seed ?? scenario.seed }),
    attempt: { startedAt, number: 1 },
  })
  cluster.runUntil(() => cluster.scenarioRun?.status === "playing", minutes(60))
  for (const line of [
    "kubectl get pods -A",
    "kubectl get events",
    "kubectl describe deployments",
    "kubectl get nodes",
  ]) {
    cluster.run(seconds(30))
    cluster.enter(line)
  }
  cluster.sendToRunner({ type: isExam ? "play/submit" : "play/end" })
  cluster.runUntil(() => cluster.hasEnded, minutes(10))
  return { id: `run-${startedAt}`, activity: `scenario/${scenario.name}`, saved: savedOf(cluster) }
}

/** The whole command on a lesson, two drills, two incidents and two exams for each student: three times, as in a term. */
export const term: Bench = {
  id: "term",
  title: `Grading the term of ${students} students a second time`,
  unit: "s",
  long: true,
  run() {
    const folder = mkdtempSync(join(tmpdir(), "orrery-term-"))
    const grade = (): number => {
      const start = performance.now()
      const env = { ...process.env, ORRERY_CACHE_DIR: join(folder, "cache") }
      execFileSync(process.execPath, [cli, "grade", "files", "--course", "course"], { cwd: folder, stdio: "pipe", env })
      return (performance.now() - start) / 1000
    }
    try {
      for (const each of ["files", "course/spaces"]) mkdirSync(join(folder, each), { recursive: true })
      writeFileSync(join(folder, "course/index.yaml"), index)
      writeFileSync(join(folder, "course/spaces/lesson.md"), courseFiles["spaces/lesson.md"] ?? "")
      const library = readCourse(join(folder, "course"))
      const assigned = assignmentsOf(library).filter((each) => each.kind !== "lesson")
      const write = (number: number): void => {
        const student = `Student ${number}`
        const runs = assigned.map((each, i) => runOf(library, each, student, number * 100 + i))
        const { lessons, clusters } = takeLesson(number, "b", 2)
        writeFileSync(
          join(folder, `files/${number}.json`),
          handIn(student, { lessons, clusters: [...clusters, ...runs] }),
        )
      }
      for (let number = 1; number <= students; number++) write(number)
      // A clone bundles its commands on their first use.
      execFileSync(process.execPath, [cli, "grade", "--help"], { stdio: "pipe" })
      const [first, second] = [grade(), grade()]
      write(students + 1)
      return {
        value: second,
        aim: { atMost: Math.ceil(first / 4) },
        beside: { "s the first time": first, "s with a late file": grade(), cores: availableParallelism() },
      }
    } finally {
      rmSync(folder, { recursive: true })
    }
  },
}

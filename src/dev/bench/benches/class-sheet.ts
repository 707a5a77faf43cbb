import { execFileSync } from "node:child_process"
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { availableParallelism, tmpdir } from "node:os"
import { dirname, join } from "node:path"
import { fileURLToPath } from "node:url"
import { studentSeed } from "../../../world/scenarios/exam.ts"
import { courseFiles, handIn, takeLesson } from "../../../worker/fixtures/class.ts"
import { examText, scenarioOf } from "../../../worker/fixtures/exam.ts"
import { bootedCluster, savedOf } from "../../../worker/fixtures/lesson-attempt.ts"
import type { Bench } from "../bench.ts"

const [small, large] = [30, 300]
const cli = fileURLToPath(new URL("../../../cli/orrery.js", import.meta.url))

function fileOf(number: number): string {
  const student = `Student ${number}`
  const { topology, script, seed } = scenarioOf(examText)
  const exam = bootedCluster(topology)
  exam.sendToRunner({ type: "play/start", script, student, seed: studentSeed(student, seed) })
  exam.enter("sleep 2; kubectl create namespace shop")
  const { lessons, clusters } = takeLesson(number, "b", 2)
  return handIn(student, { lessons, clusters: [...clusters, { id: `exam-${number}`, saved: savedOf(exam) }] })
}

/** The whole command, on a short lesson and a short exam for each student. Ten times the class may take ten times as long. */
export const classSheet: Bench = {
  id: "class-sheet",
  title: `The class sheet of ${large} students`,
  unit: "s",
  long: true,
  run() {
    const folder = mkdtempSync(join(tmpdir(), "orrery-class-"))
    const write = (name: string, text: string): string => {
      mkdirSync(dirname(join(folder, name)), { recursive: true })
      writeFileSync(join(folder, name), text)
      return name
    }
    const secondsFor = (files: readonly string[]): number => {
      const start = performance.now()
      execFileSync(process.execPath, [cli, "grade", ...files, "--course", "course", "--no-cache"], {
        cwd: folder,
        stdio: "pipe",
      })
      return (performance.now() - start) / 1000
    }
    try {
      for (const [name, text] of Object.entries(courseFiles)) write(`course/${name}`, text)
      const files = Array.from({ length: large }, (_, i) => write(`${i + 1}.json`, fileOf(i + 1)))
      const ofSmall = secondsFor(files.slice(0, small))
      return {
        value: secondsFor(files),
        aim: { atMost: Math.round((ofSmall * large) / small) },
        beside: { [`s for ${small}`]: ofSmall, cores: availableParallelism() },
      }
    } finally {
      rmSync(folder, { recursive: true })
    }
  },
}

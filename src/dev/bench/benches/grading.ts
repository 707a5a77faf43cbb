import { execFileSync } from "node:child_process"
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs"
import { availableParallelism, tmpdir } from "node:os"
import { join } from "node:path"
import { fileURLToPath } from "node:url"
import { seconds } from "../../../core/base/time.ts"
import { scenarioOf, takeExam } from "../../../worker/fixtures/exam.ts"
import type { Bench } from "../bench.ts"

const students = 30
const cli = fileURLToPath(new URL("../../../cli/orrery.js", import.meta.url))
const drill = new URL("../../../world/scenarios/fixtures/self-heal.yaml", import.meta.url)

/** The whole command, on runs with 5 req/s of traffic and 30 commands each. No student finishes early. */
export const grading: Bench = {
  id: "grading",
  title: `Grading ${students} ten-minute results`,
  unit: "s",
  aim: { atMost: 30 },
  long: true,
  run() {
    const text = `${readFileSync(drill, "utf8")}  traffic: [{name: users, to: svc/web, rps: 5}]\n`
    const folder = mkdtempSync(join(tmpdir(), "orrery-grading-"))
    try {
      writeFileSync(join(folder, "exam.yaml"), text)
      for (let student = 1; student <= students; student++) {
        const result = takeExam(scenarioOf(text), `student-${student}`, (cluster) => {
          for (let command = 0; command < 30; command++) {
            cluster.run(seconds(20))
            cluster.enter(command % 2 === 0 ? "kubectl get pods -A" : "kubectl describe deployment web")
          }
        })
        writeFileSync(join(folder, `${student}.json`), JSON.stringify(result))
      }
      const start = performance.now()
      execFileSync(process.execPath, [cli, "scenario", "grade", join(folder, "exam.yaml"), folder], { stdio: "pipe" })
      return { value: (performance.now() - start) / 1000, beside: { cores: availableParallelism() } }
    } finally {
      rmSync(folder, { recursive: true })
    }
  },
}

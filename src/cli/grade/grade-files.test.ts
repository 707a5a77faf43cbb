import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join, sep } from "node:path"
import { expect, onTestFinished, test, vi } from "vitest"
import { examText, scenarioOf, takeExam } from "../../worker/fixtures/exam.ts"
import { scenarioCommand } from "../commands/scenario.ts"

test(
  "scenario grade prints a row for each file in a folder, also for a damaged one @long",
  { timeout: 120_000 },
  async () => {
    const folder = mkdtempSync(join(tmpdir(), "orrery-grade-"))
    const log = vi.spyOn(console, "log").mockReturnValue()
    const progress = vi.spyOn(process.stderr, "write").mockReturnValue(true)
    onTestFinished(() => {
      vi.restoreAllMocks()
      rmSync(folder, { recursive: true })
    })
    const result = takeExam(scenarioOf(examText), "b", (cluster) =>
      cluster.enter("sleep 2; kubectl create namespace shop"),
    )
    const files = { "quiz.yaml": examText, "a.json": "{", "b.json": JSON.stringify(result), "._b.json": "" }
    for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text)

    expect(await scenarioCommand.run(["grade", join(folder, "quiz.yaml"), folder, "--csv"])).toBe(1)
    expect(
      String(log.mock.lastCall?.[0])
        .replaceAll(folder + sep, "")
        .split("\n"),
    ).toEqual([
      "student,file,status,verdict,points,pointsMax,goal:created,seconds,hints,hintCost,forbidden,seed,notes",
      ',a.json,error,,,,,,,,,,"not a valid result, recording or link: is not JSON"',
      "b,b.json,ok,passed,5,5,5,5,0,0,0,1520613916,",
    ])
    expect(progress).toHaveBeenLastCalledWith("Graded 2 of 2 runs\n")
  },
)

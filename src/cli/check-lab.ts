import { basename, resolve } from "node:path"
import { inStartingCluster } from "../teaching/lessons/check/attempts.ts"
import type { Files } from "../teaching/lessons/contract.ts"
import { pitfallsOfRun } from "../teaching/lessons/labs/pitfalls.ts"
import { readLab } from "../teaching/lessons/labs/read-lab.ts"
import { failureOf } from "../teaching/lessons/labs/run-details.ts"
import { solutionFileOf, takeLab, type PageOutcome } from "../teaching/lessons/labs/take-lab.ts"
import type { LabRun } from "../world/scenarios/lab/runs.ts"
import { CliError } from "./errors.ts"
import { lessonProblemText } from "./site/course.ts"
import { scriptRunBy } from "../teaching/lessons/labs/scripts.ts"
import { didNotEnd } from "../world/cluster/work-limit.ts"

interface Row {
  /** "?" is for what only the author can judge. */
  readonly sign: "✓" | "?" | "✗"
  readonly text: string
  readonly details?: readonly string[]
}

/** Checks the Killercoda or Katacoda lab in a folder and prints the results. Returns the exit code. */
export function checkLab(folder: string, files: Files, verbose = false): number {
  const lesson = readLab(files)
  if ("problems" in lesson) {
    for (const problem of lesson.problems) console.error(lessonProblemText(folder, problem))
    return 2
  }
  console.log(`${lesson.title} (${basename(resolve(folder))})`)
  const pages = inStartingCluster(lesson, (cluster) =>
    takeLab(lesson, files, cluster, verbose ? console.log : undefined),
  )
  if (typeof pages === "string") throw new CliError(pages)
  for (const page of pages)
    for (const { sign, text, details = [] } of rowsOf(page)) {
      console.log(`  ${sign} ${page.id.padEnd(12)} ${text}`)
      for (const line of details) console.log(`      ${line}`)
    }
  for (const gap of lesson.lab?.gaps ?? []) console.error(lessonProblemText(folder, { ...gap, field: "warning" }))
  return pages.flatMap(rowsOf).some(({ sign }) => sign === "✗") ? 1 : 0
}

const setupRow = (run: LabRun): Row =>
  run.status === "late"
    ? { sign: "?", text: `${run.file} is still running after five minutes` }
    : { sign: "✗", text: `the set-up fails in ${run.file}`, details: failureOf(run).lines }

/** The text may show a command that the learner is meant to interrupt, or an answer that only looks like a command. */
function endlessRow({ hasSolution }: PageOutcome, line: string): Row {
  const script = scriptRunBy(line)
  return script === undefined
    ? { sign: hasSolution ? "✗" : "?", text: `this command ${didNotEnd}`, details: line.trim().split("\n") }
    : { sign: "✗", text: `${script} ${didNotEnd}` }
}

function rowsOf(page: PageOutcome): readonly Row[] {
  const { failedSetup, gaps, standIns, failedCommands, verify } = page
  const rows = [...failedSetup.map(setupRow), ...page.endless.map((line) => endlessRow(page, line))]
  if (gaps.length > 0) rows.push({ sign: "✗", text: "its commands need something that Orrery lacks", details: gaps })
  if (standIns.length > 0) rows.push({ sign: "?", text: "its images are not all simulated", details: standIns })
  if (failedCommands.length > 0 && verify?.after.exit !== 0)
    rows.push({ sign: "?", text: "these commands fail, which the lab may intend", details: failedCommands })
  if (verify) rows.push(verifyRow(page, verify))
  const hasFailed = verify ? verify.after.exit !== 0 : failedCommands.length > 0
  const pitfalls = [...new Set([...page.pitfalls, ...(verify ? pitfallsOfRun(verify.after) : [])])]
  if (hasFailed && pitfalls.length > 0)
    rows.push({ sign: "?", text: "it may fail on a real cluster too", details: pitfalls })
  if (!verify && !page.hasCommands && page.endless.length === 0 && !["intro", "finish"].includes(page.id))
    rows.push({ sign: "?", text: "has no commands and no verify script, so nothing was tried" })
  if (page.isAbandoned) rows.push({ sign: "?", text: "the cluster is too busy to check the rest; try it in the page" })
  return rows.length > 0 ? rows : [{ sign: "✓", text: "runs, and has no verify script" }]
}

function verifyRow({ id, hasSolution }: PageOutcome, { before, after }: NonNullable<PageOutcome["verify"]>): Row {
  const { file } = after
  const commands = hasSolution ? solutionFileOf(id) : "the commands in the text"
  if (after.status === "late") return { sign: "✗", text: `${file} did not end within five minutes after ${commands}` }
  if (after.exit === 0)
    return before?.exit === 0
      ? { sign: "?", text: `${file} passes before anything is done` }
      : { sign: "✓", text: `${file} fails at first, and passes after ${commands}` }
  const { kind, lines: details } = failureOf(after)
  if (kind === "gaps") return { sign: "✗", text: `${file} needs something that Orrery lacks`, details }
  if (hasSolution) return { sign: "✗", text: `${file} fails after ${commands}`, details }
  return { sign: "?", text: `${file} fails after ${commands}; put a solution in ${solutionFileOf(id)}`, details }
}

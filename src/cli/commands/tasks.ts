import { mkdirSync, writeFileSync } from "node:fs"
import { join } from "node:path"
import type { Bank } from "../../teaching/practice/tasks/bank.ts"
import { nameOf, practiceTasksMax, type Selection } from "../../teaching/practice/tasks/code.ts"
import { examNames, tracks } from "../../teaching/practice/tasks/curriculum.ts"
import { DrawError } from "../../teaching/practice/tasks/draw.ts"
import { generateTaskSet, type TaskSet } from "../../teaching/practice/tasks/generate.ts"
import { TemplateError } from "../../teaching/practice/template.ts"
import type { Command } from "../command.ts"
import { latestEdition } from "../../teaching/practice/editions.ts"
import { editionFlag, editionHelp } from "../edition-flag.ts"
import { CliError } from "../errors.ts"
import { integerFlag, parseFlags, seedMax } from "../flags.ts"
import { auditTaskSet } from "../tasks/audit.ts"
import { loadBank } from "../tasks/bank.ts"

const usage = `Usage: orrery tasks --edition ${latestEdition} (--exam NAME | --track NAME | TASK...) --seed N --out DIR [--json]
       orrery tasks --edition ${latestEdition} [--exam NAME | --track NAME | TASK...] --check [--seed N] [--seeds N]
       orrery tasks --edition ${latestEdition} --list`

const scenarioFileName = "exam.yaml"
const solutionFileName = "exam.solution.yaml"

/** `orrery tasks`: generates an exam from the task bank, or checks tasks. */
export const tasksCommand: Command = {
  name: "tasks",
  summary: "Generate an exam or a test from the task bank",
  help: `${usage}

Writes ${scenarioFileName} and ${solutionFileName}, for "orrery scenario run" and "orrery scenario grade".

  --exam NAME    ${examNames.join(" or ")}
  --track NAME   ${tracks.join(", ")}
  --seed N       Picks the tasks and their values
  --out DIR      The directory to write to
  --json         Print the name and the tasks as JSON
  --edition E    ${editionHelp}
  --bank DIR     Add your own tasks
  --list         Print every task with its competencies
  --check        Write nothing; take the exam, or each task alone (default: all), and check the scores
  --seeds N      With --check: the number of seeds to run (default: 1)

Exits with 1 if a check fails, and with 2 if a flag or a file is invalid.`,
  run(args) {
    try {
      return run(args)
    } catch (error) {
      throw error instanceof TemplateError || error instanceof DrawError ? new CliError(error.message) : error
    }
  },
}

function run(args: readonly string[]): number {
  const text = { type: "string" } as const
  const flag = { type: "boolean" } as const
  const { values, positionals: ids } = parseFlags({
    args: [...args],
    allowPositionals: true,
    options: {
      exam: text,
      track: text,
      seed: text,
      seeds: text,
      edition: text,
      out: text,
      bank: text,
      json: flag,
      check: flag,
      list: flag,
    },
  })
  if ([values.out, values.check, values.list].filter((each) => each !== undefined).length !== 1)
    throw new CliError(`use one of --out, --check and --list\n${usage}`)
  if (values.json && values.out === undefined) throw new CliError("--json needs --out")
  if (values.seeds !== undefined && !values.check) throw new CliError("--seeds needs --check")
  const drawn = drawnSelection(values, ids)
  const edition = editionFlag(values.edition)
  const bank = loadBank(edition, values.bank)
  if (values.list) return list(bank)
  const count = integerFlag("seeds", values.seeds ?? "1", 1, 10_000)
  const firstSeed = integerFlag("seed", values.seed ?? "1", 0, seedMax - count + 1)
  const generate = (selection: Selection, seed: number): TaskSet =>
    generateTaskSet(bank, { ...selection, edition, seed })
  if (values.out === undefined) {
    const named = ids.length > 0 ? ids : bank.map(({ id }) => id)
    const selections = drawn ? [drawn] : named.map((id): Selection => ({ kind: "practice", ids: [id] }))
    return check(selections, count, (selection, i) => generate(selection, firstSeed + i))
  }
  if (values.seed === undefined) throw new CliError(`--out needs --seed\n${usage}`)
  if (!drawn && (ids.length === 0 || ids.length > practiceTasksMax))
    throw new CliError(`name an exam, a track, or 1 to ${practiceTasksMax} tasks\n${usage}`)
  return write(generate(drawn ?? { kind: "practice", ids }, firstSeed), values.out, values.json === true)
}

function drawnSelection(
  { exam, track }: { readonly exam?: string | undefined; readonly track?: string | undefined },
  ids: readonly string[],
): Selection | undefined {
  if ([exam, track, ids[0]].filter((each) => each !== undefined).length > 1)
    throw new CliError(`name an exam, a track or tasks, but only one of these\n${usage}`)
  if (exam !== undefined) return { kind: "exam", exam: choiceFlag("exam", exam, examNames) }
  return track === undefined ? undefined : { kind: "test", track: choiceFlag("track", track, tracks) }
}

function choiceFlag<T extends string>(name: string, value: string, choices: readonly T[]): T {
  const chosen = choices.find((each) => each === value.toLowerCase())
  if (!chosen) throw new CliError(`--${name}: must be one of ${choices.join(", ")}`)
  return chosen
}

function list(bank: Bank): number {
  for (const { id, competencies, title } of bank)
    console.log(`${id.padEnd(30)} ${competencies.join(",").padEnd(20)} ${title}`)
  return 0
}

function write({ code, tasks, scenario, solution }: TaskSet, directory: string, json: boolean): number {
  mkdirSync(directory, { recursive: true })
  writeFileSync(join(directory, scenarioFileName), scenario)
  writeFileSync(join(directory, solutionFileName), solution)
  const summary = {
    name: nameOf(code),
    seed: code.seed,
    tasks: tasks.map(({ task: { id, competencies }, domain, points }) => ({ id, competencies, domain, points })),
    files: [scenarioFileName, solutionFileName],
  }
  console.log(
    json ? JSON.stringify(summary, null, 2) : `Wrote ${summary.name} to ${directory}: ${summary.files.join(", ")}`,
  )
  return 0
}

function check(
  selections: readonly Selection[],
  seeds: number,
  generate: (selection: Selection, i: number) => TaskSet,
): number {
  let failed = 0
  for (const selection of selections)
    for (let i = 0; i < seeds; i++) {
      const taskSet = generate(selection, i)
      const problems = auditTaskSet(taskSet)
      if (problems.length > 0) failed++
      console.log(`${nameOf(taskSet.code)}: ${problems.length > 0 ? "FAILED" : "ok"}`)
      for (const problem of problems) console.log(problem.trimEnd().replaceAll(/^/gm, "  "))
    }
  console.log(`${selections.length * seeds - failed} of ${selections.length * seeds} passed`)
  return failed === 0 ? 0 : 1
}

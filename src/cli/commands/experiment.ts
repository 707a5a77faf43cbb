import { basename } from "node:path"
import { openCatalogue } from "../../messages/catalogue.ts"
import { describeHistory, runResultsText, secondsText } from "../../messages/history-text.ts"
import { runForAuthor, type AuthorRun } from "../../world/experiments/author-run.ts"
import { checkExperiment } from "../../world/experiments/check-experiment.ts"
import { valuesText } from "../../world/experiments/grid.ts"
import type { Experiment, ExperimentSource } from "../../world/experiments/contract.ts"
import { loadExperimentSource, readExperiment, type ExperimentSetup } from "../../world/experiments/read-experiment.ts"
import type { SettingValues } from "../../world/scenarios/script/experiment.ts"
import { valueNamed } from "../../world/scenarios/script/setting-value.ts"
import type { Command } from "../command.ts"
import { CliError } from "../errors.ts"
import { integerFlag, parseFlags } from "../flags.ts"
import { tryAuthorFile } from "../author-files.ts"
import { storeRuns } from "./experiment-preview.ts"
import { siblingFiles } from "./sibling-files.ts"

const usage = `Usage: orrery experiment run FILE [--set NAME=VALUE]... [--json]
       orrery experiment check FILE [--seeds N]
       orrery experiment preview FILE --out FILE`

/** `orrery experiment`. */
export const experimentCommand: Command = {
  name: "experiment",
  summary: "Run or check an experiment, or store its runs",
  help: `${usage}

run prints the history and the results of one run.
check tries the ends of each range and every choice, and verifies the goals.
preview stores the run of every value, so that a figure needs no simulator.

  --set NAME=VALUE  Change a setting; can be repeated
  --json            Print the run as JSON
  --seeds N         Number of seeds for each value (default: 3)
  --out FILE        A .json file for an embed, or an .html file that shows the figure on its own

Exits with 1 if a run or the check finds an error, and with 2 if the file is invalid.`,
  run(args) {
    const { values, positionals } = parseFlags({
      args: [...args],
      allowPositionals: true,
      options: {
        set: { type: "string", multiple: true, default: [] },
        json: { type: "boolean", default: false },
        seeds: { type: "string", default: "3" },
        out: { type: "string" },
      },
    })
    const [verb = "", file, extra] = positionals
    if (!["run", "check", "preview"].includes(verb) || file === undefined || extra !== undefined)
      throw new CliError(`expected run, check or preview, and one file\n${usage}`)
    if (verb !== "run" && (values.set.length > 0 || values.json))
      throw new CliError("--set and --json apply only to run")
    const text = tryAuthorFile(file)
    if (typeof text !== "string") throw new CliError(`${file}: ${text.problem}`)
    const source = loadExperimentSource(basename(file), siblingFiles(file))
    const setup = read(source, {})
    openCatalogue()
    if (verb === "check") return check(source, integerFlag("seeds", values.seeds, 1, 100))
    if (verb === "preview") {
      storeRuns(source, setup.experiment, values.out)
      return 0
    }
    const requested = read(source, parseSettings(values.set, setup.experiment))
    const run = runForAuthor(requested)
    return print(values.json ? { ...run, values: requested.chosen.meanings } : run, values.json)
  },
}

function read(source: ExperimentSource, values: SettingValues): ExperimentSetup {
  const setup = readExperiment(source, values)
  if ("problems" in setup) throw new CliError(setup.problems.join("\n"))
  return setup
}

const parseSettings = (pairs: readonly string[], { settings }: Experiment): SettingValues =>
  Object.fromEntries(
    pairs.map((pair) => {
      const [, name, text = ""] = /^([^=]+)=(.*)$/.exec(pair) ?? []
      if (name === undefined) throw new CliError(`--set must be NAME=VALUE, not "${pair}"`)
      return [name, valueNamed(settings.find((each) => each.name === name)?.values ?? [], text) ?? text]
    }),
  )

function print({ figure: _figure, notSimulated, ...run }: AuthorRun, isJson: boolean): number {
  const { history, unmeasured = [] } = run
  for (const warning of [...notSimulated, ...unmeasured]) console.error(`warning: ${warning}`)
  if (isJson) console.log(JSON.stringify(run, null, 2))
  else if (history) {
    for (const { at, text } of describeHistory(history))
      console.log(`${secondsText(at - history.from).padStart(11)}  ${text}`)
    console.log(`\n${valuesText(run.values)}\n  ${runResultsText(run)}`)
  }
  return report(run.problems)
}

function check(source: ExperimentSource, seeds: number): number {
  const { errors, warnings } = checkExperiment(source, {
    seeds,
    onChecked: ({ values, runs }) =>
      console.log(
        [valuesText(values), ...runs.map((run, i) => `run ${i + 1}: ${runResultsText(run) || run.status}`)].join(
          "\n  ",
        ),
      ),
  })
  for (const warning of warnings) console.error(`warning: ${warning}`)
  if (errors.length === 0) console.log(`${source.file}: ${warnings.length > 0 ? "runs, but see the warnings" : "ok"}`)
  return report(errors)
}

function report(errors: readonly string[]): number {
  for (const error of errors) console.error(`error: ${error}`)
  return errors.length > 0 ? 1 : 0
}

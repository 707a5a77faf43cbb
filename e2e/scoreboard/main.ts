// `npm run scoreboard`: see "The feedback scoreboard" in docs/contributing/testing.md.
import { parseArgs } from "node:util"
import { readQuickJs } from "../../src/cli/quickjs.ts"
import { provideQuickJs } from "../../src/machine/javascript/binary.ts"
import { casesOfCourse, sampleOf, type Case } from "./cases.ts"
import { courseTasks } from "./course.ts"
import { caseText, summaryText } from "./print.ts"
import { outcomes, score, type Scored, type Skipped } from "./score.ts"
import { summarize } from "./summary.ts"

const usage = `Usage: npm run scoreboard -- [LESSON[/GOAL]]... [--seed N] [--size N] [--show OUTCOME,...] [--json]
       npm run scoreboard -- --case ID [--json]
An outcome is one of: ${outcomes.join(", ")}`

function refuse(problem: string): never {
  console.error(`${problem}\n${usage}`)
  process.exit(2)
}

const { values: options, positionals: scopes } = parseArgs({
  allowPositionals: true,
  options: {
    seed: { type: "string", default: "1" },
    size: { type: "string", default: "90" },
    show: { type: "string" },
    case: { type: "string" },
    json: { type: "boolean", default: false },
  },
})

const wholeNumber = (text: string): number =>
  /^\d+$/.test(text) ? Number(text) : refuse(`"${text}" is not a whole number.`)

const [seed, size] = [wholeNumber(options.seed), wholeNumber(options.size)]
const listed = (options.show?.split(",") ?? []).map(
  (name) => outcomes.find((outcome) => outcome === name) ?? refuse(`"${name}" is not an outcome.`),
)

provideQuickJs(readQuickJs)
const tasks = courseTasks()
const allCases = casesOfCourse(tasks)

function casesIn(scope: string): readonly Case[] {
  const found = allCases.filter(({ id }) => id === scope || id.startsWith(`${scope}/`))
  return found.length > 0 ? found : refuse(`There is no case in "${scope}".`)
}

const candidates = scopes.length > 0 ? [...new Set(scopes.flatMap(casesIn))] : allCases
const chosen = options.case === undefined ? sampleOf(candidates, seed, size) : casesIn(options.case)

const cases: Scored[] = []
const skipped: Skipped[] = []
for await (const result of score(tasks, chosen)) {
  if ("reason" in result) skipped.push(result)
  else cases.push(result)
  if (process.stderr.isTTY) process.stderr.write(`${cases.length + skipped.length} of ${chosen.length}\r`)
}

const withoutPictures = (key: string, value: unknown): unknown => (key === "picture" ? undefined : value)
if (options.json)
  console.log(JSON.stringify({ seed, size, summary: summarize(cases), cases, skipped }, withoutPictures, 2))
else if (options.case === undefined) {
  for (const scored of cases.filter(({ outcome }) => listed.includes(outcome))) console.log(`${caseText(scored)}\n`)
  console.log(`Seed ${seed}: ${cases.length} of ${candidates.length} cases played, and ${skipped.length} skipped.\n`)
  console.log(summaryText(summarize(cases)))
} else {
  for (const scored of cases) console.log([...scored.transcript, "", caseText(scored)].join("\n"))
  for (const { id, reason } of skipped) console.log(`skipped: ${id}: ${reason}`)
}

for (const { id, reason } of skipped.filter(({ isError }) => isError)) {
  console.error(`${id} could not be played: ${reason}`)
  process.exitCode = 1
}

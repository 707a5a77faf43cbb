// `npm run bench` prints a table; with `-- --json`, one array of { id, value, unit, aim, met, beside? }.
// Positional arguments name the benchmarks to run: `npm run bench -- idle-cluster`.
// `--baseline=DIR` also measures another checkout, usually the last release, for those with `runIn` or `slowdownMax`.
// Each side is measured `--rounds` times (2), in turns. `--in=DIR` measures only the other checkout, with `runIn`.
import { resolve } from "node:path"
import { parseArgs } from "node:util"
import { compareWith, generateIn, takesBaseline } from "./baseline.ts"
import { meets, type Bench, type Measurement } from "./bench.ts"
import { answers } from "./benches/answers.ts"
import { calls } from "./benches/calls.ts"
import { feedback } from "./benches/feedback.ts"
import { figures } from "./benches/figures.ts"
import { firstVisit } from "./benches/first-visit.ts"
import { liveClass } from "./benches/live-class.ts"
import { term } from "./benches/term.ts"
import { classSheet } from "./benches/class-sheet.ts"
import { freshClone } from "./benches/clone.ts"
import { grading } from "./benches/grading.ts"
import { idle } from "./benches/idle.ts"
import { incidentEngine } from "./benches/incident-engine.ts"
import { incidents } from "./benches/incidents.ts"
import { manifestTest } from "./benches/manifest-test.ts"
import { map } from "./benches/map.ts"
import { monitoring } from "./benches/monitoring.ts"
import { kernelEvents } from "./benches/kernel-events.ts"
import { opening } from "./benches/opening.ts"
import { embeds } from "./benches/embeds.ts"
import { page } from "./benches/page.ts"
import { pageCpu } from "./benches/page-cpu.ts"
import { pods } from "./benches/pods.ts"
import { programs } from "./benches/programs.ts"
import { scenarios } from "./benches/scenarios.ts"
import { serve } from "./benches/serve.ts"
import { terminal } from "./benches/terminal.ts"
import { traffic } from "./benches/traffic.ts"
import { time } from "./benches/time.ts"
import { historyBenches } from "./benches/history.ts"

const benches: readonly Bench[] = [
  ...idle,
  ...monitoring,
  kernelEvents,
  ...time,
  ...historyBenches,
  ...pods,
  ...freshClone,
  ...firstVisit,
  ...pageCpu,
  ...page,
  ...embeds,
  ...figures,
  ...answers,
  ...manifestTest,
  ...feedback,
  ...opening,
  ...incidents,
  ...incidentEngine,
  scenarios,
  grading,
  classSheet,
  liveClass,
  term,
  ...serve,
  ...terminal,
  ...traffic,
  ...calls,
  ...map,
  ...programs,
]

const { values: flags, positionals: requested } = parseArgs({
  allowPositionals: true,
  options: {
    json: { type: "boolean" },
    baseline: { type: "string" },
    rounds: { type: "string", default: "2" },
    in: { type: "string" },
  },
})
const { json } = flags
const rounds = Number(flags.rounds)
if (!Number.isInteger(rounds) || rounds < 1) throw new Error("--rounds must be a positive whole number")
const chosen = benches.filter(({ id, long }) => (requested.length === 0 ? !long : requested.includes(id)))

if (flags.baseline !== undefined) generateIn(resolve(flags.baseline))
const rows: ReturnType<typeof row>[] = []
for (const bench of chosen) {
  const measured = await measure(bench)
  rows.push(row(bench, measured))
  if (!json) console.log(line(bench, measured))
}
if (json) console.log(JSON.stringify(rows, null, 2))
else if (rows.length === 0) console.log("No bench to run.")

function measure(bench: Bench): Measurement | Promise<Measurement> {
  if (flags.in !== undefined) {
    if (!bench.runIn) throw new Error(`${bench.id} cannot measure another checkout. Run it in that checkout.`)
    return bench.runIn(resolve(flags.in))
  }
  if (flags.baseline !== undefined && takesBaseline(bench)) return compareWith(resolve(flags.baseline), bench, rounds)
  return bench.run()
}

function row({ id, unit, ...bench }: Bench, { value, beside, aim = bench.aim }: Measurement) {
  const number = aim && ("atLeast" in aim ? aim.atLeast : aim.atMost)
  return { id, value, unit, aim: number ?? null, met: meets(aim, value), ...(beside && { beside }) }
}

function line({ title, unit, ...bench }: Bench, { value, beside, aim = bench.aim }: Measurement): string {
  const met = meets(aim, value)
  const mark = met === null ? " " : met ? "✓" : "✗"
  const target = aim ? ("atLeast" in aim ? `≥ ${show(aim.atLeast)}` : `≤ ${show(aim.atMost)}`) : ""
  const notes = Object.entries(beside ?? {}).map(([name, figure]) => `${name} ${show(figure)}`)
  return `${mark} ${title.padEnd(48)} ${show(value).padStart(14)} ${unit.padEnd(12)} ${target.padEnd(14)} ${notes.join(", ")}`.trimEnd()
}

function show(value: number): string {
  return value.toLocaleString("en-GB", { maximumSignificantDigits: 4 })
}

import { readdirSync } from "node:fs"
import { basename, dirname } from "node:path"
import type { ScenarioFile } from "../../world/cluster/scenario-file.ts"
import { failingIfEndless } from "../check-endless.ts"
import { siblingFiles } from "../commands/sibling-files.ts"
import { tryScenario, type Attempt, type Source } from "./try-scenario.ts"

/** A scenario as one student, or one seed, gets it. */
interface Sample {
  readonly label: string
  readonly scenario: ScenarioFile
  readonly seed: number
  readonly attempts: readonly Attempt[]
  readonly own: Source | undefined
}

/** Tries each sample and prints the results. Returns the exit code. */
export const checkScenario = (samples: readonly Sample[]): number => failingIfEndless(() => checkSamples(samples))

function checkSamples(samples: readonly Sample[]): number {
  const failures = new Map<string, string[]>()
  const warnings = new Set<string>()
  for (const [index, sample] of samples.entries()) {
    const tried = tryScenario(sample.scenario, sample.seed, sample.attempts, sample.own, index === 0)
    for (const { label, problems } of tried.rows) {
      const line = problems.length > 0 ? [`${sample.label}: ${problems.join("; ")}`] : []
      failures.set(label, [...(failures.get(label) ?? []), ...line])
    }
    for (const warning of tried.warnings) warnings.add(warning)
  }
  for (const [label, lines] of failures) {
    console.log(`  ${lines.length === 0 ? "✓" : "✗"} ${label} ${samples.length - lines.length}/${samples.length}`)
    for (const line of lines) console.log(`      ${line}`)
  }
  for (const warning of warnings) console.error(`warning: ${warning}`)
  return [...failures.values()].some((lines) => lines.length > 0) ? 1 : 0
}

/** The files beside a scenario whose names continue its own with `suffix`: NAME.solution*.yaml and NAME.wrong-*.yaml. */
export function attemptsBeside(path: string, suffix = /^\.(solution|wrong-).*(ya?ml|json)$/): readonly Attempt[] {
  const stem = basename(path).replace(/\.\w+$/, "")
  const names = readdirSync(dirname(path))
    .filter((name) => name.startsWith(stem) && suffix.test(name.slice(stem.length)))
    .toSorted()
  const readFile = siblingFiles(path)
  return names.map((name) => ({
    file: name,
    text: readFile(name) ?? "",
    readFile,
    isSolution: name.startsWith(`${stem}.solution`),
  }))
}

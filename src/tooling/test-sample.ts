// Chooses the files whose slow tests `npm test -- --sample` runs. The choice depends on stored durations and never on a
// clock, so a seed chooses the same files on every machine, and every seed takes about as long.
import { basename, dirname } from "node:path/posix"
import { Picker } from "../teaching/practice/picker.ts"

/** Seconds on one worker, by the path of a test file. */
export type Durations = Readonly<Record<string, number>>

/** Every sample has these. They check the terminal, the course and the manual, and open what earlier releases stored. */
export const alwaysSampled: readonly string[] = [
  "e2e/cases/cases.test.ts",
  "e2e/compat/corpus/sampled-recordings.test.ts",
  "e2e/compat/editions.test.ts",
  "e2e/compat/files.test.ts",
  "e2e/compat/lesson-archive.test.ts",
  "e2e/compat/messages.test.ts",
  "e2e/course/drills.test.ts",
  "e2e/course/exams.test.ts",
  "e2e/course/incident-catalogue.test.ts",
  "e2e/course/incident-repairs.test.ts",
  "e2e/course/lessons.test.ts",
  "e2e/course/quoted-commands.test.ts",
  "e2e/course/task-bank.test.ts",
  "e2e/course/task-solutions.test.ts",
  "e2e/manual/examples.test.ts",
  "e2e/scoreboard/sample.test.ts",
]

/** The duration of a sample's other files. Two workers take half. */
export const budgetSeconds = 180
/** How much of it the tests of recent changes may take. */
const changesShare = 2 / 3

/** Shorter unit tests are not stored, so that the list seldom changes. */
const shortSeconds = 3
const isBrowserTest = (path: string): boolean => path.endsWith(".spec.ts")

export const secondsOf = (path: string, durations: Durations): number =>
  durations[path] ?? (isBrowserTest(path) ? 60 : shortSeconds)

/** The content of config/test-durations.json, given the durations of a whole run. */
export function durationsToStore(measured: Durations): Durations {
  const rounded = Object.entries(measured).map(([path, seconds]) => [path, Math.ceil(seconds)] as const)
  const kept = rounded.filter(([path, seconds]) => isBrowserTest(path) || seconds > shortSeconds)
  return Object.fromEntries(kept.toSorted(([a], [b]) => (a < b ? -1 : 1)))
}

export interface SampleOptions {
  readonly seed: number
  readonly durations: Durations
  /** The paths of the files that were changed recently, latest first. */
  readonly changed: readonly string[]
}

/** The tests in the folder of a source file or, if it has none, in the nearest folder above it that has some. */
function testsBeside(path: string, tests: ReadonlyMap<string, readonly string[]>): readonly string[] {
  if (!path.startsWith("src/")) return []
  const folder = dirname(path)
  return tests.get(folder) ?? testsBeside(folder, tests)
}

/** `e2e/share.spec.ts` is named after `src/ui/learning/share/share-panel.tsx`. */
function isNamedAfter(test: string, path: string): boolean {
  const [subject] = basename(test).split(".")
  return path.split(/[/.]/).some((name) => name === subject)
}

/**
 * Chooses among `slowFiles`, which are those of `allFiles` that have slow tests. The tests of the latest changes come
 * first: a changed test itself, and for a source file the unit tests beside it and the tests of the whole product that
 * are named after it. The seed fills what is left of the budget.
 */
export function sampleFiles(
  slowFiles: readonly string[],
  allFiles: readonly string[],
  { seed, durations, changed }: SampleOptions,
): readonly string[] {
  const chosen = new Set(slowFiles.filter((path) => alwaysSampled.includes(path)))
  let spentSeconds = 0
  function fill(candidates: readonly string[], limitSeconds: number): void {
    for (const path of candidates) {
      const seconds = secondsOf(path, durations)
      if (chosen.has(path) || spentSeconds + seconds > limitSeconds) continue
      chosen.add(path)
      spentSeconds += seconds
    }
  }

  const shuffled = new Picker(seed, "test files").shuffled(slowFiles.toSorted())
  const wholeProduct = shuffled.filter((path) => path.startsWith("e2e/"))
  const byFolder = Map.groupBy(allFiles, dirname)
  function testsOf(path: string): readonly string[] {
    if (allFiles.includes(path)) return slowFiles.includes(path) ? [path] : []
    if (!path.startsWith("src/")) return []
    const beside = testsBeside(path, byFolder)
    return [
      ...shuffled.filter((test) => beside.includes(test)),
      ...wholeProduct.filter((test) => isNamedAfter(test, path)),
    ]
  }
  fill(changed.flatMap(testsOf), changesShare * budgetSeconds)
  fill(shuffled, budgetSeconds)
  return [...chosen].toSorted()
}

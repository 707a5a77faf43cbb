// Records the corpus of a release. See README.md.
import { readFileSync } from "node:fs"
import { basename, join } from "node:path"
import { assert } from "../../../src/core/base/assert.ts"
import { seconds } from "../../../src/core/base/time.ts"
import { FakePage } from "../../../src/worker/fixtures/page.ts"
import { builtinLessons, lessonFoldersIn } from "../../../src/cli/lesson-folders.ts"
import { readQuickJs } from "../../../src/cli/quickjs.ts"
import { savedAt } from "../../../src/world/cluster/recording/saved-at.ts"
import { writeSaved } from "../../../src/world/cluster/recording/write.ts"
import type { HeadlessCluster } from "../../../src/world/cluster/headless-cluster.ts"
import { provideQuickJs } from "../../../src/machine/javascript/binary.ts"
import type { ArchiveParts } from "../../../src/tooling/archive/store.ts"
import { contentPathsIn } from "../../../src/tooling/site/course.ts"
import { replayFile } from "./replay.ts"
import { solveDrill, solveExam, solveLesson } from "./solve.ts"

/** Time to read the last message, so that the saved moment is not the very instant at which a goal passed. */
const settlingTime = seconds(10)

type Corpus = ArchiveParts["corpus"]

interface Solver {
  readonly name: string
  readonly solve: () => readonly HeadlessCluster[]
}

/** What the page would download: the result file of an exam, or else the recording. */
async function download(cluster: HeadlessCluster): Promise<string> {
  const page = new FakePage(1)
  page.send({
    type: "open",
    id: 0,
    from: { type: "saved", saved: writeSaved(savedAt(cluster.recording, cluster.now)) },
  })
  while (!page.last("opened")) await page.advance()
  page.send({ type: "result", id: 1 }, { type: "save", id: 2 })
  while (!page.last("result") || !page.last("saved")) await page.advance()
  return JSON.stringify(page.last("result")?.result ?? page.last("saved")?.saved)
}

/** Solves one item, and returns a recording of each of its branches. */
export async function record({ name, solve }: Solver): Promise<Corpus> {
  provideQuickJs(readQuickJs)
  const branches = solve()
  const recorded: Record<string, Corpus[string]> = {}
  for (const [index, cluster] of branches.entries()) {
    cluster.run(settlingTime)
    const text = await download(cluster)
    const { differences, identifiers } = replayFile(text)
    assert(differences.length === 0, `${name} replays`)
    recorded[index === branches.length - 1 ? name : `${name}-before-rewind`] = { text, identifiers }
  }
  return recorded
}

const scenariosIn = (folder: string): readonly string[] =>
  contentPathsIn(join(builtinLessons, folder))
    .map((path) => join(builtinLessons, folder, path))
    .filter((file) => /^kind: Scenario$/m.test(readFileSync(file, "utf8")))

const solverOf = (name: string, solve: () => readonly HeadlessCluster[]): Solver => ({ name, solve })

/** Every built-in drill, exam and lesson. */
export const solvers = (): readonly Solver[] => [
  ...scenariosIn("scenarios").map((file) => solverOf(`drills/${basename(file, ".yaml")}`, () => [solveDrill(file)])),
  ...scenariosIn("exams").map((file) => solverOf(`exams/${basename(file, ".yaml")}`, () => [solveExam(file)])),
  ...lessonFoldersIn(builtinLessons)
    .filter((folder) => /^\d/.test(basename(folder)))
    .map((folder) => solverOf(`lessons/${basename(folder).replace(/^\d+-/, "")}`, () => solveLesson(folder))),
]

export async function recordCorpus(): Promise<Corpus> {
  const corpus: Corpus = {}
  for (const solver of solvers()) {
    Object.assign(corpus, await record(solver))
    console.log(`  ${solver.name}`)
  }
  return corpus
}

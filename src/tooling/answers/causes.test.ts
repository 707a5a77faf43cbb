// `npm run generate:answers` writes the transcripts, the paths and the stored runs again.
import { existsSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { createElement } from "react"
import { renderToStaticMarkup } from "react-dom/server"
import { expect, test } from "vitest"
import { sampleCases } from "../../dev/testing/sample-cases.ts"
import { openCatalogue } from "../../messages/catalogue.ts"
import type { Path } from "../../teaching/path/contract.ts"
import { outcomeOf, pathOfCommand, pathOfObject, pathsOfObjects } from "../../worker/fixtures/paths.ts"
import { boot, type HeadlessCluster } from "../../world/cluster/headless-cluster.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"
import { previewOf, readPreview, writePreview } from "../../world/experiments/preview.ts"
import { readExperiment, type ExperimentSetup } from "../../world/experiments/read-experiment.ts"
import { storedRun, valuesToStore } from "../../world/experiments/store-runs.ts"
import { repository } from "../manual/sources.ts"
import { runsEveryCase } from "../test-tiers.ts"
import { experimentOf } from "./files.ts"
import { hasFigure } from "./page.ts"
import { enter, openGoal, passes, play } from "./fixtures/play-cause.ts"
import { answerNames, commandsInTranscript, readAnswer, type Section } from "./read.ts"
import { storedPathsFile, storedPathsText, type StoredPath } from "./stored-paths.ts"

// The component adds its messages to the catalogue as it loads.
openCatalogue()
const { PathFigure } = await import("../../ui/widgets/path/path-figure.tsx")

const answers = answerNames().map((name) => readAnswer(name))

const transcriptIn = (cluster: HeadlessCluster, { transcript }: Section) =>
  commandsInTranscript(transcript)
    .map((command) => `$ ${command}\n${enter(cluster, command).output}`.trimEnd())
    .join("\n")
    .replaceAll(/[ \r]+$/gm, "")

/** `subject` is an object's key, or `$ ` and a command. */
const pathOf = (cluster: HeadlessCluster, subject: string): Path | undefined =>
  subject.startsWith("$ ")
    ? pathOfCommand(cluster, () => enter(cluster, subject.slice(2)))
    : pathOfObject(cluster, subject)

const hasStopped = (path: Path | undefined): boolean => !["complete", "no path"].includes(outcomeOf(path))
const asSubjects = (commands: readonly string[]): readonly string[] => commands.map((command) => `$ ${command}`)

/** The first request of the transcript that stops, or else the first object that does. */
function stopIn(broken: HeadlessCluster, { cause, transcript }: Section): readonly [string, Path] | undefined {
  const named = cause?.pathSubject
  if (!cause || named === "none") return undefined
  const cluster = broken.fork()
  const objects = pathsOfObjects(cluster)
  const requests = asSubjects(commandsInTranscript(transcript))
  for (const subject of named ? [named] : requests) {
    const path = pathOf(cluster, subject)
    if (path && hasStopped(path)) return [subject, path]
  }
  expect.soft(named, "the subject of a Path comment has stopped").toBeUndefined()
  return [...objects].find(([, path]) => hasStopped(path))
}

/** After these fixes, the reader sends another request or uses another object. Only the goal shows that they work. */
const fixesWithAnotherSubject: ReadonlySet<string> = new Set([
  "The Pods are in another namespace",
  "The application does not know the path",
  "The object exists already",
])

function expectComplete(repaired: HeadlessCluster, subject: string, { heading }: Section): void {
  if (fixesWithAnotherSubject.has(heading)) return
  // A drain waits until its Pods are not found, which a path takes for a stop. The second has nothing to wait for.
  if (subject.startsWith("$ kubectl drain")) enter(repaired, subject.slice(2))
  expect.soft(outcomeOf(pathOf(repaired, subject)), `${heading}: ${subject} after the fix`).toBe("complete")
}

test.each(answers)(
  "each cause in $name shows its evidence and its path, and its fix repairs it @slow",
  async (answer) => {
    const { path, sections } = answer
    const paths: StoredPath[] = []
    const transcripts = new Map<Section, string>()
    const [introduction] = sections
    for (const section of sections) {
      if (!section.cause || !introduction) continue
      const { nodes, broken, fix, goal } = section.cause
      const cluster = boot({ ...defaultTopology, nodes })
      play(cluster, broken)
      if (transcripts.size === 0) transcripts.set(introduction, transcriptIn(cluster.fork(), introduction))
      const stop = stopIn(cluster, section)
      transcripts.set(section, transcriptIn(cluster, section))
      openGoal(cluster, goal)
      play(cluster, fix)
      expect.soft(passes(cluster, goal), `${section.heading}: ${cluster.feedbackOn(goal.name)}`).toBe(true)
      if (!stop) continue
      const [subject, stopped] = stop
      const html = renderToStaticMarkup(createElement(PathFigure, { path: stopped, isStatic: true }))
      paths.push({ heading: section.heading, subject, outcome: outcomeOf(stopped), html })
      expectComplete(cluster, subject, section)
    }
    for (const [{ heading, evidence }, transcript] of transcripts)
      for (const text of evidence) expect.soft(transcript.replaceAll(/^\$ .*/gm, ""), heading).toContain(text)
    const markdown = sections.map((section) =>
      section.markdown.replace(`console\n${section.transcript}\n`, () => `console\n${transcripts.get(section)}\n`),
    )
    await expect(markdown.join("")).toMatchFileSnapshot(join(repository, path))
    if (paths.length > 0) await expect(storedPathsText(paths)).toMatchFileSnapshot(storedPathsFile(answer))
    else expect(existsSync(storedPathsFile(answer)), "no cause has a path, so delete the file").toBe(false)
  },
)

const figures = answers.filter(hasFigure).map((answer) => {
  const source = experimentOf(answer)
  const { experiment } = readExperiment(source, {}) as ExperimentSetup
  const file = join(repository, `public/answers/figures/${answer.name}/runs.json`)
  return { name: answer.name, source, experiment, file, grid: valuesToStore(experiment.settings) }
})

if (runsEveryCase)
  test.each(figures)("the stored runs of $name are current @long", async ({ source, experiment, file, grid }) => {
    const runs = grid.map((values) => storedRun(source, values))
    expect(runs.flatMap(({ problems }) => problems)).toEqual([])
    await expect(writePreview(previewOf(source, experiment, runs))).toMatchFileSnapshot(file)
  })
else
  test.each(figures)("a stored run of $name is current @long", ({ source, experiment, file, grid }) => {
    const [run] = sampleCases(grid, 1).map((values) => storedRun(source, values))
    const stored = readPreview(readFileSync(file, "utf8"))
    const shown = new Set(stored?.runs.flatMap(({ rows }) => rows.map(({ key }) => key)))
    expect(stored?.madeFrom).toEqual(previewOf(source, experiment, []).madeFrom)
    expect(stored?.runs).toContainEqual({ ...run, rows: run?.rows.filter(({ key }) => shown.has(key)) })
  })

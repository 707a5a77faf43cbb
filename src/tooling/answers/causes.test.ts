// @slow
// `npm run generate:answers` writes the transcripts and the stored runs again.
import { readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { sampleCases } from "../../dev/testing/sample-cases.ts"
import type { Demonstration } from "../../worker/protocol/answer.ts"
import { boot, type HeadlessCluster } from "../../world/cluster/headless-cluster.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"
import { previewOf, readPreview, writePreview } from "../../world/experiments/preview.ts"
import { readExperiment, type ExperimentSetup } from "../../world/experiments/read-experiment.ts"
import { storedRun, valuesToStore } from "../../world/experiments/store-runs.ts"
import { repository } from "../manual/sources.ts"
import { runsEveryCase } from "../test-tiers.ts"
import { experimentOf } from "./files.ts"
import { hasFigure } from "./page.ts"
import { answerNames, commandsInTranscript, readAnswer, type Section } from "./read.ts"

const answers = answerNames().map((name) => readAnswer(name))

function enter(cluster: HeadlessCluster, command: string) {
  const progress = cluster.start(command, { shell: "reader" })
  expect
    .soft(
      cluster.runUntil(() => progress().hasEnded, seconds(400)),
      `${command} ends`,
    )
    .toBe(true)
  expect.soft(progress().output, command).not.toMatch(/not simulated/)
  return progress()
}

function play(cluster: HeadlessCluster, { files, commands }: Demonstration) {
  for (const [name, stdin] of Object.entries(files)) cluster.command(`cat > ${name}`, { stdin })
  for (const command of commands) expect.soft(enter(cluster, command).problem, command).toBe("")
}

const transcriptIn = (cluster: HeadlessCluster, { transcript }: Section) =>
  commandsInTranscript(transcript)
    .map((command) => `$ ${command}\n${enter(cluster, command).output}`.trimEnd())
    .join("\n")
    .replaceAll(/[ \r]+$/gm, "")

test.each(answers)("each cause in $name shows its evidence, and its fix repairs it", async ({ path, sections }) => {
  const transcripts = new Map<Section, string>()
  const [introduction] = sections
  for (const section of sections) {
    if (!section.cause || !introduction) continue
    const { nodes, broken, fix, check } = section.cause
    const cluster = boot({ ...defaultTopology, nodes })
    play(cluster, broken)
    if (transcripts.size === 0) transcripts.set(introduction, transcriptIn(cluster.fork(), introduction))
    transcripts.set(section, transcriptIn(cluster, section))
    const unrepaired = cluster.fork()
    const problems = check.map((command) => enter(unrepaired, command).problem)
    expect.soft(problems.at(-1), `${section.heading}: the check fails before the fix`).toBeTruthy()
    play(cluster, { ...fix, commands: [...fix.commands, ...check] })
  }
  for (const [{ heading, evidence }, transcript] of transcripts)
    for (const text of evidence) expect.soft(transcript.replaceAll(/^\$ .*/gm, ""), heading).toContain(text)
  const markdown = sections.map((section) =>
    section.markdown.replace(`console\n${section.transcript}\n`, () => `console\n${transcripts.get(section)}\n`),
  )
  await expect(markdown.join("")).toMatchFileSnapshot(join(repository, path))
})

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

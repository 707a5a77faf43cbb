// `--update` writes the transcripts again. See README.md.
import { readdirSync, readFileSync } from "node:fs"
import { join } from "node:path"
import { expect, test } from "vitest"
import { testStartOf } from "../../src/cli/start-report.ts"
import { seconds } from "../../src/core/base/time.ts"
import { openCatalogue } from "../../src/messages/catalogue.ts"
import { enter, play } from "../../src/tooling/answers/fixtures/play-cause.ts"
import { answerNames, readAnswer } from "../../src/tooling/answers/read.ts"
import { boot } from "../../src/world/cluster/headless-cluster.ts"
import { defaultTopology } from "../../src/world/cluster/topology.ts"
import { entry, transcriptOf } from "./transcript.ts"

openCatalogue()

const folder = import.meta.dirname
const fileText = (lines: readonly string[]) => `${lines.join("\n")}\n`

test.each(readdirSync(join(folder, "cases")).filter((name) => name.endsWith(".yaml")))(
  "the diagnoses of %s @slow",
  async (name) => {
    const path = join(folder, "cases", name)
    const text = readFileSync(path, "utf8")
    const cluster = boot(defaultTopology)
    expect(cluster.command("kubectl apply -f -", { stdin: text }).problem).toBe("")
    cluster.run(seconds(60))
    for (const [, command = ""] of text.matchAll(/^# \$ (.+)/gm)) enter(cluster, command)
    const { verdict, findings } = testStartOf([{ name, text }])
    const lines = [...transcriptOf(cluster), "Test my manifest", ...entry("Verdict", verdict)]
    await expect(fileText([...lines, ...entry("Findings", findings.flat().join("\n"))])).toMatchFileSnapshot(
      path.replace(/yaml$/, "txt"),
    )
  },
)

test.each(answerNames())("the diagnoses of the causes in the answer %s @slow", async (name) => {
  const lines = readAnswer(name).sections.flatMap(({ heading, cause }) => {
    if (!cause) return []
    const cluster = boot({ ...defaultTopology, nodes: cause.nodes })
    play(cluster, cause.broken)
    return [`== ${heading}`, ...transcriptOf(cluster), ""]
  })
  await expect(fileText(lines.slice(0, -1))).toMatchFileSnapshot(join(folder, "answers", `${name}.txt`))
})

import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, onTestFinished, test, vi } from "vitest"
import { buildCommand } from "./commands/build.ts"
import { courseCommand } from "./commands/course.ts"
import { experimentCommand } from "./commands/experiment.ts"
import { lessonCommand } from "./commands/lesson.ts"
import { scenarioCommand } from "./commands/scenario.ts"
import { reportingErrors } from "./errors.ts"

const commands = [buildCommand, courseCommand, experimentCommand, lessonCommand, scenarioCommand]

const lesson = `---
id: two-lines
title: Two namespaces
minutes: 1
summary: Create two namespaces.
cluster: {profile: 4, zones: 1, nodes: 1}
goal: {id: both, expect: "exists('Namespace', 'two')"}
---
:::check{goal="both"}
Create the namespace \`two\`.
:::
:::hint
\`\`\`console
kubectl create namespace \\
  two
\`\`\`
:::
`

/** Runs a command line in which DIR is a folder with these files. Returns its exit code and all that it prints. */
async function run(line: string, files: Readonly<Record<string, string | Buffer>>): Promise<readonly [number, string]> {
  const directory = mkdtempSync(join(tmpdir(), "orrery-author-"))
  const spies = (["log", "error"] as const).map((name) => vi.spyOn(console, name).mockImplementation(() => {}))
  onTestFinished(() => {
    rmSync(directory, { recursive: true })
    for (const spy of spies) spy.mockRestore()
  })
  for (const [name, content] of Object.entries(files)) writeFileSync(join(directory, name), content)
  const [name, ...args] = line.split(" ").map((word) => word.replace("DIR", directory))
  const code = await reportingErrors(
    "test",
    async () => (await commands.find((command) => command.name === name)?.run(args)) ?? -1,
  )
  return [code, spies.flatMap((spy) => spy.mock.calls).join("\n")]
}

test("a lesson with CRLF passes its check @slow", async () => {
  const [code] = await run("lesson check DIR", {
    "lesson.md": lesson.replaceAll("\n", "\r\n"),
    "solve.txt": "follow\r\n",
  })
  expect(code).toBe(0)
})

test.each([
  ["lesson check DIR", "lesson.es.md"],
  ["course check DIR", "lesson.es.md"],
  ["scenario run DIR/bad.yaml", "bad.yaml"],
  ["scenario check DIR/bad.yaml", "bad.yaml"],
  ["experiment run DIR/bad.yaml", "bad.yaml"],
])("orrery %s names a file in Windows-1252", async (line, file) => {
  const [code, output] = await run(line, { "lesson.md": lesson, [file]: Buffer.from("# título\n", "latin1") })
  expect(output).toContain(`${file} is not UTF-8: it seems to be Windows-1252`)
  expect(code).toBe(2)
})

// Writes src/world/scenarios/examples.ts: the manifests of lessons/examples, which become files on the learner's laptop. Called
// by generate.ts.
import { globSync, readFileSync } from "node:fs"
import { fileURLToPath } from "node:url"
import { writeIfChanged } from "./write.ts"

const root = fileURLToPath(new URL("../../..", import.meta.url))
const output = `${root}src/world/scenarios/examples.ts`

export function generateExamples(): void {
  const files = globSync("lessons/examples/*.yaml", { cwd: root }).toSorted()
  const texts = Object.fromEntries(
    files.map((file) => [file.replace(/^.*[/\\]/, ""), readFileSync(root + file, "utf8")]),
  )
  const text = `// Generated: the manifests of lessons/examples.\nexport const examples: Readonly<Record<string, string>> = ${JSON.stringify(texts, null, 2)}\n`
  writeIfChanged(output, text)
}

import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, onTestFinished, test } from "vitest"
import { writeZip } from "../../core/base/zip.ts"
import { scenarioInZip } from "./scenario-in-zip.ts"
import { filesAt } from "./sources.ts"

const scenario =
  "apiVersion: orrery.dev/v1alpha1\nkind: Scenario\nmetadata: {name: quiz}\nspec: {manifests: [app.yaml]}\n"
const manifest = "apiVersion: v1\nkind: Namespace\nmetadata: {name: shop}\n"

function zipWith(files: Readonly<Record<string, string>>): string {
  const folder = mkdtempSync(join(tmpdir(), "orrery-zip-"))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const path = join(folder, "quiz.zip")
  writeFileSync(path, writeZip(Object.entries(files).map(([name, text]) => [name, Buffer.from(text)])))
  return path
}

test.each(["quiz/", ""])("a zip with its files in %j is a scenario, and not a student's work", (folder) => {
  const zip = zipWith({ [`${folder}quiz.yaml`]: scenario, [`${folder}app.yaml`]: manifest })
  expect(scenarioInZip(zip)).toMatchObject({ name: "quiz", script: { manifests: [{ text: manifest }] } })
  expect(() => filesAt(zip)).toThrow("Run: orrery scenario grade")
})

test.each([
  [{ "app.yaml": manifest }, "expected a zip with one scenario"],
  [{ "a.yaml": scenario, "b.yaml": scenario }, "expected a zip with one scenario"],
  [{ "quiz.yaml": scenario }, "quiz.zip/quiz.yaml:4: "],
])("a zip without one valid scenario is refused (%#)", (files, message) => {
  expect(() => scenarioInZip(zipWith(files))).toThrow(message)
})

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { expect, onTestFinished, test } from "vitest"
import { readApplication } from "./application-files.ts"

test("each manifest of a folder keeps its path, and other YAML is left out", async () => {
  const folder = mkdtempSync(join(tmpdir(), "orrery-files-"))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  mkdirSync(join(folder, "base"))
  const manifest = { name: join(folder, "base", "web.yaml"), text: "apiVersion: v1\n" }
  writeFileSync(manifest.name, manifest.text)
  writeFileSync(join(folder, "values.yaml"), "replicas: 2\n")
  expect(await readApplication(folder, "orrery test -")).toEqual({
    manifests: [manifest],
    skipped: [`${join(folder, "values.yaml")} was left out: it is not a Kubernetes manifest.`],
  })
  expect(await readApplication(manifest.name, "orrery test -")).toEqual({ manifests: [manifest], skipped: [] })
})

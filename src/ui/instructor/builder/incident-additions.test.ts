import { expect, it } from "vitest"
import { applicationManifest, fixInGit } from "./incident-additions.ts"

it("has feedback for each way in which the fix is not in Git", () => {
  const spec = { manifests: ["app.yaml"], traffic: [{ name: "users" }] }
  expect(fixInGit(spec, { "app.yaml": applicationManifest })).toMatchObject({
    unless: [
      { when: expect.stringContaining("Synced") },
      { when: expect.stringContaining("Healthy") },
      { when: "true" },
    ],
  })
})

import { expect, test } from "vitest"
import type { CodeBlock } from "../contract.ts"
import { shownCommands, validatesExample } from "./shown-code.ts"

test("the validation of an example is told from a solution's manifest and from its own dry run", () => {
  const manifest: CodeBlock = { type: "code", language: "yaml", text: ["apiVersion: v1\nkind: Pod"] }
  const dryRun: CodeBlock = { type: "code", language: "console", text: ["kubectl apply -f pod.yaml --dry-run=server"] }
  const blocks = [{ ...manifest, expects: "example" } as const, manifest, dryRun]
  expect(shownCommands({ steps: [] }, { type: "words", blocks }, new Map()).map(validatesExample)).toEqual([
    true,
    false,
    false,
  ])
})

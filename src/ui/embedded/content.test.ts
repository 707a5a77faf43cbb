import { expect, test } from "vitest"
import { readAddress } from "./address.ts"
import { failureOf } from "./content.ts"

test("the failure of an invalid scenario lists every error with its file and line", () => {
  const problems = [
    { line: 5, column: 3, path: "spec.seed", message: "must be a number" },
    { line: 9, column: 1, path: "", message: "duplicate key" },
  ]
  const invalid = { file: "probe.yaml", text: "", problems }
  expect(failureOf({ type: "start-page", status: "failed", invalid }, readAddress("#bare"))).toBe(
    "probe.yaml:5: spec.seed: must be a number\nprobe.yaml:9: duplicate key",
  )
})

import { readFileSync } from "node:fs"
import { load } from "js-yaml"
import { expect, test } from "vitest"
import type { JsonObject } from "../../../core/base/json.ts"
import { withErrata } from "./errata.ts"

test("the advice about an emptyDir's medium looks only at emptyDir volumes", () => {
  const task = load(readFileSync("lessons/practice/tasks/ckad/scratch-volume.yaml", "utf8")) as JsonObject
  expect(withErrata({ tasks: [{ ...task, name: "scratch-volume" }] })).toHaveProperty(
    "tasks.0.checks.1.unless.0.when",
    "podSpec.volumes.exists(v, has(v.emptyDir) && !has(v.emptyDir.medium))",
  )
})

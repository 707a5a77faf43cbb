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

test("the advice about a rollback is true whichever other release runs", () => {
  const timeline = ["prepare", "users", "healthy", "cause", "alert"].map((name) => ({ name }))
  const say = "That only buys time. The code of proxy 3.17.2 is at fault, so go back to 3.16.6."
  expect(withErrata({ timeline, goals: [{ name: "fixed", test: [{ say }] }] })).toHaveProperty(
    "goals.0.test.0.say",
    "The code of proxy 3.17.2 is at fault. Run 3.16.6, the last release that worked.",
  )
})

test("a kube-proxy of another version is refused with a reason", () => {
  const name = "control-plane-services-down"
  const task = load(readFileSync(`lessons/practice/tasks/cka/${name}.yaml`, "utf8")) as JsonObject
  expect(withErrata({ tasks: [{ ...task, name }] })).toHaveProperty(
    "tasks.0.checks.0.unless.0.say",
    expect.stringContaining("v1.36, like the control plane"),
  )
})

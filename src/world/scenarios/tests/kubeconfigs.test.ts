import { expect, test } from "vitest"
import { prepareKubeconfigs } from "./kubeconfigs.ts"
import { retestSoon } from "./request-test.ts"

const config = "/home/learner/.kube/config"
const shell = (path: string, exported = ["KUBECONFIG"], home = "/home/learner") => ({
  variables: { HOME: home, KUBECONFIG: path },
  exported,
  directory: "/tmp",
})

test.each([
  [[], "edited"],
  [[shell("/tmp/a:/tmp/b")], "a"],
  [[shell("/tmp/a"), shell("./b")], "b"],
  [[shell("/tmp/a", [])], "edited"],
  [[shell("/tmp/a", ["KUBECONFIG"], "/root")], "edited"],
  [[shell("")], "edited"],
  [[shell("absent")], ""],
])("with the shells %j, the active kubeconfig is %j", (shells, active) => {
  const files = new Map(Object.entries({ [config]: "edited", "/tmp/a": "a", "/tmp/b": "b" }))
  const context = {
    host: 1,
    machines: [{ spec: { disk: { [config]: "original" } } }],
    disk: { read: files.get.bind(files), write: files.set.bind(files) },
    inspect: () => [{ shells }],
  }
  prepareKubeconfigs({ context } as never)
  expect(["", ".learner", ".active"].map((suffix) => files.get(config + suffix))).toEqual([
    "original",
    "edited",
    active,
  ])
})

test("asking for a verdict repeats only a test that has failed", () => {
  const records = { failed: { result: { passed: false } }, passed: { result: { passed: true } }, running: {} }
  const tests = new Map<string, object>(Object.entries(records))
  for (const goal of [...tests.keys(), "absent"]) retestSoon({ runState: { tests } } as never, goal)
  expect(Object.fromEntries(tests)).toEqual({ ...records, failed: { ...records.failed, hasChanged: true } })
})

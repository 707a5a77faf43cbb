import { expect, test } from "vitest"
import type { JsonObject } from "../../../core/base/json.ts"
import { seconds } from "../../../core/base/time.ts"
import { runScript } from "../../../dev/testing/fault-lab.ts"
import { boot } from "../../cluster/headless-cluster.ts"
import { defaultTopology, readTopology } from "../../cluster/topology.ts"

const files = { "app/web.yaml": "kind: Pod\nimage: web:1\n", "old.txt": "", "ci.sh": "cat app/web.yaml" }
const cluster = boot({ ...defaultTopology, nodes: 1, repositories: [{ name: "shop", files }] })
const edit = { repository: "shop", message: "Release 2", file: "app/web.yaml", find: "web:1", replacement: "web:2" }
const pushing = (settings: JsonObject): JsonObject[] => [
  { at: "1s", fault: { kind: "GitPush", with: { ...edit, ...settings } } },
]

test("a scenario pushes a commit, which goals can read @medium", () => {
  const conditions = [
    "gitHead('shop').author == 'Dana'",
    "gitLog('shop').map(c, c.subject) == ['Release 2', 'Initial commit']",
    "gitLog('shop', 'absent').size() == 0",
    "gitFiles('shop') == ['app/web.yaml', 'ci.sh']",
    "gitFile('shop', 'app/web.yaml', 'main~1').contains('web:1')",
    "gitManifests('shop', 'app').map(m, m.image) == ['web:2']",
    "ciRuns('shop').exists(r, r.status == 'succeeded' && r.output.contains('web:2'))",
  ]
  const steps = pushing({ author: "Dana <dana@example.com>", delete: ["old.txt"] })
  const ended = runScript(cluster, steps, { expect: conditions.join(" && "), within: "10s" })
  expect(ended.warnings).toEqual([])
  for (const condition of conditions) expect(ended.evaluate(condition), condition).toMatchObject({ value: true })
  expect(ended.now - cluster.now).toBeLessThan(seconds(5))
})

test.each<[JsonObject, string]>([
  [{ repository: "other" }, "there is no repository other"],
  [{ file: "web.yaml" }, "there is no file web.yaml. The repository shop has app/web.yaml, ci.sh, old.txt"],
  [{ find: "web:3" }, 'app/web.yaml does not contain "web:3"'],
])("a push with %j reports that it cannot act @medium", (settings, reason) => {
  const { warnings } = runScript(cluster, pushing(settings), { expect: "elapsed > duration('2s')" })
  expect(warnings).toContainEqual({ path: "timeline[0]", message: expect.stringContaining(reason) })
})

test.each<[JsonObject[], string]>([
  [[{ name: "a" }, { name: "a" }], '[1].name: "a" is declared twice'],
  [[{ name: "a", files: { ".git/HEAD": "" } }], "[0].files"],
  [[{ name: "a", files: { b: "", "b/c": "" } }], "[0].files: b cannot be both a file and a directory"],
  [[{ name: "a", commits: [{ message: "m", delete: ["b"] }] }], "[0].commits[0]: there is no file b"],
  [[{ name: "a", commits: [{ message: "m", branch: "b..c" }] }], '[0].commits[0]: "b..c" cannot be the name'],
])("the repositories %j are refused @medium", (repositories, error) => {
  expect(readTopology({ repositories })).toEqual({ error: expect.stringContaining(`topology.repositories${error}`) })
})

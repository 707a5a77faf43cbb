import { describe, expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import { boot } from "../../../world/cluster/headless-cluster.ts"
import { readTopology, type Topology } from "../../../world/cluster/topology.ts"
import { panelsAt } from "../direction.ts"
import type { Lesson } from "../contract.ts"
import { begin } from "../lesson-state.ts"
import { readLesson } from "../read/lesson.ts"
import { panelContent } from "./content.ts"
import type { Panel } from "./contract.ts"

const booted = boot(readTopology({ profile: 4, nodes: 1 }) as Topology)
const show = (panel: Omit<Panel, "title">, cluster = booted) =>
  panelContent({ title: "", ...panel }, cluster.kernel, cluster.topology)

test.each<[Omit<Panel, "title">, unknown]>([
  [
    { run: "hostname", host: "node-1" },
    { type: "text", rows: [["node-1"]] },
  ],
  [
    { run: "echo 'a b  c  d'", columns: ["1", "2"] },
    { type: "table", rows: [["a b", "c d"]] },
  ],
  [{ run: "echo a | grep b" }, { rows: [] }],
  [{ run: "seq 100" }, { omitted: 60 }],
  [{ run: "cat absent" }, { message: "cat: absent: No such file or directory" }],
  [{ run: "sleep 60" }, { message: "No answer" }],
  [{ tries: { slow: "sleep 60" } }, { rows: [["slow", "No answer"]] }],
  [{ needs: "cat absent", tries: { any: "false" } }, { message: "cat: absent: No such file or directory" }],
  [{ run: "ls", host: "node-9" }, { message: "no machine named node-9 has a shell" }],
  [
    { tries: { admin: "kubectl get pods", jane: "kubectl get pods --as=jane" } },
    {
      rows: [
        ["admin", true],
        ["jane", false],
      ],
    },
  ],
  [{ rows: "nodes().map(n, [n.name, n.unschedulable, 3])" }, { rows: [["node-1", false, "3"]] }],
  [{ rows: "[1]" }, { message: "rows must give a list of lists." }],
])("the panel %j shows %j", (panel, expected) => {
  expect(show(panel)).toMatchObject(expected as object)
})

test("a panel's command changes neither the cluster nor its future @medium", () => {
  const [watched, other] = [booted.fork(), booted.fork()]
  expect(show({ run: "touch left; kubectl create configmap left" }, watched)).toMatchObject({
    rows: [["configmap/left created"]],
  })
  const line = "kubectl create deployment web --image=nginx; sleep 5; kubectl get pods,configmaps -o yaml; ls"
  expect(watched.command(line)).toEqual(other.command(line))
})

test("a panel does not show what the scenario is about to do", () => {
  const cluster = booted.fork()
  const timeline = [{ name: "create", at: "2s", do: { run: "touch soon" } }]
  cluster.sendToRunner({ type: "play/start", script: { timeline }, seed: 1 })
  cluster.runUntil(() => cluster.scenarioRun?.status === "playing", seconds(30))
  const panel = { tries: { exists: "sleep 2.5; test -f soon" } }
  expect(show(panel, cluster)).toMatchObject({ rows: [["exists", false]] })
  cluster.run(seconds(3))
  expect(show(panel, cluster)).toMatchObject({ rows: [["exists", true]] })
})

describe("in a lesson", () => {
  const read = (panel: string, ids: string) =>
    readLesson({
      "lesson.md": `---\nid: a\ntitle: A\nminutes: 1\npanels:\n  own: ${panel}\n---
::panels{show="${ids}"}\n::run{until="true"}\n::run{until="true"}\n::panels{show=""}\nThe end.`,
    })

  test("panels stay until a later step changes them", () => {
    const lesson = read("{title: Files, run: ls}", "own") as Lesson
    expect([1, 2, 3].map((open) => panelsAt(lesson, { ...begin(lesson)[0], open }).length)).toEqual([1, 1, 0])
  })

  test.each([
    ["{title: A, run: ls}", "other", 9, "other is not a panel"],
    ["{title: A, rows: nothing()}", "own", 6, "nothing"],
    ["{title: A}", "own", 6, "run"],
  ])("%s, shown as %s, is refused", (panel, ids, line, message) => {
    expect(read(panel, ids)).toMatchObject({ problems: [{ line, message: expect.stringContaining(message) }] })
  })
})

test("a panel's gates are evaluated only up to the first that stops", () => {
  const gates = { A: "true", B: "''", C: "'No.'", D: "pod('absent').ready" }
  expect(show({ gates })).toMatchObject({
    rows: [
      ["A", true],
      ["B", ""],
      ["C", "No."],
      ["D", false],
    ],
  })
  expect(show({ gates: { A: "true", B: "1 +" } })).toMatchObject({
    type: "error",
    message: expect.stringMatching(/^B: /),
  })
})

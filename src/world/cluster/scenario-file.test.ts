import * as fc from "fast-check"
import { describe, expect, it, test } from "vitest"
import { problemText, readScenarioFile, scenarioShape } from "./scenario-file.ts"

const good = `apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: zone-loss}
spec:
  seed: 42
  params: {victim: {pick: "nodes().filter(n, n.zone == 'zone-b').map(n, n.name)"}}
  cluster: {zones: 3, nodesPerZone: 2, controlPlanes: 3}
  manifests: [shop.yaml]
  traffic: [{name: users, to: svc/web, rps: 50}]
  timeline:
  - name: lose-b
    at: 30s
    fault: {kind: ZoneOutage, target: {zones: [zone-b]}, duration: 10m}
    reveal: OnGoal
  - name: push
    after: lose-b
    do: {apply: web-v2.yaml}
  - name: stale
    when: "lease(victim).age > duration('40s')"
    do: {say: Its Lease is stale.}
  goals:
  - {name: spread, mode: Always, expect: "traffic('users').success > 0.6", points: 5}
  - {name: recovered, mode: Eventually, within: 2m, expect: "get('Deployment', 'web').status.readyReplicas == 6", points: 5}
  hints: [{goal: recovered, after: 60s, cost: 1, text: "How long do Pods tolerate an unreachable node?"}]
  stopWhen: [{when: "elapsed > duration('15m')", verdict: Failed}]
`

const files = (name: string): string | undefined => (name.startsWith("web-v3") ? undefined : `# ${name}`)

/** The problems in a scenario file, one line each. */
function problemsOf(text: string): readonly string[] {
  const read = readScenarioFile(text, files)
  return "problems" in read ? read.problems.map((problem) => problemText("a.yaml", problem)) : []
}

it("reads a valid scenario and inlines the files that it references", () => {
  const read = readScenarioFile(good, files)
  expect(read).toMatchObject({
    scenario: {
      name: "zone-loss",
      seed: 42,
      topology: { zones: 3, nodes: 6, controlPlanes: 3, seed: 1 },
      script: { manifests: [{ name: "shop.yaml", text: "# shop.yaml" }] },
    },
  })
})

it("reads the estimated time and the debrief", () => {
  expect(readScenarioFile(`${good}  minutes: 10\n  debrief: A **zone** failed.`, files)).toMatchObject({
    scenario: { minutes: 10, debrief: "A **zone** failed." },
  })
})

test.each([
  ["at: 30s", "at: 30", "a.yaml:12:5: spec.timeline[0].at: must be a duration such as 90s or 2m, not 30"],
  [
    "fault: {kind: ZoneOutage",
    "fault: {kind: ZoneOutige",
    "a.yaml:13:13: spec.timeline[0].fault.kind: must be one of NodeCrash, KernelHang",
  ],
  [
    "zones: [zone-b]}, duration",
    "count: 0}, duration",
    "a.yaml:13:40: spec.timeline[0].fault.target.count: must be a whole number from 1",
  ],
  ["target: {zones: [zone-b]}, ", "", "a.yaml:13:5: spec.timeline[0].fault.target: is required"],
  [
    "reveal: OnGoal",
    "reveal: OnGoal\n    after: x",
    'a.yaml:15:5: spec.timeline[0].after: cannot be combined with "at"',
  ],
  ["after: lose-b", "after: lose-c", "a.yaml:16:5: spec.timeline[1].after: there is no earlier step named lose-c"],
  ["web-v2.yaml", "web-v3.yaml", "a.yaml:17:10: spec.timeline[1].do.apply: there is no file web-v3.yaml"],
  ["lease(victim)", "lease(victm)", "a.yaml:19:5: spec.timeline[2].when: undeclared reference to 'victm'"],
  ["  goals:", "  goles:", "a.yaml:21:3: spec.goles: unknown field; valid fields are seed, cluster"],
  [
    "controlPlanes: 3",
    "controlPlanes: 6",
    "a.yaml:7:40: spec.cluster.controlPlanes: must be a whole number from 1 to 5",
  ],
  ["kind: Scenario", "kind: Scenario\nkind: Pod", "a.yaml:3:1: duplicated mapping key"],
  ["Its Lease is stale.", "{{ victim }}", "a.yaml:20:15: put quotes around the value that contains {{ victim }}"],
  ["Its Lease is stale.", "Look at {{ victim }} now", "a.yaml:20:23: put quotes"],
  ["[zone-b]", "[{{ victim }}]", "a.yaml:13:48: put quotes"],
  ["at: 30s", "at: 30s\n    every: 1ms", "a.yaml:13:5: spec.timeline[0].every: must be at least 1s"],
  ["ZoneOutage", "PodKill", "spec.timeline[0].fault.duration: PodKill acts once"],
  ["metadata: {", "metadata: [", "a.yaml:3:27: "],
])("reports the position when %s is changed to %s", (right, wrong, message) => {
  expect(problemsOf(good.replace(right, wrong))[0]).toContain(message)
})

describe("a hostile file", () => {
  it("is rejected with an error or read, without side effects", () => {
    const bomb = `a: &a [${"x,".repeat(50)}]\n${"bcdefgh"
      .split("")
      .map((key, i) => `${key}: &${key} [${`*${"abcdefgh"[i]},`.repeat(20)}]`)
      .join("\n")}`
    const texts = [
      bomb,
      "__proto__: {polluted: 1}",
      good.replace("params: {victim", "params: {__proto__: {value: {polluted: 1}}, victim"),
      good.replace("name: push", "name: constructor"),
      `${"[".repeat(5_000)}`,
      "x".repeat(10_000_001),
      "- 1",
      "",
      "a: b\n---\nc: d",
    ]
    for (const text of texts) expect(Array.isArray(problemsOf(text))).toBe(true)
    expect(({} as { polluted?: unknown }).polluted).toBeUndefined()
  })

  it("never throws, however it is corrupted @slow", async () => {
    await fc.assert(
      fc.property(
        fc.nat(good.length),
        fc.nat(12),
        fc.constantFrom("", "{", "]", "&a ", "*a", ": ", "\n", "0", "null", "\t", "- "),
        (at, cut, put) => void problemsOf(good.slice(0, at) + put + good.slice(at + cut)),
      ),
      { numRuns: 1_000 },
    )
  })
})

it("the published schema matches the reader (update with `npx vitest run -u`)", async () => {
  const schema = {
    $schema: "http://json-schema.org/draft-07/schema#",
    title: "Scenario",
    description: "An Orrery scenario: a cluster, a timeline of faults and commands, and goals.",
    ...scenarioShape.schema,
  }
  await expect(`${JSON.stringify(schema, null, 2)}\n`).toMatchFileSnapshot("../../../public/schemas/scenario.json")
})

test.each([
  ["```yaml\nkind: Scenario\nspec: {}\n```\n", 1, "Markdown code fence"],
  ["apiVersion:\u00a0orrery.dev/v1alpha1\nkind: Scenario\n", 1, "no-break space"],
  ["spec:\n\ttitle: Outage\n", 2, "indent with spaces"],
  ["\n", 1, "the file is empty"],
])("names the cause of %j", (source, line, message) => {
  expect(readScenarioFile(source, () => undefined)).toMatchObject({
    problems: [{ line, message: expect.stringContaining(message) }],
  })
})

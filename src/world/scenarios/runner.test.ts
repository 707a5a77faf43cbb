import { describe, expect, test } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import { BatchRunner } from "../cluster/batch-runner.ts"
import { defaultTopology } from "../cluster/topology.ts"
import { shop } from "../../dev/testing/scenario-fixtures.ts"
import { validScript } from "../../dev/testing/valid-script.ts"
import type { ScenarioRunView } from "./view.ts"

const runner = new BatchRunner(defaultTopology)
const named = (prefix: string, parts: readonly JsonObject[]): readonly JsonObject[] =>
  parts.map((part, i) => ({ name: `${prefix}-${i}`, ...part }))
const runScenario = (timeline: readonly JsonObject[], ...goals: readonly JsonObject[]): ScenarioRunView =>
  runner.run(
    validScript({
      manifests: [{ name: "shop.yaml", text: shop }],
      timeline: named("cue", timeline),
      goals: named("goal", goals),
    }),
    1,
  ).scenarioRun

const ready = "get('Deployment', 'web').status.readyReplicas"
const crash = { kind: "NodeCrash", target: { names: ["node-2"] } }

describe("an Always goal", () => {
  test.each([
    ["reads a count that the API omits as 0", "scale deployment/web --replicas=0", `${ready} >= 1`, "failed", "0 >= 1"],
    [
      "fails when its object is deleted",
      "delete deployment/web",
      `${ready} >= 1`,
      "failed",
      "there is no Deployment web",
    ],
    [
      "fails if it never had a value",
      "get pods",
      "traffic('userz').failed == 0",
      "failed",
      "no traffic named userz has started",
    ],
    [
      "waits for its object to exist",
      "create deployment late --image=nginx",
      "get('Deployment', 'late').spec.replicas == 1",
      "passed",
      "1 == 1",
    ],
  ])("%s @medium", (_, kubectl, expected, state, evidence) => {
    expect(
      runScenario([{ at: "2s", do: { kubectl } }], { mode: "Always", within: "10s", expect: expected }).goals,
    ).toMatchObject([{ state, evidence }])
  })

  test.each([
    ["5s", "passed"],
    ["1h", "failed"],
  ])(
    "tolerates an etcd outage only if etcd is back by the deadline: after a crash of %s the run has %s @medium",
    (duration, status) => {
      const timeline = [{ at: "2s", fault: { ...crash, target: { names: ["control-plane"] }, duration } }]
      expect(runScenario(timeline, { mode: "Always", within: "30s", expect: `${ready} >= 1` }).status).toBe(status)
    },
  )
})

describe("an Always goal on traffic", () => {
  const run = (expected: string, more: JsonObject = {}): ScenarioRunView =>
    runner.run(
      {
        manifests: [{ name: "shop.yaml", text: shop }],
        traffic: [{ name: "users", to: "svc/web", rps: 5 }],
        goals: [{ name: "served", mode: "Always", within: "5s", expect: expected }],
        ...more,
      },
      1,
    ).scenarioRun

  // This condition imitates a success rate that is too low over the first few requests, and good afterwards.
  const lowAtFirst = "traffic('users').sent > 6 || traffic('users').success == 1"
  const unserved = {
    manifests: [{ name: "a.yaml", text: shop.replace("selector: {app: web}", "selector: {app: none}") }],
  }

  test("is not failed by the success rate of the first few requests @medium", () => {
    expect(run(lowAtFirst, unserved).status).toBe("passed")
    expect(run("traffic('users').success > 0.5", unserved).status).toBe("failed")
  })

  test("is failed at once by another violation, and by a low rate when the run ends @medium", () => {
    expect(run("traffic('users').success > 0.5 && elapsed > duration('1s')").status).toBe("failed")
    const stopWhen = [{ when: "elapsed > duration('1s')", verdict: "Passed" }]
    expect(run(lowAtFirst, { ...unserved, stopWhen }).goals).toMatchObject([{ state: "failed" }])
  })
})

describe("a scenario run", () => {
  const after = (time: string): JsonObject => ({ expect: `elapsed > duration('${time}')` })

  test.each(["4s", "6s"])(
    "continues until a fault has taken effect, even if all other goals are decided after %s @medium",
    (time) => {
      expect(
        runScenario(
          [{ at: "5s", fault: crash }],
          { mode: "Never", expect: "node('node-2').ready == 'Unknown'" },
          after(time),
        ),
      ).toMatchObject({ status: "failed", why: "goal-0" })
    },
  )

  test.each([
    ["90s", "passed"],
    ["2h", "failed"],
  ])(
    "waits for the end of a fault only if the fault is short: with a duration of %s the run has %s @medium",
    (duration, status) => {
      expect(
        runScenario(
          [{ at: "5s", fault: { ...crash, duration } }],
          { mode: "AtEnd", expect: "node('node-2').ready == 'True'" },
          after("1s"),
        ).status,
      ).toBe(status)
    },
  )
})

describe("a fault", () => {
  test("that targets a number of Pods moves to their replacements when they are deleted @medium", () => {
    const timeline = [
      { at: "2s", fault: { kind: "ReadinessFail", target: { selector: "app=web", count: 2 } } },
      { at: "5s", do: { kubectl: "delete pods --all" } },
    ]
    expect(
      runScenario(timeline, { expect: "elapsed > duration('60s') && endpoints('web').ready == 1", within: "70s" })
        .status,
    ).toBe("passed")
  })

  test("does not, by ending, undo another fault that keeps the same machine down @medium", () => {
    const timeline = [
      { at: "1s", fault: { ...crash, duration: "80s" } },
      { at: "5s", fault: { kind: "ZoneOutage", target: { zones: ["zone-b"] }, duration: "5s" } },
    ]
    expect(
      runScenario(
        timeline,
        { expect: "lease('node-2').age > duration('70s')", within: "80s" },
        { expect: "elapsed > duration('80s') && node('node-2').ready == 'True'", within: "2m" },
      ).status,
    ).toBe("passed")
  })

  test.each([
    { ...crash, target: { names: ["node-2", "nod-3"] } },
    { ...crash, kind: "Partition", with: { to: ["nod-3"] } },
  ])("$kind with an unknown machine marks the run as broken", (fault) => {
    expect(runScenario([{ at: "1s", fault }], { expect: "false", within: "5s" })).toMatchObject({
      status: "broken",
      why: "cue-0: there is no machine nod-3",
    })
  })
})

import { describe, expect, test } from "vitest"
import { readFileSync } from "node:fs"
import type { ClusterHistory } from "../history/contract.ts"
import { checkExperiment } from "./check-experiment.ts"
import type { ExperimentSource } from "./contract.ts"
import { runExperiment } from "./experiment-runner.ts"
import { readExperiment, type ExperimentSetup } from "./read-experiment.ts"

const app = readFileSync("public/rollout/period-app.yaml", "utf8")
const period = { value: 10, min: 1, max: 15 }
const fault = { kind: "ReadinessFail", target: { selector: "app=web", count: 1 } }
const crash = { kind: "NodeCrash", target: { names: ["node-2"] } }

function sourceOf(experiment: object = {}, more: object = {}, manifest = app) {
  const spec = {
    cluster: { profile: 4 },
    manifests: ["app.yaml"],
    traffic: [{ name: "users", to: "svc/web", rps: 4 }],
    timeline: [{ name: "break", at: "1s", fault }],
    experiment: { duration: "12s", settings: { period }, ...experiment },
    ...more,
  }
  const text = JSON.stringify({ apiVersion: "orrery.dev/v1alpha1", kind: "Scenario", metadata: { name: "a" }, spec })
  return { file: "a.yaml", files: { "a.yaml": text, "app.yaml": manifest } }
}

const run = (source: ExperimentSource, values = {}) => runExperiment(readExperiment(source, values) as ExperimentSetup)

describe("reading an experiment", () => {
  test.each([
    [sourceOf({ duration: "16m" }), "must be from 1s to 15m"],
    [sourceOf({ settings: { period: { max: 1e9 } } }), "at most 1000 steps"],
    [sourceOf({ settings: { period: { max: 5, step: 0 } } }), "greater than 0"],
    [sourceOf({ settings: { period: { min: 5, max: 5 } } }), "greater than min"],
    [sourceOf({ settings: { period: { max: 5, value: 7 } } }), "must be one of 0, 1, …, 5"],
    [sourceOf({ settings: { period: { choices: [1, "1"] } } }), "the same value twice"],
    [sourceOf({ settings: { interval: period } }), "uses {{ period }}, but there is no such setting"],
    [sourceOf({ readouts: [{ label: "a", while: "1" }] }), "true or false"],
    [sourceOf({}, { params: { period: { value: 1 } } }), "also in params"],
    [sourceOf({}, { cluster: { profile: 4, nodes: 11 } }), "at most 10 nodes"],
    [sourceOf({}, { experiment: undefined }), "add spec.experiment"],
  ])("refuses mistake %#", (source, message) => {
    expect(readExperiment(source)).toMatchObject({ problems: [expect.stringContaining(message)] })
  })

  test("fills settings into manifests and other fields, and leaves Go templates alone", () => {
    const traffic = [{ name: "users", to: "svc/web", rps: "{{ period * 2 }}" }]
    const { scenario, chosen } = readExperiment(sourceOf({}, { traffic }, `${app}# {{ .Name }}`), {
      period: 3,
    }) as ExperimentSetup
    expect(scenario.script).toMatchObject({
      traffic: [{ rps: 6 }],
      manifests: [{ text: expect.stringContaining("{{ .Name }}") }],
    })
    expect(chosen.lines).toEqual([{ settings: ["period"], parent: "readinessProbe:", text: "periodSeconds: 3" }])
  })

  test("gives a slider with fractional steps exact values", () => {
    const { experiment } = readExperiment(
      sourceOf({ settings: { period: { max: 0.3, step: 0.1 } } }),
    ) as ExperimentSetup
    expect(experiment.settings[0]?.values).toEqual([0, 0.1, 0.2, 0.3])
  })
})

describe("a run", () => {
  test("breaks the same replica at the same time, although Pod names differ @slow", () => {
    const hits = [1, 2, 3, 4].map((value) => {
      const { lanes, actions, from } = run(sourceOf(), { period: value }).history as ClusterHistory
      const index = lanes.findIndex(({ marks }) => marks.length > 0)
      return {
        name: lanes[index]?.name,
        place: `${index} ${lanes[index]?.spans[0]?.node} ${Math.round((actions[0]?.at ?? 0) - from)}`,
      }
    })
    expect(new Set(hits.map(({ name }) => name)).size).toBe(4)
    expect([...new Set(hits.map(({ place }) => place))]).toEqual([expect.stringMatching(/^\d node-\d 1$/)])
  })

  test("measures readouts and plots @medium", () => {
    const ready = "deployment('web').ready"
    const readouts = [
      { label: "failed", value: "traffic('users').failed" },
      { label: "fewest", min: ready },
      { label: "late", while: "elapsed >= duration('4s')" },
      { label: "elapsed", max: "elapsed" },
    ]
    const plots = [
      { label: "ready", value: ready },
      { label: "whole", value: `${ready} == 3` },
    ]
    const { history, ...result } = run(sourceOf({ readouts, plots }), { period: 1 })
    expect(result.readouts).toMatchObject([
      { value: history?.traffic[0]?.failed },
      { value: 2 },
      { value: 8, isAtLeast: true },
      { value: 12 },
    ])
    expect(history?.plots?.[0]?.points.map(([, value]) => value)).toEqual([3, 2])
    expect(history?.lanes.at(-1)?.spans.map(({ state }) => state)).toEqual(["true", "false"])
  })

  test("loses hardly any request to one dead CoreDNS Pod, unless retryDns is off @slow", () => {
    const lostToDns = (fields: object): number => {
      const traffic = [{ name: "users", to: "svc/web", rps: 10, ...fields }]
      const timeline = [{ name: "crash", at: "20s", fault: crash }]
      const setup = readExperiment(sourceOf({ duration: "65s" }, { traffic, timeline })) as ExperimentSetup
      return Math.max(
        ...[1, 2, 3].map((seed) => runExperiment(setup, { seed }).history?.traffic[0]?.errors["dns"] ?? 0),
      )
    }
    expect(lostToDns({})).toBeLessThan(3)
    expect(lostToDns({ retryDns: false })).toBeGreaterThan(20)
  })

  test("says since when requests have been waiting at its end @medium", () => {
    const traffic = [{ name: "users", to: "svc/web", rps: 20 }]
    const timeline = [{ name: "crash", at: "1s", fault: crash }]
    const history = run(sourceOf({}, { traffic, timeline })).history as ClusterHistory
    expect(history.traffic[0]?.waitingSince).toBeCloseTo(history.until - 1.6, 0)
    expect(run(sourceOf()).history?.traffic[0]).not.toHaveProperty("waitingSince")
  })

  test("leaves a gap in a latency plot while no request succeeds, and a condition can test for that @medium", () => {
    const p99 = "traffic('users', duration('1s')).p99"
    const outage = { ...fault, target: { selector: "app=web", count: 3 }, duration: "4s" }
    const timeline = [
      { name: "break", title: "Outage", at: "2s", fault: outage },
      { name: "none", title: "None", when: `!has(${p99})`, do: { say: "None" } },
    ]
    const { plots, actions } = run(sourceOf({ plots: [{ label: "p99", value: p99 }] }, { timeline }))
      .history as ClusterHistory
    const values = plots?.[0]?.points.map(([, value]) => value)
    expect(plots?.[0]?.unit).toBe("s")
    expect(values?.slice(1, -1)).toContain(null)
    expect(values).not.toContain(0)
    expect(actions).toMatchObject([{ text: "Outage" }, { text: "None" }, { type: "recovery" }])
  })

  test("fails with the API server's error if a value makes the manifest invalid", () => {
    const result = run(sourceOf({ settings: { period: { min: -1, max: 1 } } }))
    expect(result).toMatchObject({ status: "failed", problems: [expect.stringContaining("periodSeconds")] })
  })

  test("names a plot that never has a value without failing, and titles a goal with its name @medium", () => {
    const plots = [{ label: "a", value: "events('None')[0].message" }]
    const spec = { timeline: [], goals: [{ name: "keep-all-pods", expect: "true" }] }
    expect(run(sourceOf({ duration: "1s", plots }, spec))).toMatchObject({
      status: "done",
      problems: [],
      unmeasured: [expect.stringContaining("plots[0]")],
      goals: [{ title: "keep all pods", isMet: true }],
    })
  })

  test("accepts a fault that lasts no time @medium", () => {
    const timeline = [{ name: "break", at: "1s", fault: { kind: "RegistryOutage", duration: "0s" } }]
    expect(run(sourceOf({ duration: "3s" }, { timeline }))).toMatchObject({ status: "done", problems: [] })
  })

  test("shows why a Deployment cannot create its Pods @medium", () => {
    const timeline = [
      {
        name: "scale",
        at: "1s",
        do: { run: "kubectl create quota a --hard=pods=3; sleep 1; kubectl scale deploy/web --replicas=4" },
      },
    ]
    const workload = run(sourceOf({}, { timeline })).history?.lanes.find(({ type }) => type === "workload")
    expect(workload?.spans.at(-1)?.detail).toContain("exceeded quota")
  })
})

test("the author's check accepts a goal that only the lower end of the slider meets @slow", () => {
  const goals = [{ name: "goal", expect: "deployment('web').ready == 2 && period < 15" }]
  expect(checkExperiment(sourceOf({ duration: "6s" }, { goals }), { seeds: 1 }).errors).toEqual([])
})

test("the author's check warns of a late step, a plot without values and Pods that never start @slow", () => {
  const source = sourceOf(
    { duration: "1s", plots: [{ label: "a", value: "events('None')[0].message" }] },
    { timeline: [{ name: "late", at: "5s", fault }], traffic: [] },
    app.replace("orrery.dev/server:1", "nginx:missing"),
  )
  expect(checkExperiment(source, { seeds: 1 }).warnings.join()).toMatch(/too late.*plots\[0\].*not ready/)
})

test("the author's check names a command that does not end @slow", () => {
  const source = sourceOf(
    { settings: {}, duration: "5m" },
    { manifests: [], traffic: [], timeline: [{ name: "loop", at: "1s", do: { run: "while true; do :; done" } }] },
  )
  expect(checkExperiment(source, { seeds: 1 }).errors).toEqual([expect.stringMatching(/did not end.*: while true/)])
})

import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { runSource, podWith, sourceWith } from "./fixtures/runs.ts"
import { loadExperimentSource } from "./read-experiment.ts"

const readInput = (name: string): string => readFileSync(`e2e/inputs/experiments/${name}`, "utf8")

test("an autoscaler with a custom metric is reported once @slow", () => {
  expect(runSource(loadExperimentSource("signal.yaml", readInput)).notSimulated).toEqual([
    expect.stringMatching(/^custom .*metrics .* not simulated$/),
  ])
})

test("a command of the timeline is reported", () => {
  const timeline = [{ name: "quota", at: "1s", do: { kubectl: "create quota q --hard=count/widgets.example.com=1" } }]
  expect(runSource(sourceWith([], { timeline })).notSimulated).toEqual([expect.stringMatching(/^spec.hard/)])
})

test("the log of a Pod is reported after the Pod is gone", () => {
  const timeline = [{ name: "delete", at: "1s", do: { kubectl: "delete pod web --now" } }]
  const { notSimulated } = runSource(
    sourceWith([podWith("web", { image: "tomcat" })], { timeline }),
    {},
    { warmUp: seconds(20) },
  )
  expect(notSimulated).toContain("running Java applications is not simulated")
})

test("an Event is reported", () => {
  const volumes = [{ name: "disk", iscsi: { targetPortal: "10.9.9.9", iqn: "iqn.2001-04.com.example:a", lun: 0 } }]
  const pod = podWith("web", { volumeMounts: [{ name: "disk", mountPath: "/data" }] }, { volumes })
  expect(runSource(sourceWith([pod])).notSimulated).toContainEqual(
    expect.stringContaining("not simulated; the containers see"),
  )
})

test("an author's own words are not reported @medium", () => {
  const pod = podWith("web", { env: [{ name: "NOTE", value: "billing is not simulated" }] })
  expect(runSource(sourceWith([pod])).notSimulated).toEqual([])
})

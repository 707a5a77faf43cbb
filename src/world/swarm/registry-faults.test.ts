import { expect, test } from "vitest"
import { defaultTopology } from "../cluster/topology.ts"
import { faultKinds } from "../scenarios/faults/index.ts"
import { readScenario } from "../scenarios/script/scenario.ts"
import { configurationOf } from "./configuration.ts"
import { excludedFaults, registryFaultSteps, swarmedFaults } from "./registry-faults.ts"

const configurations = Array.from({ length: 100 }, (_, i) => configurationOf(i + 1))

test("the seeds of the long run draw every registered fault that is not excluded with a reason", () => {
  const drawn = new Set(configurations.flatMap(({ faults }) => faults))
  expect(faultKinds.filter((kind) => drawn.has(kind) === Boolean(excludedFaults[kind]))).toEqual([])
})

// The scenario runner silently ignores an invalid fault that is injected by hand.
test.each(swarmedFaults)("%s is drawn with valid targets and settings @slow", (kind) => {
  for (const { topology } of [{ topology: defaultTopology }, ...configurations.slice(0, 8)]) {
    const timeline = registryFaultSteps(topology, [kind], ["web"]).flatMap((step, i) =>
      step.type === "scenario" && step.input.type === "play/fault"
        ? [{ name: `step-${i}`, at: "0s", fault: step.input.fault }]
        : [],
    )
    const read = readScenario({ timeline })
    expect(timeline).not.toEqual([])
    expect("problems" in read ? read.problems : []).toEqual([])
  }
})

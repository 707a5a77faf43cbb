// @long
import { expect, test } from "vitest"
import { sampleCases } from "../../dev/testing/sample-cases.ts"
import { defaultTopology } from "../cluster/topology.ts"
import { planOf } from "./plan.ts"
import { swarmedFaults } from "./registry-faults.ts"
import { runPlan } from "./swarm.ts"
import { deployments } from "./workloads/deployments.ts"
import { statefulSets } from "./workloads/stateful-sets.ts"

test.each(sampleCases(swarmedFaults, 3))("%s alone finds a target, and the cluster recovers", (kind) => {
  const plan = planOf({
    topology: defaultTopology,
    faults: [kind],
    workloads: [deployments, statefulSets],
    changesWorkloads: false,
    disruptsProcesses: false,
    changesMachines: false,
    usesLoadBalancers: false,
    movesDisk: false,
  })
  const { problems, injectedFaults } = runPlan(plan)
  expect(problems).toEqual([])
  expect(injectedFaults).toContain(kind)
})

import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { defaultTopology } from "../cluster/topology.ts"
import { convergenceProblems } from "./convergence.ts"
import { apply, command, setupTime } from "./plan-step.ts"
import { Random } from "./random.ts"
import { SwarmCluster } from "./swarm-cluster.ts"
import { workloads } from "./workloads/index.ts"
import { networkPolicies } from "./workloads/network-policies.ts"

test("the checks report each kind that has not converged @slow", () => {
  const cluster = new SwarmCluster(defaultTopology)
  const random = new Random(1, "test")
  const probes = (): readonly boolean[] =>
    (networkPolicies.probes ?? []).map((probe) => cluster.execute(probe.command).succeeded)
  cluster.runUntil(setupTime)
  for (const workload of workloads) expect(cluster.execute(apply(...workload.objects(random))).stderr).toBe("")
  cluster.run(seconds(90))
  expect(probes()).toEqual([true, true])
  cluster.execute(command("kubectl delete networkpolicy --all"))
  cluster.run(seconds(5))
  expect(probes()).toEqual([true, false])

  cluster.start({
    type: "host",
    host: "control-plane",
    input: { type: "process/stop", process: "kube-controller-manager" },
  })
  cluster.run(seconds(40))
  for (const namespace of ["default", "metered"])
    cluster.execute(command(`kubectl delete pods --all --force -n ${namespace}`))
  cluster.execute(command("kubectl scale deployment web --replicas=9; kubectl create job late --image=busybox"))
  const kinds = new Set(convergenceProblems(cluster.kernel).map((problem) => problem.split(" ")[0]))
  expect([...kinds]).toEqual(
    expect.arrayContaining([
      "Deployment",
      "StatefulSet",
      "DaemonSet",
      "Job",
      "PodDisruptionBudget",
      "ResourceQuota",
      "Service",
      "Lease",
    ]),
  )
})

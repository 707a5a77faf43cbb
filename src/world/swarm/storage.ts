// A Deployment that appends to a file on a cloud disk, and the steps that move it between nodes.
import { outOfServiceTaint, zoneLabel } from "../../core/api/rules/csi.ts"
import type { Topology } from "../cluster/topology.ts"
import { machineNames, permanentWorker } from "./machines.ts"
import { apply, command, faultsEnd, faultsStart, setupTime, type Command, type PlanStep } from "./plan-step.ts"
import { disruptProcess, onControlPlanes } from "./process-faults.ts"
import { Random } from "./random.ts"
import { diskClaimSpec, workloadObject } from "./workloads/pod-template.ts"

const name = "ledger"
const script = 'while true; do echo "$HOSTNAME" >> /data/log; sync; sleep 15; done'

const claim = { apiVersion: "v1", kind: "PersistentVolumeClaim", metadata: { name }, spec: diskClaimSpec }
const deployment = workloadObject("Deployment", name, {
  nodeSelector: { [zoneLabel]: permanentWorker.zone },
  terminationGracePeriodSeconds: 2,
  containers: [
    { name, image: "busybox:1.36", command: ["sh", "-c", script], volumeMounts: [{ name, mountPath: "/data" }] },
  ],
  volumes: [{ name, persistentVolumeClaim: { claimName: name } }],
})

const deletePod = `kubectl delete pod -l app=${name} --wait=false`
const podNode = `$(kubectl get pods -l app=${name} -o jsonpath='{.items[0].spec.nodeName}')`
const moves = [
  `node=${podNode}; kubectl cordon $node; ${deletePod}; sleep 1; kubectl uncordon $node`,
  `${deletePod} --force`,
  `kubectl taint node ${podNode} ${outOfServiceTaint}=nodeshutdown:NoExecute --overwrite`,
]

/** Creates the workload, then moves its Pod while the CSI driver crashes and freezes. */
export function storageSteps(topology: Topology): readonly PlanStep[] {
  const random = new Random(topology.seed, "storage")
  const processes = [
    ...machineNames(topology, "worker").map((host) => ({ host, process: "csi-node" })),
    ...onControlPlanes(topology, "csi-controller"),
    { host: "cloud", process: "cloud-api" },
  ]
  const steps = Array.from({ length: random.between(3, 8) }, (): readonly PlanStep[] =>
    random.oneIn(2)
      ? [{ at: random.time(faultsStart, faultsEnd), ...command(random.pick(moves)) }]
      : disruptProcess(random, random.pick(processes)),
  )
  return [{ at: setupTime, ...apply(claim, deployment) }, ...steps.flat()]
}

/** Fails unless it has seen that no Node has the taint any more. */
export const removeOutOfServiceTaints: Command = command(
  `for node in $(kubectl get nodes -o jsonpath='{.items[*].metadata.name}'); do kubectl taint node $node ${outOfServiceTaint}-; done; ` +
    `kubectl get nodes -o yaml > nodes.yaml && ! grep -q ${outOfServiceTaint} nodes.yaml`,
)

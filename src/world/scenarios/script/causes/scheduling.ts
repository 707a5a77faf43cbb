import { object, oldCommit, type CauseTable } from "./facts.ts"

export const scheduling: CauseTable = {
  "Required anti-affinity leaves no node for another Pod": ({ name, release }) => ({
    culprits: release,
    change: `A release forbade two Pods of ${name} on one node`,
    prevention:
      "Spread replicas with `topologySpreadConstraints` or preferred anti-affinity. Required anti-affinity " +
      "needs a spare node for the rollout, or `maxUnavailable` of at least 1.",
  }),
  "A host port allows only one replica on each node": ({ name, workload }) => ({
    stage: "schedule",
    culprits: [oldCommit(`Let the old monitoring host poll ${name}`), workload],
    change: `A scale-up needed more Pods of ${name} than its host port allows`,
    prevention:
      "Expose a Deployment through a Service, and keep `hostPort` for DaemonSets. The Pod Security level " +
      "`baseline` refuses host ports.",
  }),
  "All replicas ran on one node, and that node failed": ({ name, workload }) => ({
    culprits: [oldCommit("Cut the cost of traffic between zones"), workload, { type: "fault", step: "fault-1" }],
    change: `The node that ran all replicas of ${name} failed`,
    prevention:
      "Spread replicas over nodes and zones with `topologySpreadConstraints`. Rehearse the loss of a node, " +
      "because the number of replicas does not show where they run.",
  }),
  "Every node has a taint that the Pods do not tolerate": () => ({
    stage: "schedule",
    culprits: ["node-1", "node-2", "node-3"].map((worker) => object("nodes", worker)),
    change: "The platform team's script left a NoSchedule taint on every worker",
    prevention:
      "Use `kubectl cordon` and `uncordon` for maintenance, which `kubectl get nodes` shows. End the script by " +
      "checking that a new Pod can be scheduled on the node.",
  }),
}
